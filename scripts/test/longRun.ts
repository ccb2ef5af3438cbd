/**
 * `npm run sim:long` checks the invariants on fresh seeds for a given time, with one process per
 * core. longRunPlan.ts chooses the scenarios. The simulator is bundled at the start, so the sources
 * can be edited during a run. The last line is "N passed, N failed".
 */
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { FAMILIES } from '#core/families/registry'
import { checkLending, describeLending } from '#sim/cli/lendingCheck'
import { bundleForNode } from '../build/nodeBundle.ts'
import { parseFlags } from '../build/parseFlags.ts'
import { root } from '../build/runCommand.ts'
import { limitSeeds, planBatches, SIMULATOR_GC_FLAGS, simulatorArgs } from './longRunPlan.ts'
import type { Batch } from './longRunPlan.ts'
import { describeRecord, failedSeeds, loadRecord, sampleSeeds, saveRecord } from './longRunRecord.ts'
import type { RunRecord } from './longRunRecord.ts'
import { scaledTimeout } from './timeouts.ts'

const HELP = `npm run sim:long -- [options]
  --minutes N     start no further batch of seeds after this much real time (default: 60)
  --jobs N        the number of processes (default: one per core)
  --seeds N       stop after this many seeds
  --seed-start N  the first seed, which determines the whole run (default: a random one)
  --rooms         leave out the fixed mix
  --family NAME   run only this family
  --nodes N       run only rooms of this size
  --each N        run at most this many seeds of each scenario
  --seeds-7 N     run at most this many seeds with seven or more nodes
  --seeds-mode N  run at most this many seeds in each mode that is not a default
  --new           start a new run (the default)
  --status        print the results of the latest run
  --again         repeat the latest run's failed seeds
  --verify        repeat one of its seeds per scenario, and compare the logs
  --record FILE   where the results are kept (default: .cache/sim/longRun.json)`

const BUNDLE_FOLDER = join(root, '.cache', 'sim', `long-${process.pid}`)
/** The range of a random first seed. Lower seeds belong to the tests, and seeds have 32 bits. */
const FRESH_SEEDS = [1_000_000, 2_000_000_000] as const
/** How often to print the totals. */
const REPORT_INTERVAL_MS = 60_000
/** A batch that takes this long counts as hanging. Most take under a minute. */
const BATCH_TIMEOUT_MS = 10 * 60_000
/** One batch in this many has its last seed run again, in a new process, to check determinism. */
const REPEAT_EVERY = 10

/** The fields that this script reads from a line of `npm run sim -- --json`. */
interface SeedResult {
  seed: number
  logHash: string
  virtualMs: number
  isOutOfBound: boolean
  finalHeight: number
  /** Only runs with backing have it. */
  lentBlocks?: number
  failed: { message: string } | null
}

const { values } = parseFlags({
  options: {
    minutes: { type: 'string' },
    'max-minutes': { type: 'string' },
    jobs: { type: 'string' },
    seeds: { type: 'string' },
    'seed-start': { type: 'string' },
    rooms: { type: 'boolean' },
    family: { type: 'string' },
    nodes: { type: 'string' },
    each: { type: 'string' },
    'seeds-7': { type: 'string' },
    'seeds-mode': { type: 'string' },
    record: { type: 'string' },
    new: { type: 'boolean' },
    status: { type: 'boolean' },
    again: { type: 'boolean' },
    verify: { type: 'boolean' },
    help: { type: 'boolean' }
  }
})

function exitWithError(message: string): never {
  console.error(message)
  process.exit(2)
}

function integerFlag(name: keyof typeof values, min: number): number | undefined {
  if (values[name] === undefined) return undefined
  const value = Number(values[name])
  return Number.isSafeInteger(value) && value >= min
    ? value
    : exitWithError(`--${name} must be a whole number of at least ${min}, got "${values[name]}".`)
}

if (values.help) {
  console.log(HELP)
  process.exit(0)
}
const { rooms, family } = values
if (family !== undefined && !FAMILIES.some(({ name }) => name === family))
  exitWithError(`Unknown family "${family}". Choose one of: ${FAMILIES.map(({ name }) => name).join(', ')}.`)
const minutes = integerFlag('minutes', 1) ?? integerFlag('max-minutes', 1) ?? 60
const jobs = integerFlag('jobs', 1) ?? availableParallelism()
const firstSeed = integerFlag('seed-start', 0) ?? randomInt(...FRESH_SEEDS)
const freshBatches = limitSeeds(planBatches(firstSeed, { rooms, family, nodes: integerFlag('nodes', 4) }), {
  total: integerFlag('seeds', 0),
  perScenario: integerFlag('each', 0),
  fromSevenNodes: integerFlag('seeds-7', 0),
  perOtherMode: integerFlag('seeds-mode', 0)
})

const recordFile = values.record ?? join(root, '.cache', 'sim', 'longRun.json')
const isRepeat = !values.new && (values.again || values.verify)
const record: RunRecord = isRepeat || values.status ? loadRecord(recordFile) : new Map()
if (values.status || (isRepeat && record.size === 0)) {
  console.log(describeRecord(record))
  process.exit(0)
}
const batches = isRepeat ? (values.verify ? sampleSeeds : failedSeeds)(record).values() : freshBatches

