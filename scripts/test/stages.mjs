// @ts-check
/** Runs the stages of a test command, records their results and prints the summary. */
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { recordDurations } from './durations.mjs'
import {
  countVitest,
  describeSlowestFiles,
  fileDurations,
  REPLAY_HEADING,
  replayCommandsFor,
  sumCounts
} from './testResults.mjs'
import { WORKERS } from './workers.mjs'
import { drainJobs, root, runCommand, toolCommand } from '../build/runCommand.mjs'

/**
 * @typedef {import('./testResults.mjs').Count} Count
 * @typedef {import('../build/runCommand.mjs').CommandResult} CommandResult
 */

const REPORTS = join(root, '.cache', 'test')

/** @type {Count[]} */
const counts = []
/** @type {string[]} */
const replayCommands = []
/** @type {string[]} */
const summary = []

/**
 * Records and prints the result of a stage.
 * @param {string} name
 * @param {CommandResult} result
 * @param {Count} count
 * @param {string[]} commands the commands that replay its failures
 * @param {string[]} [details] a line for each of its slowest files
 */
export function record(name, { seconds, timedOut }, count, commands, details = []) {
  counts.push(count)
  if (count.failed > 0) replayCommands.push(...commands)
  const remarks = [
    count.passed + count.failed > 1 ? `${count.passed} of ${count.passed + count.failed} tests passed` : '',
    timedOut ? 'timed out' : ''
  ]
  const line = `${count.failed === 0 ? 'ok  ' : 'FAIL'}  ${name} (${[`${seconds.toFixed(0)} s`, ...remarks.filter(Boolean)].join(', ')})`
  summary.push([line, ...(details.length > 0 ? ['The slowest files:', ...details] : [])].join('\n      '))
  console.log(summary.at(-1))
}

/**
 * Records a stage that counts as one test. Its output is shown only if it failed.
 * @param {string} name
 * @param {string} command the command that replays the stage
 * @param {CommandResult} result
 */
export function recordSingle(name, command, result) {
  if (!result.ok) console.log(result.output.trimEnd())
  record(name, result, { passed: result.ok ? 1 : 0, failed: result.ok ? 0 : 1, skipped: 0 }, [command])
}

/** @param {string} file @returns {unknown} null if Vitest ended before it wrote the report */
export function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return null
  }
}

/**
 * Runs Vitest as one stage.
 * @param {'unit' | 'e2e'} kind
 * @param {object} stage
 * @param {string} [stage.name]
 * @param {import('./durations.mjs').Tier} stage.tier
 * @param {string[]} stage.options
 * @param {number} stage.timeoutMs
 * @param {typeof runCommand} [stage.run]
 * @param {boolean} [stage.records] whether to store the files' durations in durations.json
 */
export async function runVitestStage(
  kind,
  { name = kind, tier, options, timeoutMs, run = runCommand, records = false }
) {
  console.log(`Running the ${name} tests …`)
  const file = join(REPORTS, `${name}.json`)
  // A report from an earlier run must not be mistaken for this one's.
  rmSync(file, { force: true })
  mkdirSync(REPORTS, { recursive: true })
  const reporters = ['minimal', 'json', join(root, 'scripts/test/progressReporter.mjs')].map(
    reporter => `--reporter=${reporter}`
  )
  const command = [
    ...toolCommand('vitest'),
    'run',
    '--config',
    kind === 'e2e' ? 'e2e/vitest.config.ts' : 'vitest.config.ts',
    ...options,
    ...reporters,
    `--outputFile.json=${file}`
  ]
  const result = await run(command, { timeoutMs, env: { QUORUMBLE_TESTS: tier, QUORUMBLE_STAGE: name }, live: true })
  const report = readReport(file)
  if (records)
    recordDurations(
      tier,
      fileDurations(report, root).filter(({ hasPassed }) => hasPassed)
    )
  const script = `npm run test:${kind} --`
  // The specs of one file share a room and build on each other, so the whole file is replayed.
  const commands = replayCommandsFor(report, root, script, { wholeFiles: kind === 'e2e' })
  // The shells of Windows share no syntax for a variable. Without it, the stage only runs more cases.
  const wholeStage =
    process.platform === 'win32'
      ? [script, ...options.map(option => `"${option}"`)]
      : [`QUORUMBLE_TESTS=${tier}`, script, ...options.map(option => `'${option}'`)]
  const replay = commands.length > 0 ? commands : [wholeStage.join(' ')]
  record(name, result, countVitest(report, result.ok), replay, describeSlowestFiles(report, root))
}

/**
 * Runs a few jobs at a time beside the unit tests, and more once those have finished.
 * @param {Promise<void>} unitTests
 * @param {(() => Promise<void>)[]} jobs
 */
export async function runBeside(unitTests, jobs) {
  const lanes = Array.from({ length: WORKERS.total }, async (_, lane) => {
    if (lane >= WORKERS.besideUnit) await unitTests
    await drainJobs(jobs)
  })
  await Promise.all([unitTests, ...lanes])
}

/**
 * Prints how to replay the failures and the line "N passed, N failed", and exits.
 * @param {{repeatsResults: boolean}} options whether to list the stages again, because their output
 *   was interleaved
 * @returns {never}
 */
export function finish({ repeatsResults }) {
  if (repeatsResults) console.log(`\n${summary.join('\n')}`)
  if (replayCommands.length > 0) console.log(`\n${REPLAY_HEADING}\n${replayCommands.join('\n')}`)
  const { passed, failed } = sumCounts(counts)
  console.log(`\nFinished in ${process.uptime().toFixed(0)} s.\n${passed} passed, ${failed} failed`)
  process.exit(failed === 0 ? 0 : 1)
}
