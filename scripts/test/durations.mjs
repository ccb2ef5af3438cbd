// @ts-check
/** Reads and records how long each test file takes, so that the work can be ordered, divided and limited. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/runCommand.mjs'

/**
 * @typedef {'quick' | 'all'} Tier the value of QUORUMBLE_TESTS (see tier.mjs)
 * @typedef {Record<Tier, Record<string, number>>} Durations seconds, by path from the root
 */

const FILE = join(root, 'scripts/test/durations.json')
/** A quicker file is not listed, so that a new recording changes few lines. */
const MIN_LISTED_SECONDS = 2
/** What a file that is not listed is taken to need. */
const QUICK_SECONDS = 0.5

const readDurations = () => /** @type {Durations} */ (JSON.parse(readFileSync(FILE, 'utf8')))

/** @param {string} path */
export const isSpec = path => path.endsWith('.spec.ts')

/** Whether a file has tests that even `npm test -- --thorough` leaves out. @param {string} path */
export function hasSlowTests(path) {
  if (isSpec(path)) return true
  if (!path.endsWith('.test.ts')) return false
  return /@module-tag\s+slow\b|tags: (\[[^\]]*)?'slow'|sampleOf\(/.test(readFileSync(join(root, path), 'utf8'))
}

/** @param {number[]} numbers */
const mean = numbers => numbers.reduce((sum, number) => sum + number, 0) / Math.max(1, numbers.length)

/**
 * @param {Tier} tier
 * @returns {(path: string) => number} a file's seconds. A slow file without a record gets the mean of its kind.
 */
export function secondsIn(tier) {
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

/**
 * Stores the durations of a run, and drops the files that no longer exist.
 * @param {Tier} tier
 * @param {{file: string, seconds: number}[]} measured
 */
export function recordDurations(tier, measured) {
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
 * @param {readonly string[]} paths
 * @param {number} count
 * @param {(path: string) => number} secondsOf
 * @returns {string[][]}
 */
export function balancedShards(paths, count, secondsOf) {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, paths: /** @type {string[]} */ ([]) }))
  const files = paths.toSorted().map(path => ({ path, seconds: secondsOf(path) }))
  for (const { path, seconds } of files.sort((a, b) => b.seconds - a.seconds)) {
    const shortest = shards.reduce((best, shard) => (shard.seconds < best.seconds ? shard : best))
    shortest.paths.push(path)
    shortest.seconds += seconds
  }
  return shards.map(shard => shard.paths)
}
