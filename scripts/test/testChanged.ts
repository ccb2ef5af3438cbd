/**
 * `npm run test:changed` runs what the uncommitted changes can affect: the checks, the quick unit tests,
 * and the browser specs and slow tests of the changed features. CONTRIBUTING lists its options.
 */
import { affectedFiles } from './affectedFiles.ts'
import { changedSince, GitError, latestChanges } from './gitChanges.ts'
import { moduleCacheOptions } from './moduleCache.ts'
import { MAX_LISTED_FILES, SETTINGS } from './projectFiles.ts'
import { planSlowTests, runSlowTests } from './slowStages.ts'
import { finish, recordSingle, runBeside, runVitestStage } from './stages.ts'
import { CHECK_NAMES, runCheck } from './staticChecks.ts'
import { THOROUGH_PLAN } from './testPlan.ts'
import { scaledTimeout } from './timeouts.ts'
import { parseFlags } from '../build/parseFlags.ts'
import { root } from '../build/runCommand.ts'
import { ensureInstalled } from '../build/setup.ts'

/** This timeout is generous, and exists only to end a run that hangs. */
const UNIT_TIMEOUT_MS = 30 * 60_000

const { values: flags } = parseFlags({
  options: {
    since: { type: 'string' },
    latest: { type: 'boolean', default: false },
    only: { type: 'string' },
    minutes: { type: 'string', default: '15' },
    list: { type: 'boolean', default: false },
    record: { type: 'boolean', default: false }
  }
})

function refuse(problem: string): never {
  console.error(problem)
  console.log('0 passed, 1 failed')
  return process.exit(2)
}

/** @returns the files of each change, newest first, or null if git cannot tell */
function findChanges(): string[][] | null {
  try {
    if (!flags.latest) return [changedSince(flags.since ?? 'HEAD')]
    const { base, changes } = latestChanges(root)
    console.log(`Commits since ${base}: ${changes.length - 1}.`)
    return changes
  } catch (error) {
    if (!(error instanceof GitError)) throw error
    const problem = `git could not list the changes (${error.message}).`
    if (!flags.latest) refuse(`${problem} Use a clone and a commit that exists, or run npm test.`)
    console.log(`${problem} The broad specs run instead.`)
    return null
  }
}

/** Builds nothing, so the size check and the simulator's seeds are left to `npm test -- --thorough`. */
async function runQuickStages(changed: string[]) {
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
  // The repository's own tests read every file, so the list is never empty.
  const unitTests = runVitestStage('unit', {
    tier: THOROUGH_PLAN.tier,
    options: [...(runsAllTests ? [] : tests), ...THOROUGH_PLAN.unit, ...moduleCacheOptions()],
    timeoutMs: scaledTimeout(UNIT_TIMEOUT_MS)
  })
  await runBeside(unitTests, checks)
}

const minutes = Number(flags.minutes)
if (!(minutes > 0)) refuse(`--minutes must be a number above 0 (got "${flags.minutes}").`)
if (![undefined, 'quick', 'slow'].includes(flags.only)) refuse(`--only must be quick or slow (got "${flags.only}").`)
if (flags.latest && flags.since !== undefined) refuse('--latest and --since both choose the commits. Give only one.')
if (flags.list && flags.only === 'quick') refuse('--list names only slow files. Leave out --only quick.')

const changes = findChanges()
const changed = changes && [...new Set(changes.flat())]
if (changed?.length === 0) {
  console.log(
    `Nothing has changed since ${flags.since ?? 'the last commit'}. To test commits, add -- --latest, or name an earlier one: -- --since HEAD~1`
  )
  finish({ repeatsResults: false })
}
const slowTests = flags.only === 'quick' ? [] : planSlowTests(changes, minutes)
if (flags.list) process.exit(0)

await ensureInstalled()
if (flags.only !== 'slow' && changed !== null) await runQuickStages(changed)
await runSlowTests(slowTests, { records: flags.record })
finish({ repeatsResults: true })
