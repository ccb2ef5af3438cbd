/** What the commands for the cross-browser and network suites have in common. */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { countVitest, replayCommandsFor } from './testResults.ts'
import { root, runCommand, toolCommand } from '../build/runCommand.ts'
import type { Count } from './testResults.ts'

export const suiteReportFile = (kind: 'browsers' | 'networks') => join(root, '.cache', 'test', `${kind}.json`)

/**
 * Runs the suites in e2e/<kind>, and prints how to replay those that fail.
 * @param options `args` go to Vitest, and `prefix` is a command that wraps it
 */
export async function runSuites(
  kind: 'browsers' | 'networks',
  {
    args,
    timeoutMs,
    env = {},
    prefix = []
  }: { args: string[]; timeoutMs: number; env?: Record<string, string>; prefix?: string[] }
): Promise<Count> {
  const reportFile = suiteReportFile(kind)
  const reporters = ['verbose', 'json', join(root, 'scripts/test/progressReporter.ts')].map(
    name => `--reporter=${name}`
  )
  const vitest = [
    ...toolCommand('vitest'),
    'run',
    '--config',
    `e2e/${kind}/vitest.config.ts`,
    ...reporters,
    `--outputFile.json=${reportFile}`,
    ...args
  ]
  rmSync(reportFile, { force: true })
  const { ok, timedOut } = await runCommand([...prefix, ...vitest], {
    timeoutMs,
    live: true,
    env: { ...env, QUORUMBLE_STAGE: kind }
  })
  if (timedOut) console.error(`The suite was stopped after ${timeoutMs / 60_000} minutes.`)
  const report: unknown = existsSync(reportFile) ? JSON.parse(readFileSync(reportFile, 'utf8')) : null
  const count = countVitest(report, ok)
  if (count.passed + count.failed === 0) throw new Error(`No test in e2e/${kind} ran. Check the names that you gave.`)
  if (count.failed > 0) {
    // The tests of a file share a room, so they are replayed together.
    const commands = replayCommandsFor(report, root, `npm run test:${kind} --`, { wholeFiles: true })
    console.log(`To replay:\n  ${commands.join('\n  ') || `npm run test:${kind}`}`)
  }
  return count
}

/** Prints the line `N passed, N failed` and sets the exit code. A rejection counts as one failure. */
export async function printSummary(run: Promise<Pick<Count, 'passed' | 'failed'>>) {
  const { passed, failed } = await run.catch((error: unknown) => {
    console.error(error instanceof Error ? error.message : error)
    return { passed: 0, failed: 1 }
  })
  console.log(`${passed} passed, ${failed} failed`)
  process.exitCode = failed === 0 ? 0 : 1
}
