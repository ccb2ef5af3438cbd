/**
 * Timing helpers for a machine with background load. Candidates are interleaved round by round, so
 * the load affects them equally and their ratios are more reliable than their absolute times.
 */

/**
 * The minimum and maximum number of timed rounds in a comparison. The minimum makes it likely that
 * some rounds run without background load.
 */
const MIN_ROUNDS = 5
const MAX_ROUNDS = 400
/** Untimed rounds that let the JIT compiler optimise the hot loops. */
const WARM_UP_ROUNDS = 2

/**
 * Returns the middle value, or the mean of the two middle values for an even count.
 * @throws RangeError if `values` is empty
 */
export function median(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError('cannot take the median of an empty list')
  const sorted = values.toSorted((a, b) => a - b)
  const middle = sorted.length >> 1
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2
}

/**
 * Background load only adds time, so faster rounds are more accurate. The minimum is not used,
 * because the fastest round may have avoided garbage collection.
 */
const lowerQuartile = (times: readonly number[]): number => times.toSorted((a, b) => a - b)[times.length >> 2]!

/** @returns the wall-clock time of one call, in ms */
export function timeOnce(run: () => void): number {
  const started = performance.now()
  run()
  return performance.now() - started
}

/**
 * Runs each candidate once per round until the time budget is spent.
 * @param budgetMs The wall-clock time for all candidates together.
 * @returns each candidate's lower-quartile time per call in ms, in input order
 */
export function timeInterleaved(candidates: readonly (() => void)[], budgetMs: number): number[] {
  for (let round = 0; round < WARM_UP_ROUNDS; round++) for (const candidate of candidates) candidate()
  const times = candidates.map((): number[] => [])
  const until = performance.now() + budgetMs
  for (let round = 0; round < MAX_ROUNDS && (round < MIN_ROUNDS || performance.now() < until); round++) {
    candidates.forEach((candidate, i) => times[i]!.push(timeOnce(candidate)))
  }
  return times.map(lowerQuartile)
}

/**
 * Like `timeInterleaved`, for work that waits for other threads or for I/O. A call is timed until
 * its promise resolves.
 * @param before Runs untimed before each round, for example to create inputs that no cache has
 *   seen.
 */
export async function timeInterleavedAsync(
  candidates: readonly (() => void | Promise<void>)[],
  budgetMs: number,
  before: (round: number) => void | Promise<void> = () => undefined
): Promise<number[]> {
  const times = candidates.map((): number[] => [])
  for (let round = 0; round < WARM_UP_ROUNDS; round++) {
    await before(-1 - round)
    for (const candidate of candidates) await candidate()
  }
  const until = performance.now() + budgetMs
  for (let round = 0; round < MAX_ROUNDS && (round < MIN_ROUNDS || performance.now() < until); round++) {
    await before(round)
    for (const [i, candidate] of candidates.entries()) {
      const started = performance.now()
      await candidate()
      times[i]!.push(performance.now() - started)
    }
  }
  return times.map(lowerQuartile)
}
