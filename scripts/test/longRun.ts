/**
 * `npm run sim:long` simulates thousands of seeds of every consensus family, with one process per
 * core. With `--rooms`, it simulates visitors who join and leave, and strategic Byzantine nodes.
 * Progress is recorded in vectors/ and committed, so the run can be stopped at any time. The same
 * command resumes it on any machine, as long as the code still produces the same histories. The
 * simulator is bundled at the start, so the sources can be edited during a run. Each failing seed
 * is printed with the command that replays it.
 */
import { execFileSync, spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { build } from 'vite'
import { FAMILIES } from '../../src/core/families/registry'
import { RULES_VERSION, STATE_VERSION } from '../../src/core/state/version'
import { ADVERSARY_KINDS } from '../../src/sim/engine/scenario'
import type { AdversaryKind } from '../../src/sim/engine/scenario'
import {
  countFailures,
  renderResults,
  campaignName,
  newProgress,
  nextSeedsPerCampaign,
  recordResult,
  restartCampaigns,
  resetFailedSlices,
  pickSamples,
  seedsDone,
  remainingSlices,
  summariseRun,
  serialiseRun
} from './longRunPlan'
import type { Campaign, LongRun, Sample, SeedResult, Slice } from './longRunPlan'
import { parseFlags } from '../build/parseFlags.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const RESULTS_PAGE = `${root}docs/FIGURES.md`
const BUNDLE = `${root}.cache/sim/long-${process.pid}.mjs`
/** The first seed of a long run. Lower seeds are reserved for the test suites. */
const FIRST_SEED = 20_000
/** How often to print progress and save the record. */
const REPORT_INTERVAL_MS = 30_000
/** Adversaries that need their own `--attack` scenario. */
const STRATEGIC_ADVERSARIES = [
  'lateShow',
  'heldVote',
  'censor',
  'starve',
  'upstart',
  'phantom',
  'echo',
  'clone',
  'gate',
  'claimant'
] as const satisfies readonly AdversaryKind[]
/**
 * The virtual minutes simulated per seed, for each kind of scenario: randomised faults (`mix`),
 * visitors who come and go, and a single attack. An attack takes effect within about sixty blocks.
 */
const ROOM_MINUTES = { mix: 4, visitors: 20, attack: 2 } as const
/**
 * The number of seeds per campaign. `open` applies to each consensus family without Byzantine
 * nodes, and `adversary` to each Byzantine behaviour. `visitors` gives 25 virtual hours each to the
 * visitor patterns `passing` and `groups`, and `otherVisitors` applies to the remaining patterns.
 */
const ROOM_SEEDS = { open: 100, adversary: 100, visitors: 75, otherVisitors: 1 } as const
/**
 * The longest simulation, in virtual minutes, that is replayed to verify the recorded results.
 * Longer simulations are too slow to replay in every test run.
 */
const MAX_SAMPLE_MINUTES = 10
/**
 * Each process has one core, and a simulation allocates mostly short-lived objects, so a large
 * young generation is faster.
 */
const GC_FLAGS = ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=32']

const { values } = parseFlags({
  options: {
    jobs: { type: 'string', default: String(availableParallelism()) },
    'max-minutes': { type: 'string' },
    each: { type: 'string' },
    new: { type: 'boolean', default: false },
    again: { type: 'boolean', default: false },
    family: { type: 'string' },
    nodes: { type: 'string' },
    seeds: { type: 'string', default: '2000' },
    'seeds-7': { type: 'string', default: '500' },
    'seeds-mode': { type: 'string', default: '0' },
    verify: { type: 'boolean', default: false },
    rooms: { type: 'boolean', default: false },
    status: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false }
  }
})

/**
 * The path of the file that records the run's progress, and the marker of its section in
 * docs/FIGURES.md.
 */
const [RECORD, PAGE_MARKER] = values.rooms
  ? [`${root}vectors/roomRun.json`, 'sim:rooms']
  : [`${root}vectors/longRun.json`, 'sim:long']

function exitWithError(message: string): never {
  console.error(message)
  process.exit(2)
}

function integerOption(
  name: 'each' | 'jobs' | 'nodes' | 'max-minutes' | 'seeds' | 'seeds-7' | 'seeds-mode',
  min: number
): number {
  const value = Number(values[name])
  return Number.isInteger(value) && value >= min
    ? value
    : exitWithError(`--${name} must be an integer of at least ${min} (got "${values[name]}").`)
}

