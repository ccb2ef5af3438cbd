// @ts-check
/**
 * The two tiers of tests. `npm test` sets QUORUMBLE_TESTS=quick and runs the quick tier. Without
 * that variable everything runs, so a file that is run by hand always has all of its tests.
 */

export const isQuickRun = () => process.env.QUORUMBLE_TESTS === 'quick'

/**
 * For a test that is repeated over many seeds, families or mutants.
 * @template T
 * @param {readonly T[]} cases
 * @param {number} count how many of them `npm test` runs
 * @returns {T[]} the first `count` cases in `npm test`, all of them in any other run
 */
export const sampleOf = (cases, count) => cases.slice(0, isQuickRun() ? count : undefined)
