// @ts-check
/** Runs the browser specs and slow unit tests of `npm run test:changed`. */
import { isSpec, secondsIn } from './durations.mjs'
import { commitNumber } from './gitChanges.mjs'
import { ensureChromium } from './chromium.mjs'
import { selectSlowTests, takeWithin } from './slowSelection.mjs'
import { record, runVitestStage } from './stages.mjs'
import { installCoturn } from './systemPackages.mjs'
import { SHARD_COUNT } from './testPlan.mjs'
import { countSummary, replayCommandsIn } from './testResults.mjs'
import { scaledTimeout } from './timeouts.mjs'
import { runCommand } from '../build/runCommand.mjs'

/** This timeout is generous, and exists only to end a stage that hangs. */
const STAGE_TIMEOUT_MS = 90 * 60_000
/** Both kinds of test run two files at a time. */
const PARALLEL_FILES = 2
/** A message names at most this many files. */
const MAX_NAMED_FILES = 5

/** @param {string[]} paths */
function nameSome(paths) {
  const more = paths.length - MAX_NAMED_FILES
  return paths.slice(0, MAX_NAMED_FILES).join(', ') + (more > 0 ? ` and ${more} more` : '')
}

/**
 * @typedef {object} SlowPlan
 * @property {string[]} tests
 * @property {boolean} needsShard whether some change could affect any test
 */

/**
 * Chooses the tests, and says why.
 * @param {string[] | null} changed null if git cannot tell
 * @param {number} minutes
 * @returns {SlowPlan}
 */
export function planSlowTests(changed, minutes) {
  if (changed === null) return { tests: [], needsShard: true }
  const { features, tests, unknown } = selectSlowTests(changed)
  const needsShard = unknown.length > 0
  // A shard takes a long time itself, so the chosen files then get only half of theirs.
  const ownMinutes = needsShard ? minutes / 2 : minutes
  const { taken, leftOut, seconds } = takeWithin(tests, ownMinutes * 60 * PARALLEL_FILES, secondsIn('all'))
  console.log(`Changed features: ${features.join(', ') || 'none'}.`)
  if (taken.length > 0) {
    const estimate = Math.ceil(seconds / 60 / PARALLEL_FILES)
    console.log([`These slow files take about ${estimate} min:`, ...taken].join('\n  '))
  }
  if (leftOut.length > 0) console.log(`The limit of --minutes ${minutes} leaves out ${nameSome(leftOut)}.`)
  if (needsShard) console.log(`Any feature may depend on ${nameSome(unknown)}, so one shard runs too.`)
  return { tests: taken, needsShard }
}

/** The commit's hash chooses the shard, so that all of them run in time. */
async function runShard() {
  const shard = `${(commitNumber() % SHARD_COUNT) + 1}/${SHARD_COUNT}`
  const replay = `npm run test:all -- --shard ${shard}`
  console.log(`Running ${replay} …`)
  const result = await runCommand([process.execPath, 'scripts/test/runTests.mjs', '--shard', shard], {
    timeoutMs: scaledTimeout(STAGE_TIMEOUT_MS),
    live: true
  })
  const failedTestCommands = replayCommandsIn(result.output)
  record(
    `shard ${shard}`,
    result,
    countSummary(result.output, result.ok),
    failedTestCommands.length > 0 ? failedTestCommands : [replay]
  )
}

/** @param {SlowPlan} plan @param {{records: boolean}} options */
export async function runSlowTests({ tests, needsShard }, { records }) {
  const stage = { tier: /** @type {const} */ ('all'), timeoutMs: scaledTimeout(STAGE_TIMEOUT_MS), records }
  const unitTests = tests.filter(test => !isSpec(test))
  const specs = tests.filter(isSpec)
  if (unitTests.length > 0) await runVitestStage('unit', { ...stage, name: 'slow unit', options: unitTests })
  if (specs.length > 0) {
    process.env.CHROMIUM_PATH = await ensureChromium()
    // CI must not skip the TURN spec.
    if (process.env.CI) installCoturn()
    await runVitestStage('e2e', { ...stage, options: specs })
  }
  if (needsShard) await runShard()
}