if (values.help) {
  console.log(
    'npm run sim:long -- [--rooms] [--jobs N] [--max-minutes N] [--each N] [--status] [--verify] [--again] [--new [--family NAME] [--nodes 4|7] [--seeds 2000] [--seeds-7 500] [--seeds-mode 0]]\n' +
      '  Resumes the run recorded in vectors/longRun.json and updates docs/FIGURES.md.\n' +
      '  --rooms    run the room mix, visitors and every Byzantine behaviour, recorded in vectors/roomRun.json\n' +
      '  --each     run at most N more seeds of each campaign\n' +
      '  --status   print the progress and exit\n' +
      '  --verify   replay one recorded seed of each campaign and compare its history\n' +
      '  --again    rerun the slices that contain failed seeds, after a fix that leaves other histories unchanged\n' +
      '  --new      start a new record after a change that alters histories; the old totals are retained\n' +
      '  --family   with --new, restart only this family; --nodes restarts only campaigns with that many nodes\n' +
      '  --seeds    with --new, seeds per family with 4 nodes (1 Byzantine); --seeds-7: with 7 nodes (2 Byzantine); --seeds-mode: per additional mode, with 4 nodes'
  )
  process.exit(0)
}

const currentCommit = (): string =>
  execFileSync('git', ['rev-parse', '--short=10', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim()

/** Bundles the simulator CLI into one file. npm packages remain external. */
async function bundleSimulator(): Promise<void> {
  const built = await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'src/sim/cli/main.ts',
      write: false,
      target: 'node20',
      minify: false,
      rolldownOptions: { output: { entryFileNames: 'cli.mjs', codeSplitting: false } }
    }
  })
  const outputs = Array.isArray(built) ? built : [built]
  const code = outputs.flatMap(each => ('output' in each ? each.output : [])).find(each => each.type === 'chunk')?.code
  if (code === undefined) return exitWithError('Bundling the simulator produced no output.')
  mkdirSync(`${root}.cache/sim`, { recursive: true })
  writeFileSync(BUNDLE, code)
}

/**
 * Returns the campaigns for `--rooms`: randomised faults, visitors who come and go, and each
 * Byzantine behaviour.
 */
function roomCampaigns(): Campaign[] {
  const families = FAMILIES.map(({ name }) => name)
  const base = { rules: RULES_VERSION, mode: null, nodes: 4, byzantine: 1 }
  const mix = { ...base, mix: 'room', nodes: null, minutes: ROOM_MINUTES.mix } as const
  const withVisitors = { ...base, family: 'midnight', minutes: ROOM_MINUTES.visitors }
  const mixedAdversaries = ADVERSARY_KINDS.filter(
    kind => kind === 'clone' || !STRATEGIC_ADVERSARIES.some(strategic => strategic === kind)
  )
  return [
    ...families.map(family => ({ ...mix, family, byzantine: 0, seeds: ROOM_SEEDS.open })),
    ...['passing', 'groups'].map(visitors => ({
      ...withVisitors,
      visitors,
      byzantine: 0,
      seeds: ROOM_SEEDS.visitors
    })),
    ...mixedAdversaries.map((adversary, i) => ({
      ...mix,
      family: families[i % families.length]!,
      liars: adversary,
      seeds: ROOM_SEEDS.adversary
    })),
    ...STRATEGIC_ADVERSARIES.flatMap(attack =>
      families.map(family => ({
        ...base,
        family,
        attack,
        minutes: ROOM_MINUTES.attack,
        seeds: ROOM_SEEDS.adversary / families.length
      }))
    ),
    { ...withVisitors, visitors: 'passing', seeds: ROOM_SEEDS.otherVisitors },
    ...[0, 1].map(byzantine => ({ ...withVisitors, visitors: 'class', byzantine, seeds: ROOM_SEEDS.otherVisitors }))
  ]
}

/**
 * Returns the campaigns to run. Without `--rooms`, the default variant (mode) of each consensus
 * family runs with four and with seven nodes, and its other variants with four.
 */
function campaigns(): Campaign[] {
  if (values.rooms) return roomCampaigns()
  const fourNodeSeeds = integerOption('seeds', 0)
  const sevenNodeSeeds = integerOption('seeds-7', 0)
  const seedsPerMode = integerOption('seeds-mode', 0)
  const rules = RULES_VERSION
  return FAMILIES.flatMap(({ name, modes }): Campaign[] => [
    { rules, family: name, mode: null, nodes: 4, byzantine: 1, seeds: fourNodeSeeds },
    { rules, family: name, mode: null, nodes: 7, byzantine: 2, seeds: sevenNodeSeeds },
    ...modes
      .slice(1)
      .map((mode): Campaign => ({ rules, family: name, mode, nodes: 4, byzantine: 1, seeds: seedsPerMode }))
  ]).filter(({ seeds }) => seeds > 0)
}

