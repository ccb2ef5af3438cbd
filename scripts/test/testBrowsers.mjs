// @ts-check
/**
 * `npm run test:browsers` runs the suite in e2e/browsers in Chromium, Firefox and WebKit. It
 * installs and builds anything that is missing, and ends with the line `N passed, N failed`.
 *
 * `--screenshots` also saves every screen, and contact sheets, in .cache/browsers. `--all` includes
 * the long suites, which otherwise run only by name. All other arguments go to Vitest, for example
 * `mixedRoom -t "plain-http"`.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { ensureBrowsers } from './browserPrograms.mjs'
import { ensureChromium } from './chromium.mjs'
import { countVitest, replayCommandsFor } from './testResults.mjs'
import { ensureInstalled } from '../build/setup.mjs'
import { root, runCommand, toolCommand } from '../build/runCommand.mjs'

/** The timeout for the whole cross-browser run, which normally takes a few minutes. */
const TIMEOUT_MS = 30 * 60_000
const LONG_SUITES = '**/phoneLesson.suite.ts'
const OWN_FLAGS = ['--screenshots', '--all']
const REPORT = join(root, '.cache', 'browsers-report.json')

async function runSuite() {
  await ensureInstalled()
  await ensureChromium()
  ensureBrowsers()
  const args = process.argv.slice(2)
  const vitestArgs = args.filter(arg => !OWN_FLAGS.includes(arg))
  const skipsLongSuites = vitestArgs.length === 0 && !args.includes('--all')
  const vitest = [
    ...toolCommand('vitest'),
    'run',
    '--config',
    'e2e/browsers/vitest.config.ts',
    '--reporter=verbose',
    '--reporter=json',
    `--outputFile.json=${REPORT}`,
    ...(skipsLongSuites ? ['--exclude', LONG_SUITES] : vitestArgs)
  ]
  rmSync(REPORT, { force: true })
  const { ok, timedOut } = await runCommand(vitest, {
    timeoutMs: TIMEOUT_MS,
    live: true,
    env: args.includes('--screenshots') ? { QUORUMBLE_SCREENSHOTS: join(root, '.cache', 'browsers') } : {}
  })
  if (timedOut) console.error(`The suite was stopped after ${TIMEOUT_MS / 60_000} minutes.`)
  /** @type {unknown} */
  const report = existsSync(REPORT) ? JSON.parse(readFileSync(REPORT, 'utf8')) : null
  const count = countVitest(report, ok)
  if (count.failed > 0) {
    // The tests of a file share a room, so they are replayed together.
    const commands = replayCommandsFor(report, root, 'npm run test:browsers --', { wholeFiles: true })
    console.log(`To replay:\n  ${commands.join('\n  ') || 'npm run test:browsers'}`)
  }
  return count
}

const { passed, failed } = await runSuite().catch((/** @type {unknown} */ error) => {
  console.error(error instanceof Error ? error.message : error)
  return { passed: 0, failed: 1 }
})
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