const interruption = new AbortController()
const totals = { passed: 0, virtualMs: 0, outOfBound: 0, repeated: 0 }
const lending = { blocks: 0, lentBlocks: 0 }
const seedsByScenario = new Map<string, number>()
const failures: string[] = []
let startedBatches = 0

const singleSeed = (batch: Batch, seed: number): Batch => ({ ...batch, firstSeed: seed, seeds: 1 })

function reportFailure(batch: Batch, seed: number, message: string): void {
  const replay = `npm run sim -- ${simulatorArgs(singleSeed(batch, seed)).join(' ')} --trust-own --verbose`
  const failure = `FAIL  ${batch.scenario}, seed ${seed}: ${message}\n  replay: ${replay}`
  failures.push(failure)
  record.set(seed, { batch: singleSeed(batch, seed), logHash: null, failure })
  console.log(failure)
}

function reportResult(batch: Batch, { seed, logHash, failed }: SeedResult): void {
  if (failed !== null) return reportFailure(batch, seed, failed.message)
  const recorded = record.get(seed)?.logHash ?? logHash
  if (recorded !== logHash) return reportFailure(batch, seed, `the log was ${recorded} and is now ${logHash}`)
  totals.passed++
  record.set(seed, { batch: singleSeed(batch, seed), logHash, failure: null })
}

/** Runs a batch in a child process. A crash or a hang counts as a failure of the seed that was running. */
async function simulate(batch: Batch, onResult: (result: SeedResult) => void): Promise<void> {
  const program = [...SIMULATOR_GC_FLAGS, join(BUNDLE_FOLDER, 'simulator.mjs'), '--json', '--trust-own']
  const child = spawn(process.execPath, [...program, ...simulatorArgs(batch)], {
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: scaledTimeout(BATCH_TIMEOUT_MS)
  })
  const stop = (): void => void child.kill()
  interruption.signal.addEventListener('abort', stop)
  let finished = 0
  createInterface({ input: child.stdout }).on('line', line => {
    finished++
    onResult(JSON.parse(line) as SeedResult)
  })
  await once(child, 'close')
  interruption.signal.removeEventListener('abort', stop)
  if (finished === batch.seeds || interruption.signal.aborted) return
  const reason = child.killed ? 'did not finish in time' : `ended with ${child.signalCode ?? `code ${child.exitCode}`}`
  reportFailure(batch, batch.firstSeed + finished, `the simulator ${reason}`)
}

async function runBatch(batch: Batch): Promise<void> {
  const checksDeterminism = isRepeat ? !values.verify : startedBatches++ % REPEAT_EVERY === 0
  const results: SeedResult[] = []
  await simulate(batch, result => {
    results.push(result)
    seedsByScenario.set(batch.scenario, (seedsByScenario.get(batch.scenario) ?? 0) + 1)
    totals.virtualMs += result.virtualMs
    if (result.isOutOfBound) totals.outOfBound++
    if (result.lentBlocks !== undefined) lending.blocks += result.finalHeight
    lending.lentBlocks += result.lentBlocks ?? 0
    reportResult(batch, result)
  })
  const last = results.at(-1)
  if (!checksDeterminism || last === undefined || interruption.signal.aborted) return
  await simulate(singleSeed(batch, last.seed), ({ logHash }) => {
    totals.repeated++
    if (logHash !== last.logHash)
      reportFailure(batch, last.seed, `two runs gave different logs, ${last.logHash} and ${logHash}`)
  })
}

async function runJob(): Promise<void> {
  while (process.uptime() < minutes * 60 && !interruption.signal.aborted) {
    const next = batches.next()
    if (next.done) return
    await runBatch(next.value)
    if (!values.verify) saveRecord(recordFile, record)
  }
}

const progress = (): string =>
  `After ${(process.uptime() / 60).toFixed(1)} min and ${(totals.virtualMs / 3_600_000).toFixed(1)} virtual hours: ${totals.passed} passed, ${failures.length} failed`

process.once('exit', () => rmSync(BUNDLE_FOLDER, { recursive: true, force: true }))
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => interruption.abort())
await bundleForNode(
  BUNDLE_FOLDER,
  { simulator: 'src/sim/cli/main.ts' },
  { plugins: [], external: [], chunks: '[name]-[hash].mjs' }
)
console.log(
  `Simulating ${isRepeat ? 'seeds of the latest run' : `from seed ${firstSeed}`} for up to ${minutes} min, ${jobs} at a time.`
)
setInterval(() => console.log(progress()), REPORT_INTERVAL_MS).unref()
await Promise.all(Array.from({ length: jobs }, runJob))
const lendingError = checkLending(lending)
if (lendingError !== null) failures.push(`FAIL  ${lendingError}`)

console.log(
  [
    '',
    ...failures,
    progress(),
    ...[...seedsByScenario].map(([scenario, seeds]) => `  ${scenario}: ${seeds}`),
    `Seeds that ended early because Byzantine nodes reached a third of a validator set: ${totals.outOfBound}`,
    describeLending(lending),
    `Seeds that ran twice to compare their logs: ${totals.repeated}`,
    `${totals.passed} passed, ${failures.length} failed`
  ].join('\n')
)
process.exitCode = failures.length === 0 ? 0 : 1