function loadRecord(): LongRun | null {
  return existsSync(RECORD) ? (JSON.parse(readFileSync(RECORD, 'utf8')) as LongRun) : null
}

function saveRecord(run: LongRun): void {
  writeFileSync(`${RECORD}.new`, serialiseRun(run))
  renameSync(`${RECORD}.new`, RECORD)
  const page = readFileSync(RESULTS_PAGE, 'utf8')
  const section = new RegExp(`(<!-- ${PAGE_MARKER} -->\\n\\n)[^]*?(\\n\\n<!-- /${PAGE_MARKER} -->)`)
  const written = page.replace(section, (_, before: string, after: string) => before + renderResults(run) + after)
  if (written !== page) writeFileSync(RESULTS_PAGE, written)
}

function createRecord(earlier: LongRun | null): LongRun {
  const { family } = values
  if (family !== undefined && !FAMILIES.some(({ name }) => name === family))
    return exitWithError(`--family must be one of ${FAMILIES.map(({ name }) => name).join(', ')} (got "${family}").`)
  const nodes = values.nodes === undefined ? null : integerOption('nodes', 1)
  return restartCampaigns(
    earlier,
    campaign => (family ?? campaign.family) === campaign.family && (nodes ?? campaign.nodes) === campaign.nodes,
    {
      minutes: 10,
      commit: currentCommit(),
      processMs: 0,
      earlier: null,
      plan: campaigns().map(each => newProgress(each, FIRST_SEED))
    }
  )
}

function statusLines(run: LongRun): string[] {
  const rows = run.plan.map(progress => {
    const { violations, stalls } = countFailures(progress)
    return `  ${campaignName(progress.campaign).padEnd(32)} ${seedsDone(progress)}/${progress.campaign.seeds} seeds, ${violations} violations, ${stalls} stalls`
  })
  return [`${run.commit}: ${(run.processMs / 60_000).toFixed(1)} min of process time`, ...rows]
}

const simulatorArgs = (campaign: Campaign, recordMinutes: number, firstSeed: number, seeds: number): string[] => {
  const {
    rules = STATE_VERSION,
    family,
    mode,
    nodes,
    byzantine,
    attack,
    visitors,
    liars,
    mix = 'fixed',
    leaks = false,
    minutes = recordMinutes
  } = campaign
  const options = {
    mix,
    rules,
    family,
    mode,
    nodes: visitors === undefined ? nodes : null,
    byzantine,
    liars,
    attack,
    visitors,
    minutes,
    seeds,
    'seed-start': firstSeed
  }
  return [
    ...Object.entries(options).flatMap(([name, value]) => (value == null ? [] : [`--${name}`, String(value)])),
    ...(leaks ? ['--leaks'] : [])
  ]
}

// ----------------------------------------------------------------------------------------- running

const running = new Set<ChildProcess>()
let stopping = false

/**
 * Runs seeds in a child process.
 * @returns the elapsed time in milliseconds
 */
function simulate(options: string[], onResult: (result: SeedResult) => void): Promise<number> {
  const startedAt = performance.now()
  const child = spawn(process.execPath, [...GC_FLAGS, BUNDLE, '--json', '--trust-own', ...options], {
    stdio: ['ignore', 'pipe', 'inherit']
  })
  running.add(child)
  createInterface({ input: child.stdout }).on('line', line => onResult(JSON.parse(line) as SeedResult))
  return new Promise((resolve, reject) => {
    child.on('close', code => {
      running.delete(child)
      // The simulator exits with 0 even if a seed failed, because that seed's result line reports
      // the failure.
      if (code === 0 || stopping) resolve(performance.now() - startedAt)
      else reject(new Error(`The simulator exited with code ${String(code)}. Options: ${options.join(' ')}`))
    })
  })
}

async function runSlice(run: LongRun, { campaign: campaignIndex, slice, firstSeed, seeds }: Slice): Promise<void> {
  const progress = run.plan[campaignIndex]!
  const { campaign } = progress
  const elapsedMs = await simulate(simulatorArgs(campaign, run.minutes, firstSeed, seeds), result => {
    recordResult(progress, slice, result)
    if (result.failed === null) return
    const replay = simulatorArgs(campaign, run.minutes, result.seed, 1).join(' ')
    console.log(
      `FAILED ${campaignName(campaign)} seed ${result.seed}: ${result.failed.message}\n  replay: npm run sim -- ${replay} --verbose`
    )
    saveRecord(run)
  })
  // Add the elapsed time only after the await, because parallel jobs update the total in the
  // meantime.
  run.processMs += elapsedMs
}

