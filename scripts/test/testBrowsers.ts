/**
 * `npm run test:browsers` runs the suite in e2e/browsers in Chromium, Firefox and WebKit. It
 * installs and builds anything that is missing, and ends with the line `N passed, N failed`.
 *
 * `--screenshots` also saves every screen, and contact sheets, in .cache/browsers. `--all` includes
 * the long suites, which otherwise run only by name. All other arguments go to Vitest, for example
 * `player -t "plain-http"`.
 */
import { join } from 'node:path'
import { ensureBrowsers } from './browserPrograms.ts'
import { ensureChromium } from './chromium.ts'
import { runVitest } from './runVitest.ts'
import { printTotal } from './summary.ts'
import { ensureInstalled } from '../build/setup.ts'
import { root } from '../build/runCommand.ts'

/** The Vitest project with the long suites. */
const LONG_PROJECT = 'long'
const OWN_FLAGS = ['--screenshots', '--all']

async function runSuite() {
  ensureInstalled()
  await ensureChromium()
  ensureBrowsers()
  const args = process.argv.slice(2)
  const vitestArgs = args.filter(arg => !OWN_FLAGS.includes(arg))
  const skipsLongSuites = vitestArgs.length === 0 && !args.includes('--all')
  const selection = skipsLongSuites ? [`--project=!${LONG_PROJECT}`] : vitestArgs
  const summary = await runVitest(['--config=e2e/browsers/vitest.config.ts', ...selection], {
    replay: 'npm run test:browsers',
    env: args.includes('--screenshots') ? { QUORUMBLE_SCREENSHOTS: join(root, '.cache', 'browsers') } : {}
  })
  return [summary]
}

await printTotal(runSuite())
