/**
 * Runs `npm test` and `npm run test:all [-- --shard 3/8]`. testPlan.ts decides what each includes.
 * Unless the build fails, every stage runs even if another does. The last line is "N passed, N failed".
 */
import { rmSync } from 'node:fs'
import { moduleCacheOptions } from './moduleCache.ts'
import { runCheck } from './staticChecks.ts'
import { ensureChromium } from './chromium.ts'
import { ensureSpin } from './installSpin.ts'
import { LOW_PRIORITY_SLOWDOWN, withLowPriority } from './lowPriority.ts'
import { missingRequirements } from './requirements.ts'
import { suiteReportFile } from './runSuites.ts'
import { finish, readReport, record, recordSingle, runBeside, runVitestStage } from './stages.ts'
import { installCoturn } from './systemPackages.ts'
import { countSummary, describeSlowestFiles, replayCommandsFor } from './testResults.ts'
import { machineSlowdown, scaledTimeout } from './timeouts.ts'
import { parseFlags } from '../build/parseFlags.ts'
import { ensureBuilt, programFile } from '../build/testPrograms.ts'
import { ensureInstalled } from '../build/setup.ts'
import { root, runCommand, toolCommand } from '../build/runCommand.ts'
import {
  FULL_PLAN,
  parseShard,
  QUICK_PLAN,
  shardPlan,
  SIMULATOR_GC_FLAGS,
  THOROUGH_PLAN,
  UNIT_FILTERS
} from './testPlan.ts'
import type { Simulation } from './testPlan.ts'

const MINUTE_MS = 60_000
/** These timeouts are generous, and exist only to end a stage that hangs. */
const TIMEOUT_MS = {
  build: 3 * MINUTE_MS,
  unit: 60 * MINUTE_MS,
  sim: 10 * MINUTE_MS,
  e2e: 90 * MINUTE_MS,
  browsers: 65 * MINUTE_MS,
  networks: 45 * MINUTE_MS,
  model: 10 * MINUTE_MS
}

const { values: flags } = parseFlags({
  options: {
    all: { type: 'boolean' },
    thorough: { type: 'boolean' },
    shard: { type: 'string' },
    record: { type: 'boolean', default: false }
  }
})

function readPlan() {
  try {
    if (flags.shard !== undefined) return shardPlan(parseShard(flags.shard))
    if (flags.thorough) return THOROUGH_PLAN
    return flags.all ? FULL_PLAN : QUICK_PLAN
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    return process.exit(2)
  }
}

const plan = readPlan()

/** Runs a command that needs only the CPU, at low priority if the plan overlaps its stages. */
const runComputation: typeof runCommand = (command, options) =>
  plan.overlaps
    ? runCommand(withLowPriority(command), {
        ...options,
        timeoutMs: options.timeoutMs * LOW_PRIORITY_SLOWDOWN,
        env: { ...options.env, QUORUMBLE_PACE: String(machineSlowdown() * LOW_PRIORITY_SLOWDOWN) }
      })
    : runCommand(command, options)

/**
 * @param part for a stage that runs
 * only some of the files
 */
const runVitest = (
  kind: 'unit' | 'e2e',
  { name, filters = [], run }: { name?: string; filters?: string[]; run?: typeof runCommand } = {}
) =>
  runVitestStage(kind, {
    name,
    run,
    tier: plan.tier,
    records: flags.record,
    options: [...(plan[kind] ?? []), ...filters],
    timeoutMs: scaledTimeout(TIMEOUT_MS[kind])
  })

async function runSimulation({ name, script, options }: Simulation) {
  const program =
    script === 'sim'
      ? [...SIMULATOR_GC_FLAGS, await programFile('simulator'), '--trust-own']
      : ['scripts/test/longRun.ts']
  const result = await runComputation([process.execPath, ...program, ...options.split(' ')], {
    timeoutMs: scaledTimeout(TIMEOUT_MS.sim)
  })
  recordSingle(`simulator: ${name}`, `npm run ${script} -- ${options}${script === 'sim' ? ' --trust-own' : ''}`, result)
}