/** Processes the items in `work` with up to `jobs` running at a time. */
async function runInParallel<T>(work: T[], jobs: number, perform: (item: T) => Promise<void>): Promise<void> {
  const worker = async (): Promise<void> => {
    for (let item = work.shift(); item !== undefined && !stopping; item = work.shift()) await perform(item)
  }
  await Promise.all(Array.from({ length: jobs }, worker))
}

/**
 * Replays the sampled seeds.
 * @returns the number of seeds that no longer produce their recorded event history
 */
async function verify(run: LongRun, samples: Sample[], jobs: number): Promise<number> {
  let differing = 0
  await runInParallel([...samples], jobs, async ({ campaign, seed, logHash }) => {
    const options = simulatorArgs(campaign, run.minutes, seed, 1)
    let resultCount = 0
    await simulate(options, result => {
      resultCount++
      const same = result.logHash === logHash
      if (!same) differing++
      console.log(
        `${same ? 'same' : 'DIFFERENT'} history: ${campaignName(campaign)} seed ${seed}${same ? '' : `, recorded ${logHash}, now ${result.logHash}`}`
      )
    })
    if (resultCount !== 1)
      throw new Error(`The simulator reported ${resultCount} results instead of one. Options: ${options.join(' ')}`)
  })
  return differing
}

function printProgress(run: LongRun, elapsedMs: number, doneBefore: number): void {
  const total = run.plan.reduce((sum, { campaign }) => sum + campaign.seeds, 0)
  const { seeds: done, violations, stalls } = summariseRun(run)
  const perMinute = ((done - doneBefore) * 60_000) / elapsedMs
  const left = perMinute === 0 ? '?' : ((total - done) / perMinute).toFixed(0)
  console.log(
    `${new Date().toISOString().slice(11, 19)} ${done}/${total} seeds, ${perMinute.toFixed(1)} per minute, ${left} min left, ${violations + stalls} failures`
  )
}

async function main(): Promise<void> {
  const stored = loadRecord()
  if (values.status) {
    for (const line of stored === null ? ['Nothing has been run yet.'] : statusLines(stored)) console.log(line)
    return
  }
  const run = values.new || stored === null ? createRecord(stored) : stored
  const jobs = integerOption('jobs', 1)
  await bundleSimulator()
  process.on('exit', () => rmSync(BUNDLE, { force: true }))
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => {
      stopping = true
      for (const child of running) child.kill()
    })
  }
  const samples = pickSamples(run, 0).filter(({ campaign }) => (campaign.minutes ?? run.minutes) <= MAX_SAMPLE_MINUTES)
  const differing = await verify(run, samples, jobs)
  if (differing > 0)
    return exitWithError(
      `The code no longer produces the histories recorded in ${RECORD}. If that is intended, start a new record with "npm run sim:long -- ${values.rooms ? '--rooms ' : ''}--new --max-minutes 5". Add --family NAME or --nodes 7 if only those campaigns changed.`
    )
  if (values.verify || stopping) return

  if (values.again) run.plan.forEach(resetFailedSlices)
  run.commit = currentCommit()
  const { seeds: doneBefore } = summariseRun(run)
  const slices =
    values.each === undefined
      ? remainingSlices(run.plan)
      : nextSeedsPerCampaign(remainingSlices(run.plan), integerOption('each', 0)).filter(({ seeds }) => seeds > 0)
  const startedAt = performance.now()
  console.log(`${slices.length} slices left in ${RECORD}`)
  const timer = setInterval(() => {
    saveRecord(run)
    printProgress(run, performance.now() - startedAt, doneBefore)
  }, REPORT_INTERVAL_MS)
  const end =
    values['max-minutes'] === undefined
      ? null
      : setTimeout(() => process.kill(process.pid, 'SIGTERM'), integerOption('max-minutes', 1) * 60_000)
  try {
    await runInParallel(slices, jobs, slice => runSlice(run, slice))
  } finally {
    clearInterval(timer)
    if (end !== null) clearTimeout(end)
    saveRecord(run)
  }
  for (const line of statusLines(run)) console.log(line)
  process.exitCode = summariseRun(run).violations + summariseRun(run).stalls > 0 ? 1 : 0
}

await main()
