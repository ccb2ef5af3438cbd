/** Reads and records how long each test file takes, so that the work can be ordered, divided and limited. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/runCommand.ts'

/**
 * The value of QUORUMBLE_TESTS (see tier.ts).
 * Seconds, by path from the root.
 */
export type Tier = 'quick' | 'all'

export type Durations = Record<Tier, Record<string, number>>

const FILE = join(root, 'scripts/test/durations.json')
/** A quicker file is not listed, so that a new recording changes few lines. */
const MIN_LISTED_SECONDS = 2
/** What a file that is not listed is taken to need. */
const QUICK_SECONDS = 0.5

const readDurations = () => JSON.parse(readFileSync(FILE, 'utf8')) as Durations

export const isSpec = (path: string) => path.endsWith('.spec.ts')

/** Whether a file has tests that even `npm test -- --thorough` leaves out. */
export function hasSlowTests(path: string) {
  if (isSpec(path)) return true
  if (!path.endsWith('.test.ts')) return false
  return /@module-tag\s+slow\b|tags: (\[[^\]]*)?'slow'|sampleOf\(/.test(readFileSync(join(root, path), 'utf8'))
}

const mean = (numbers: number[]) => numbers.reduce((sum, number) => sum + number, 0) / Math.max(1, numbers.length)

/** @returns a file's seconds. A slow file without a record gets the mean of its kind. */
export function secondsIn(tier: Tier): (path: string) => number {
  const durations = readDurations()
  const recorded = Object.entries(durations.all)
  const meanOfSpecs = mean(recorded.filter(([path]) => isSpec(path)).map(([, seconds]) => seconds))
  const meanOfUnits = mean(recorded.filter(([path]) => !isSpec(path)).map(([, seconds]) => seconds))
  return path => {
    const known = durations[tier][path]
    if (known !== undefined) return known
    if (tier === 'all' && hasSlowTests(path)) return isSpec(path) ? meanOfSpecs : meanOfUnits
    return durations.quick[path] ?? QUICK_SECONDS
  }
}

/** Stores the durations of a run, and drops the files that no longer exist. */
export function recordDurations(tier: Tier, measured: { file: string; seconds: number }[]) {
  const durations = readDurations()
  const merged = new Map(Object.entries(durations[tier]))
  for (const { file, seconds } of measured) {
    // A slow file is always listed, or it would be taken for one without a record.
    const isListed = tier === 'all' ? hasSlowTests(file) : seconds >= MIN_LISTED_SECONDS
    if (isListed) merged.set(file, Math.ceil(seconds))
    else merged.delete(file)
  }
  const existing = [...merged].filter(([path]) => existsSync(join(root, path)))
  durations[tier] = Object.fromEntries(existing.sort(([a], [b]) => (a < b ? -1 : 1)))
  writeFileSync(FILE, `${JSON.stringify(durations, null, 2)}\n`)
}

/**
 * Divides files into shards of about equal duration. The longest file goes first, each to the shortest shard so far.
 */
export function balancedShards(
  paths: readonly string[],
  count: number,
  secondsOf: (path: string) => number
): string[][] {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, paths: [] as string[] }))
  const files = paths.toSorted().map(path => ({ path, seconds: secondsOf(path) }))
  for (const { path, seconds } of files.sort((a, b) => b.seconds - a.seconds)) {
    const shortest = shards.reduce((best, shard) => (shard.seconds < best.seconds ? shard : best))
    shortest.paths.push(path)
    shortest.seconds += seconds
  }
  return shards.map(shard => shard.paths)
}
