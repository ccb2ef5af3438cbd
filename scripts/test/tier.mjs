// @ts-check
/**
 * Selects how many cases a repeated test runs. `npm test` sets QUORUMBLE_TESTS=quick. Without that
 * variable nothing is skipped, so a file that is run by hand always runs all of its cases.
 */

/**
 * Limits the cases of a test that is repeated over many seeds, families or mutants.
 * @template T
 * @param {readonly T[]} cases
 * @param {number} count how many of them `npm test` runs
 * @returns {T[]} the first `count` cases in `npm test`, and all of them in any other run
 */
export const sampleOf = (cases, count) => cases.slice(0, process.env.QUORUMBLE_TESTS === 'quick' ? count : undefined)
