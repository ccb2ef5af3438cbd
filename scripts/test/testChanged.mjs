// @ts-check
/**
 * `npm run test:changed` runs what the uncommitted changes can affect: the checks, the quick unit tests,
 * and the browser specs and slow tests of the changed features. CONTRIBUTING lists its options.
 */
import { join } from 'node:path'
import { affectedFiles } from './affectedFiles.mjs'
import { prepareCache } from './checkCache.mjs'
import { changedSince, commitBeforeLatestWork, GitError } from './gitChanges.mjs'
import { MAX_LISTED_FILES, projectFiles, SETTINGS } from './projectFiles.mjs'
import { planSlowTests, runSlowTests } from './slowStages.mjs'
import { finish, recordSingle, runBeside, runVitestStage } from './stages.mjs'
import { CHECK_NAMES, runCheck } from './staticChecks.mjs'
import { THOROUGH_PLAN } from './testPlan.mjs'
import { scaledTimeout } from './timeouts.mjs'
import { parseFlags } from '../build/parseFlags.mjs'
import { root } from '../build/runCommand.mjs'
import { ensureInstalled } from '../build/setup.mjs'

/** This timeout is generous, and exists only to end a run that hangs. */
const UNIT_TIMEOUT_MS = 30 * 60_000
const MODULE_CACHE = join(root, '.cache', 'modules')

const { values: flags } = parseFlags({
  options: {
    since: { type: 'string', default: 'HEAD' },
    latest: { type: 'boolean', default: false },
    only: { type: 'string' },
    minutes: { type: 'string', default: '15' },
    list: { type: 'boolean', default: false },
    record: { type: 'boolean', default: false }
  }
})

/** @param {string} problem @returns {never} */
function refuse(problem) {
  console.error(problem)
  console.log('0 passed, 1 failed')
  return process.exit(2)
}

/** @returns {string[] | null} null if git cannot find the latest work */
function findChanges() {
  try {
    return changedSince(flags.latest ? commitBeforeLatestWork() : flags.since)
  } catch (error) {
    if (!(error instanceof GitError)) throw error
    const problem = `git could not list the changes (${error.message}).`
    if (!flags.latest) refuse(`${problem} Use a clone and a commit that exists, or run npm test.`)
    console.log(`${problem} One shard runs instead.`)
    return null
  }
}

/** Builds nothing, so the size check and the simulator's seeds are left to `npm test`. @param {string[]} changed */
async function runQuickStages(changed) {
  const setting = changed.find(path => SETTINGS.test(path))
  const { byImport, byAnyUse } = affectedFiles(root, changed)
  const tests = byAnyUse.filter(path => path.endsWith('.test.ts'))
  const runsAllTests = setting !== undefined || tests.length > MAX_LISTED_FILES
  console.log(
    setting === undefined
      ? `Changed files: ${changed.length}. Test files that they can affect: ${tests.length}.`
      : `${setting} has changed, which can affect every file.`
  )

  const scope =
    setting === undefined ? { changed: byImport.filter(path => changed.includes(path)), affected: byImport } : undefined
  const checks = CHECK_NAMES.filter(name => name !== 'size').map(
    name => async () =>
      recordSingle(`check: ${name}`, `npm run check -- --only ${name}`, await runCheck(name, { scope }))
  )
  // Vitest keeps each compiled module by its content, with its imports already resolved.
  prepareCache(MODULE_CACHE, root, { resolved: projectFiles(root) })
  const cacheOptions = [
    '--experimental.fsModuleCache',
    `--experimental.fsModuleCachePath=${join(MODULE_CACHE, 'vitest')}`
  ]
  // The repository's own tests read every file, so the list is never empty.
  const unitTests = runVitestStage('unit', {
    tier: THOROUGH_PLAN.tier,
    options: [...(runsAllTests ? [] : tests), ...THOROUGH_PLAN.unit, ...cacheOptions],
    timeoutMs: scaledTimeout(UNIT_TIMEOUT_MS)
  })
  await runBeside(unitTests, checks)
}

const minutes = Number(flags.minutes)
if (!(minutes > 0)) refuse(`--minutes must be a number above 0 (got "${flags.minutes}").`)
if (![undefined, 'quick', 'slow'].includes(flags.only)) refuse(`--only must be quick or slow (got "${flags.only}").`)

const changed = findChanges()
if (changed?.length === 0) {
  console.log(`Nothing has changed since ${flags.since}. To test commits, name an earlier one: -- --since HEAD~1`)
  finish({ repeatsResults: false })
}
const slowPlan = flags.only === 'quick' ? null : planSlowTests(changed, minutes)
if (flags.list) process.exit(0)

await ensureInstalled()
if (flags.only !== 'slow' && changed !== null) await runQuickStages(changed)
if (slowPlan !== null) await runSlowTests(slowPlan, { records: flags.record })
finish({ repeatsResults: true })
