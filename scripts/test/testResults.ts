/**
 * Summarises test runs from their reports. A run that crashed always counts as at least one
 * failure.
 */
import { stripVTControlCharacters } from 'node:util'
import { portableRelative } from '../build/portablePath.ts'

export type Count = { passed: number; failed: number; skipped: number }

export type TestResult = { status: string; fullName: string; failureMessages?: string[] }

export type FileResult = {
  name: string
  status: string
  message?: string
  startTime: number
  endTime: number
  assertionResults: TestResult[]
}

/** @returns an empty list if the run wrote no report */
const filesOf = (report: unknown): FileResult[] => (report as { testResults?: FileResult[] } | null)?.testResults ?? []

/**
 * @param report the parsed JSON report, or null if the run wrote none
 * @param exitedCleanly whether the exit code was 0
 * @returns at least one failure if the run failed, even if no test did (as when a file
 * cannot be loaded)
 */
export function countVitest(report: unknown, exitedCleanly: boolean): Count {
  const files = (report as { testResults?: FileResult[] } | null)?.testResults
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
  if (!exitedCleanly && count.failed === 0) count.failed++
  return count
}

/**
 * @param output the output of a command that ends with "N passed, N failed"
 * @param exitedCleanly whether the exit code was 0
 * @returns at least one failure if the command failed or printed no such line
 */
export function countSummary(output: string, exitedCleanly: boolean): Count {
  const summary = [...stripVTControlCharacters(output).matchAll(/^(\d+) passed, (\d+) failed/gm)].at(-1)
  if (!summary) return { passed: 0, failed: 1, skipped: 0 }
  return { passed: Number(summary[1]), failed: Math.max(Number(summary[2]), exitedCleanly ? 0 : 1), skipped: 0 }
}

/** Introduces the replay commands at the end of a run. */
export const REPLAY_HEADING = 'To replay the failures:'

export function sumCounts(counts: readonly Count[]): Count {
  const sum = { passed: 0, failed: 0, skipped: 0 }
  for (const { passed, failed, skipped } of counts) {
    sum.passed += passed
    sum.failed += failed
    sum.skipped += skipped
  }
  return sum
}

export const fileDurations = (report: unknown, root: string): { file: string; seconds: number; hasPassed: boolean }[] =>
  filesOf(report).map(({ name, status, startTime, endTime }) => ({
    file: portableRelative(root, name),
    seconds: (endTime - startTime) / 1000,
    hasPassed: status === 'passed'
  }))

/** A summary names at most this many files, and only those that took at least this long. */
const SLOWEST_FILES = { count: 10, minSeconds: 10 }

/** @returns one line for each of the slowest test files, slowest first */
export const describeSlowestFiles = (report: unknown, root: string): string[] =>
  fileDurations(report, root)
    .filter(({ seconds }) => seconds >= SLOWEST_FILES.minSeconds)
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_FILES.count)
    .map(({ file, seconds }) => `${seconds.toFixed(0).padStart(4)} s  ${file}`)

/**
 * Turns a test's name into a pattern for `-t` that sh, cmd and PowerShell all pass on unchanged. A dot
 * stands for each character that is special to one of them or to a regular expression.
 */
const namePattern = (name: string) => `"${name.replaceAll(/[^\w ,:;'/=-]/g, '.')}"`

/** Failure messages in the summary are truncated to this many characters. */
const MAX_REASON_LENGTH = 300
const MAX_FRAMES = 3

/**
 * Formats the first line of a failure, and its places in the test file, as a shell comment. The full log may no
 * longer be available.
 */
function failureComment(message: string | undefined) {
  if (!message) return ''
  const [reason = '', ...stack] = message.split('\n')
  const lines = stack.flatMap(frame => /^\s+at .*\.(?:test|spec|suite)\.ts:(\d+)/.exec(frame)?.[1] ?? [])
  const place = lines.length === 0 ? '' : ` (line ${lines.slice(0, MAX_FRAMES).join(', from ')})`
  return `\n  # ${reason.slice(0, MAX_REASON_LENGTH)}${place}`
}

/**
 * Returns a command to rerun each failed test, and each file that could not be loaded.
 * @param command such as `npm run test:unit --`
 * @param options `wholeFiles` gives one command per file, for tests that
 * cannot run alone
 */
export const replayCommandsFor = (
  report: unknown,
  root: string,
  command: string,
  { wholeFiles = false }: { wholeFiles?: boolean } = {}
): string[] =>
  filesOf(report).flatMap(({ name, status, message, assertionResults }) => {
    const failed = assertionResults.filter(test => test.status === 'failed')
    const file = `${command} ${portableRelative(root, name)}`
    if (failed.length === 0) return status === 'failed' ? [file + failureComment(message)] : []
    if (wholeFiles)
      return [
        file +
          failed
            .map(({ fullName, failureMessages }) => failureComment(`${fullName}: ${failureMessages?.[0] ?? ''}`))
            .join('')
      ]
    return failed.map(
      ({ fullName, failureMessages }) => `${file} -t ${namePattern(fullName)}${failureComment(failureMessages?.[0])}`
    )
  })