async function runAllSuites(kind: 'browsers' | 'networks', script: string) {
  console.log(`Running the suites in e2e/${kind} …`)
  // A report from an earlier run must not be mistaken for this one's.
  rmSync(suiteReportFile(kind), { force: true })
  const result = await runCommand([process.execPath, script, '--all'], {
    timeoutMs: scaledTimeout(TIMEOUT_MS[kind]),
    live: true
  })
  const report = readReport(suiteReportFile(kind))
  const commands = replayCommandsFor(report, root, `npm run test:${kind} --`, { wholeFiles: true })
  const wholeStage = `npm run test:${kind} -- --all`
  const count = countSummary(result.output, result.ok)
  record(kind, result, count, commands.length > 0 ? commands : [wholeStage], describeSlowestFiles(report, root))
}

async function runModel() {
  const result = await runComputation([process.execPath, 'model/check.ts'], {
    timeoutMs: scaledTimeout(TIMEOUT_MS.model)
  })
  recordSingle('model', 'npm run model', result)
}

await ensureInstalled()

try {
  process.env.CHROMIUM_PATH = await ensureChromium()
} catch (error) {
  // Continue without a browser. The browser specs will fail with this same error, but the other
  // stages can still run.
  console.error(error instanceof Error ? error.message : error)
}

// The full plan includes the TURN spec. A shard may include it, and CI must not skip it.
if (plan === FULL_PLAN || (plan.tier === 'all' && process.env.CI)) installCoturn()
// Debian installs one set of packages at a time, and the model may start while a suite installs its own.
if (plan.model) ensureSpin()
// Only slow tests skip themselves where something is missing.
if (plan.tier === 'all') {
  for (const { name, problem } of missingRequirements()) {
    const result = { ok: false, seconds: 0, timedOut: false, output: problem }
    recordSingle(`requirement: ${name}`, `# ${problem}`, result)
  }
}

/** @returns whether the simulator, the specs and the size check can run */
async function runBuild(): Promise<boolean> {
  const result = await runCommand([...toolCommand('vite'), 'build'], {
    timeoutMs: scaledTimeout(TIMEOUT_MS.build),
    env: { NODE_ENV: 'production' }
  })
  recordSingle('build', 'npm run build', result)
  // Build the test programs now, because parallel stages would otherwise each try to build them.
  if (result.ok) await ensureBuilt()
  else console.log('Without a build, the browser specs, the simulator and the checks do not run.')
  return result.ok
}

const jobs = [
  ...plan.checks.map(
    name => async () =>
      recordSingle(`check: ${name}`, `npm run check -- --only ${name}`, await runCheck(name, { run: runComputation }))
  ),
  ...plan.simulations.map(simulation => () => runSimulation(simulation)),
  ...(plan.model ? [runModel] : [])
]

if (plan.tier === 'quick') await runQuickStages()
else if (await runBuild()) await (plan.overlaps ? Promise.all([runRealTimeStages(), runComputeStages()]) : runShard())
finish({ repeatsResults: plan.overlaps || plan.tier === 'quick' })

/** No quick unit test needs the build, so they use the CPU while the build runs and the browser waits for blocks. */
async function runQuickStages() {
  const unitTests = runVitest('unit', { filters: moduleCacheOptions() })
  if (!(await runBuild())) return unitTests
  if (plan.e2e !== null) await runVitest('e2e')
  await runBeside(unitTests, jobs)
}

async function runShard() {
  await runBeside(runVitest('unit'), jobs)
  await runVitest('e2e')
}

/**
 * Runs the stages that depend on real time, at most two at once. A room uses the CPU even while
 * its test waits, so a third stage would starve them all. The network suites go early, because no
 * shard runs them, so their failures are the most likely to be new.
 */
async function runRealTimeStages() {
  await runVitest('unit', { name: 'capacity', filters: UNIT_FILTERS.capacity })
  await Promise.all([
    runAllSuites('networks', 'scripts/test/testNetworks.ts'),
    runVitest('unit', { filters: UNIT_FILTERS.realTime }).then(() =>
      runAllSuites('browsers', 'scripts/test/testBrowsers.ts')
    )
  ])
  await runVitest('e2e')
}

/** Runs the stages that need only the CPU. They fill the time in which the others wait. */
async function runComputeStages() {
  await runBeside(runVitest('unit', { name: 'compute', filters: UNIT_FILTERS.compute, run: runComputation }), jobs)
}
