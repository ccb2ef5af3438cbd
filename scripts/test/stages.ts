/** Runs the stages of a test command, records their results and prints the summary. */
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { recordDurations } from './durations.ts'
import {
  countVitest,
  describeSlowestFiles,
  fileDurations,
  REPLAY_HEADING,
  replayCommandsFor,
  sumCounts
} from './testResults.ts'
import { WORKERS } from './workers.ts'
import { drainJobs, root, runCommand, toolCommand } from '../build/runCommand.ts'
import type { Count } from './testResults.ts'
import type { CommandResult } from '../build/runCommand.ts'
import type { Tier } from './durations.ts'

const REPORTS = join(root, '.cache', 'test')

const counts: Count[] = []
const replayCommands: string[] = []
const summary: string[] = []

/**
 * Records and prints the result of a stage.
 * @param commands the commands that replay its failures
 * @param details a line for each of its slowest files
 */
export function record(
  name: string,
  { seconds, timedOut }: CommandResult,
  count: Count,
  commands: string[],
  details: string[] = []
) {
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
 * @param command the command that replays the stage
 */
export function recordSingle(name: string, command: string, result: CommandResult) {
  if (!result.ok) console.log(result.output.trimEnd())
  record(name, result, { passed: result.ok ? 1 : 0, failed: result.ok ? 0 : 1, skipped: 0 }, [command])
}

/** @returns null if Vitest ended before it wrote the report */
export function readReport(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return null
  }
}

/** Runs Vitest as one stage. */
export async function runVitestStage(
  kind: 'unit' | 'e2e',
  {
    name = kind,
    tier,
    options,
    timeoutMs,
    run = runCommand,
    records = false
  }: {
    name?: string
    tier: Tier
    options: string[]
    timeoutMs: number
    run?: typeof runCommand
    /** Whether to store the files' durations in durations.json. */
    records?: boolean
  }
) {
  console.log(`Running the ${name} tests …`)
  const file = join(REPORTS, `${name}.json`)
  // A report from an earlier run must not be mistaken for this one's.
  rmSync(file, { force: true })
  mkdirSync(REPORTS, { recursive: true })
  const reporters = ['minimal', 'json', join(root, 'scripts/test/progressReporter.ts')].map(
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

/** Runs a few jobs at a time beside the unit tests, and more once those have finished. */
export async function runBeside(unitTests: Promise<void>, jobs: (() => Promise<void>)[]) {
  const lanes = Array.from({ length: WORKERS.total }, async (_, lane) => {
    if (lane >= WORKERS.besideUnit) await unitTests
    await drainJobs(jobs)
  })
  await Promise.all([unitTests, ...lanes])
}

/**
 * Prints how to replay the failures and the line "N passed, N failed", and exits.
 * @param options whether to list the stages again, because their output
 * was interleaved
 */
export function finish({ repeatsResults }: { repeatsResults: boolean }): never {
  if (repeatsResults) console.log(`\n${summary.join('\n')}`)
  if (replayCommands.length > 0) console.log(`\n${REPLAY_HEADING}\n${replayCommands.join('\n')}`)
  const { passed, failed } = sumCounts(counts)
  console.log(`\nFinished in ${process.uptime().toFixed(0)} s.\n${passed} passed, ${failed} failed`)
  process.exit(failed === 0 ? 0 : 1)
}
