/**
 * Selects how many cases a repeated test runs. `npm test` sets QUORUMBLE_TESTS=quick. Without that
 * variable nothing is skipped, so a file that is run by hand always runs all of its cases.
 */

/**
 * Limits the cases of a test that is repeated over many seeds, families or mutants.
 * @param count how many of them `npm test` runs
 * @returns the first `count` cases in `npm test`, and all of them in any other run
 */
export const sampleOf = <T>(cases: readonly T[], count: number): T[] =>
  cases.slice(0, process.env.QUORUMBLE_TESTS === 'quick' ? count : undefined)
