// @ts-check
/**
 * `npm test` sets QUORUMBLE_TESTS=quick. Without that variable nothing is left out, so a file that
 * is run by hand always has all of its cases.
 */

/**
 * For a test that is repeated over many seeds, families or mutants.
 * @template T
 * @param {readonly T[]} cases
 * @param {number} count how many of them `npm test` runs
 * @returns {T[]} the first `count` cases in `npm test`, all of them in any other run
 */
export const sampleOf = (cases, count) => cases.slice(0, process.env.QUORUMBLE_TESTS === 'quick' ? count : undefined)
