// @ts-check
/** What a run of Vitest amounted to, from its JSON report: a run that broke must never count as one without failures. */
import { relative } from 'node:path'
import { stripVTControlCharacters } from 'node:util'

/**
 * @typedef {{passed: number, failed: number, skipped: number}} Count
 * @typedef {{status: string, fullName: string, failureMessages?: string[]}} TestResult
 * @typedef {{name: string, status: string, message?: string, startTime: number, endTime: number, assertionResults: TestResult[]}} FileResult
 */

/** @param {unknown} report @returns {FileResult[]} none when the run ended before it wrote one */
const filesOf = report => /** @type {{testResults?: FileResult[]} | null} */ (report)?.testResults ?? []

/**
 * @param {unknown} report the parsed JSON report, or null when the run ended before it wrote one
 * @param {boolean} exitedWell whether the process ended with 0
 * @returns {Count} one failure at least when the run did not end well: a file that cannot be loaded has no test to fail
 */
export function countVitest(report, exitedWell) {
  const files = /** @type {{testResults?: FileResult[]} | null} */ (report)?.testResults
  if (!files) return { passed: 0, failed: 1, skipped: 0 }
  const count = { passed: 0, failed: 0, skipped: 0 }
  for (const file of files) {
    const failedBefore = count.failed
    for (const { status } of file.assertionResults) {
      if (status === 'passed') count.passed++
      else if (status === 'failed') count.failed++
      else count.skipped++
    }
    if (file.status === 'failed' && count.failed === failedBefore) count.failed++
  }
  if (!exitedWell && count.failed === 0) count.failed++
  return count
}

/**
 * @param {string} output of a command that ends with "N passed, N failed"
 * @param {boolean} exitedWell whether the process ended with 0
 * @returns {Count} at least one failure if it exited with an error or printed no such line
 */
export function countSummary(output, exitedWell) {
  const summary = [...stripVTControlCharacters(output).matchAll(/^(\d+) passed, (\d+) failed/gm)].at(-1)
  if (!summary) return { passed: 0, failed: 1, skipped: 0 }
  return { passed: Number(summary[1]), failed: Math.max(Number(summary[2]), exitedWell ? 0 : 1), skipped: 0 }
}

/** @param {readonly Count[]} counts @returns {Count} */
export function total(counts) {
  const sum = { passed: 0, failed: 0, skipped: 0 }
  for (const { passed, failed, skipped } of counts) {
    sum.passed += passed
    sum.failed += failed
    sum.skipped += skipped
  }
  return sum
}

/**
 * @param {unknown} report @param {string} root
 * @returns {{file: string, seconds: number}[]} the slowest first
 */
export const slowest = (report, root) =>
  filesOf(report)
    .map(({ name, startTime, endTime }) => ({ file: relative(root, name), seconds: (endTime - startTime) / 1000 }))
    .sort((a, b) => b.seconds - a.seconds)

/** For a POSIX shell. @param {string} text */
const quoted = text => `'${text.replaceAll("'", String.raw`'\''`)}'`

/** Characters of a reason that are told. */
const REASON = 300

/** The first line of what went wrong, as a comment of the shell: the log itself may be long gone. @param {string | undefined} message */
const reason = message => (message ? `\n  # ${message.split('\n', 1)[0]?.slice(0, REASON)}` : '')

/**
 * One command for each test that failed, which runs it alone, and for each file that could not be loaded.
 * @param {unknown} report @param {string} root @param {string} command such as `npm run test:unit --`
 * @param {{wholeFiles?: boolean}} [options] `wholeFiles`: one command per file, for tests that cannot run alone
 * @returns {string[]}
 */
export const replays = (report, root, command, { wholeFiles = false } = {}) =>
  filesOf(report).flatMap(({ name, status, message, assertionResults }) => {
    const failed = assertionResults.filter(test => test.status === 'failed')
    const file = `${command} ${relative(root, name)}`
    if (failed.length === 0) return status === 'failed' ? [file + reason(message)] : []
    if (wholeFiles) return [file + failed.map(({ fullName, failureMessages }) => reason(`${fullName}: ${failureMessages?.[0] ?? ''}`)).join('')]
    // The option takes a pattern.
    return failed.map(
      ({ fullName, failureMessages }) => `${file} -t ${quoted(fullName.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`))}${reason(failureMessages?.[0])}`
    )
  })
