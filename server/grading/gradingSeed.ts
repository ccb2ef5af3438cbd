/** Draws the seed of a grading, and keeps it for the teacher. */
import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { appendFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { toCsv, toCsvLine } from '#shared/text/csv'
import { PRIVATE_MODE } from '#platform/server/atomicFile'
import { retryWhileLocked } from '#platform/server/lockedFiles'
import { MAX_SEED } from './protocolOptions.ts'
import type { Search } from './protocolOptions.ts'
import { cannotWrite } from './checkOutput.ts'

/** It ends in .csv, so it is not taken for a submission if it lies among them. */
const SEEDS_FILE = 'grading-seeds.csv'
/** Students try small seeds at home, so a secret one is at least this. */
export const MIN_SECRET_SEED = 1_000_000

/** Each grading gets a new one, because the counterexamples in its feedback can reveal it. */
export const withSecretSeed = (search: Search): Search => ({
  ...search,
  options: { ...search.options, seed: randomInt(MIN_SECRET_SEED, MAX_SEED + 1) }
})

/**
 * Adds a row to the list of seeds beside the results. A later grading replaces the results, but only adds to the list.
 * @returns the path of the list
 * @throws StartError if it cannot be written
 */
export async function recordSeed(seed: number, submissions: readonly string[], results: string): Promise<string> {
  const path = join(dirname(results), SEEDS_FILE)
  const header = existsSync(path) ? '' : toCsv([['time', 'seed', 'submissions', 'results']])
  const named = submissions.length === 1 ? resolve(submissions[0]!) : `${submissions.length} paths`
  const row = toCsvLine([new Date().toISOString(), seed, named, resolve(results)])
  await retryWhileLocked(() => appendFile(path, header + row, { mode: PRIVATE_MODE })).catch(cannotWrite(path))
  return path
}
