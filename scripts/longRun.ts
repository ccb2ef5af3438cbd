/**
 * `npm run sim:long` simulates thousands of seeds of every family, with one process per core. With
 * `--rooms`, it simulates visitors who join and leave, and strategic Byzantine nodes.
 *
 * Progress is recorded in vectors/ and committed, so the run can be stopped at any time. The same
 * command resumes it on any machine, as long as the code still produces the same histories.
 *
 * The simulator is bundled at the start, so the sources can be edited during a run. Each failing
 * seed is printed with the command that replays it.
 */
import { execFileSync, spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { build } from 'vite'
import { FAMILIES } from '../src/core/families/registry'
import { RULES_VERSION, STATE_VERSION } from '../src/core/state/version'
import { LIAR_KINDS } from '../src/sim/scenario'
import type { LiarKind } from '../src/sim/scenario'
import { countFailures, figuresOf, nameOf, newProgress, nextOfEach, note, renew, reopen, samplesOf, seedsDone, slicesLeft, sumUp, textOf } from './lib/longPlan'
import type { Campaign, LongRun, Sample, SeedResult, Slice } from './lib/longPlan'

const root = fileURLToPath(new URL('..', import.meta.url))
const FIGURES = `${root}docs/FIGURES.md`
const BUNDLE = `${root}.cache/sim/long-${process.pid}.mjs`
/** Lower seeds are reserved for the test suites. */
const FIRST_SEED = 20_000
/** How often to print progress and save the record. */
const REPORT_MS = 30_000
/** Adversaries that need their own `--attack` scenario. */
const THINKING = ['lateShow', 'heldVote', 'censor', 'starve', 'upstart', 'phantom', 'echo', 'clone', 'gate', 'claimant'] as const satisfies readonly LiarKind[]
/** Virtual minutes per seed. An attack on its own takes effect within about sixty blocks. */
const ROOM_MINUTES = { mix: 4, visitors: 20, attack: 2 } as const
/** Seeds of open rooms per family, of each adversary, and of each visitor pattern (25 hours). */
const ROOM_SEEDS = { open: 150, adversary: 100, visitors: 75, otherVisitors: 5 } as const
/** Campaigns with longer seeds are too slow to verify on every test run. */
const SAMPLE_MINUTES = 10
/**
 * Each process has one core, and a simulation allocates mostly short-lived objects, so a large
 * young generation is faster.
 */
const MEMORY = ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=32']

const { values } = parseArgs({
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

/** The path of the record, and the marker of its section in docs/FIGURES.md. */
const [RECORD, PLACE] = values.rooms ? [`${root}vectors/roomRun.json`, 'sim:rooms'] : [`${root}vectors/longRun.json`, 'sim:long']

function stop(sentence: string): never {
  console.error(sentence)
  process.exit(2)
}

function whole(name: 'each' | 'jobs' | 'nodes' | 'max-minutes' | 'seeds' | 'seeds-7' | 'seeds-mode', least: number): number {
  const value = Number(values[name])
  return Number.isInteger(value) && value >= least ? value : stop(`--${name} must be an integer of at least ${least} (got "${values[name]}").`)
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

const commitOf = (): string => execFileSync('git', ['rev-parse', '--short=10', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim()

/** Bundles the simulator CLI into one file. npm packages remain external. */
async function bundle(): Promise<void> {
  const built = await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'src/sim/cli.ts',
      write: false,
      target: 'node20',
      minify: false,
      rolldownOptions: { output: { entryFileNames: 'cli.mjs', codeSplitting: false } }
    }
  })
  const outputs = Array.isArray(built) ? built : [built]
  const code = outputs.flatMap(each => ('output' in each ? each.output : [])).find(each => each.type === 'chunk')?.code
  if (code === undefined) return stop('Bundling the simulator produced no output.')
  mkdirSync(`${root}.cache/sim`, { recursive: true })
  writeFileSync(BUNDLE, code)
}

/** Returns the campaigns for rooms with an authority: the room mix, visitors and each adversary. */
function roomCampaigns(): Campaign[] {
  const families = FAMILIES.map(({ name }) => name)
  const base = { rules: RULES_VERSION, mode: null, nodes: 4, byzantine: 1 }
  const mix = { ...base, mix: 'room', nodes: null, minutes: ROOM_MINUTES.mix } as const
  const people = { ...base, family: 'midnight', minutes: ROOM_MINUTES.visitors }
  const mixedLiars = LIAR_KINDS.filter(kind => kind === 'clone' || !THINKING.some(thinking => thinking === kind))
  return [
    ...families.map(family => ({ ...mix, family, byzantine: 0, seeds: ROOM_SEEDS.open })),
    ...['passing', 'groups'].map(visitors => ({ ...people, visitors, byzantine: 0, seeds: ROOM_SEEDS.visitors })),
    ...mixedLiars.map((adversary, i) => ({ ...mix, family: families[i % families.length]!, liars: adversary, seeds: ROOM_SEEDS.adversary })),
    ...THINKING.flatMap(attack =>
      families.map(family => ({ ...base, family, attack, minutes: ROOM_MINUTES.attack, seeds: ROOM_SEEDS.adversary / families.length }))
    ),
    { ...people, visitors: 'passing', seeds: ROOM_SEEDS.otherVisitors },
    ...[0, 1].map(byzantine => ({ ...people, visitors: 'class', byzantine, seeds: ROOM_SEEDS.otherVisitors }))
  ]
}

/**
 * Returns the campaigns to run. Without `--rooms`, each family's default mode runs with four and
 * seven nodes, and its other modes with four.
 */
function campaigns(): Campaign[] {
  if (values.rooms) return roomCampaigns()
  const small = whole('seeds', 0)
  const large = whole('seeds-7', 0)
  const ofMode = whole('seeds-mode', 0)
  const rules = RULES_VERSION
  return FAMILIES.flatMap(({ name, modes }): Campaign[] => [
    { rules, family: name, mode: null, nodes: 4, byzantine: 1, seeds: small },
    { rules, family: name, mode: null, nodes: 7, byzantine: 2, seeds: large },
    ...modes.slice(1).map((mode): Campaign => ({ rules, family: name, mode, nodes: 4, byzantine: 1, seeds: ofMode }))
  ]).filter(({ seeds }) => seeds > 0)
}

function load(): LongRun | null {
  return existsSync(RECORD) ? (JSON.parse(readFileSync(RECORD, 'utf8')) as LongRun) : null
}

function save(run: LongRun): void {
  writeFileSync(`${RECORD}.new`, textOf(run))
  renameSync(`${RECORD}.new`, RECORD)
  const page = readFileSync(FIGURES, 'utf8')
  const section = new RegExp(`(<!-- ${PLACE} -->\\n\\n)[^]*?(\\n\\n<!-- /${PLACE} -->)`)
  const written = page.replace(section, (_, before: string, after: string) => before + figuresOf(run) + after)
  if (written !== page) writeFileSync(FIGURES, written)
}

function begin(earlier: LongRun | null): LongRun {
  const { family } = values
  if (family !== undefined && !FAMILIES.some(({ name }) => name === family))
    return stop(`--family must be one of ${FAMILIES.map(({ name }) => name).join(', ')} (got "${family}").`)
  const nodes = values.nodes === undefined ? null : whole('nodes', 1)
  return renew(earlier, campaign => (family ?? campaign.family) === campaign.family && (nodes ?? campaign.nodes) === campaign.nodes, {
    minutes: 10,
    commit: commitOf(),
    processMs: 0,
    earlier: null,
    plan: campaigns().map(each => newProgress(each, FIRST_SEED))
  })
}

function table(run: LongRun): string[] {
  const rows = run.plan.map(progress => {
    const { violations, stalls } = countFailures(progress)
    return `  ${nameOf(progress.campaign).padEnd(32)} ${seedsDone(progress)}/${progress.campaign.seeds} seeds, ${violations} violations, ${stalls} stalls`
  })
  return [`${run.commit}: ${(run.processMs / 60_000).toFixed(1)} min of process time`, ...rows]
}

const optionsOf = (campaign: Campaign, recordMinutes: number, firstSeed: number, seeds: number): string[] => {
  const { rules = STATE_VERSION, family, mode, nodes, byzantine, attack, visitors, liars, mix = 'fixed', leaks = false, minutes = recordMinutes } = campaign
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
  return [...Object.entries(options).flatMap(([name, value]) => (value == null ? [] : [`--${name}`, String(value)])), ...(leaks ? ['--leaks'] : [])]
}

// ----------------------------------------------------------------------------------------- running

const running = new Set<ChildProcess>()
let stopping = false

/**
 * Runs seeds in a child process.
 * @returns the elapsed time in milliseconds
 */
function simulate(options: string[], take: (result: SeedResult) => void): Promise<number> {
  const began = performance.now()
  const child = spawn(process.execPath, [...MEMORY, BUNDLE, '--json', '--trust-own', ...options], { stdio: ['ignore', 'pipe', 'inherit'] })
  running.add(child)
  createInterface({ input: child.stdout }).on('line', line => take(JSON.parse(line) as SeedResult))
  return new Promise((resolve, reject) => {
    child.on('close', code => {
      running.delete(child)
      // The simulator exits with 0 even if a seed failed, because that seed's result line reports
      // the failure.
      if (code === 0 || stopping) resolve(performance.now() - began)
      else reject(new Error(`The simulator exited with code ${String(code)}. Options: ${options.join(' ')}`))
    })
  })
}

async function runSlice(run: LongRun, { campaign: campaignIndex, slice, firstSeed, seeds }: Slice): Promise<void> {
  const progress = run.plan[campaignIndex]!
  const { campaign } = progress
  const took = await simulate(optionsOf(campaign, run.minutes, firstSeed, seeds), result => {
    note(progress, slice, result)
    if (result.failed === null) return
    const replay = optionsOf(campaign, run.minutes, result.seed, 1).join(' ')
    console.log(`FAILED ${nameOf(campaign)} seed ${result.seed}: ${result.failed.message}\n  replay: npm run sim -- ${replay} --verbose`)
    save(run)
  })
  // Add the time only after the await, because other slices update the total in the meantime.
  run.processMs += took
}

/** Processes the items in `work` with up to `jobs` running at a time. */
async function share<T>(work: T[], jobs: number, perform: (item: T) => Promise<void>): Promise<void> {
  const worker = async (): Promise<void> => {
    for (let item = work.shift(); item !== undefined && !stopping; item = work.shift()) await perform(item)
  }
  await Promise.all(Array.from({ length: jobs }, worker))
}

/**
 * Replays the samples.
 * @returns how many of them no longer produce the recorded history
 */
async function verify(run: LongRun, samples: Sample[], jobs: number): Promise<number> {
  let differing = 0
  await share([...samples], jobs, async ({ campaign, seed, logHash }) => {
    const options = optionsOf(campaign, run.minutes, seed, 1)
    let told = 0
    await simulate(options, result => {
      told++
      const same = result.logHash === logHash
      if (!same) differing++
      console.log(`${same ? 'same' : 'DIFFERENT'} history: ${nameOf(campaign)} seed ${seed}${same ? '' : `, recorded ${logHash}, now ${result.logHash}`}`)
    })
    if (told !== 1) throw new Error(`The simulator reported ${told} results instead of one. Options: ${options.join(' ')}`)
  })
  return differing
}

function tell(run: LongRun, sinceMs: number, doneBefore: number): void {
  const total = run.plan.reduce((sum, { campaign }) => sum + campaign.seeds, 0)
  const { seeds: done, violations, stalls } = sumUp(run)
  const perMinute = ((done - doneBefore) * 60_000) / sinceMs
  const left = perMinute === 0 ? '?' : ((total - done) / perMinute).toFixed(0)
  console.log(
    `${new Date().toISOString().slice(11, 19)} ${done}/${total} seeds, ${perMinute.toFixed(1)} per minute, ${left} min left, ${violations + stalls} failures`
  )
}

async function main(): Promise<void> {
  const known = load()
  if (values.status) {
    for (const line of known === null ? ['Nothing has been run yet.'] : table(known)) console.log(line)
    return
  }
  const run = values.new || known === null ? begin(known) : known
  const jobs = whole('jobs', 1)
  await bundle()
  process.on('exit', () => rmSync(BUNDLE, { force: true }))
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => {
      stopping = true
      for (const child of running) child.kill()
    })
  }
  const samples = samplesOf(run, 0).filter(({ campaign }) => (campaign.minutes ?? run.minutes) <= SAMPLE_MINUTES)
  const differing = await verify(run, samples, jobs)
  if (differing > 0)
    return stop(
      `The code no longer produces the histories recorded in ${RECORD}. If that is intended, start a new record with "npm run sim:long -- ${values.rooms ? '--rooms ' : ''}--new --max-minutes 5". Add --family NAME or --nodes 7 if only those campaigns changed.`
    )
  if (values.verify || stopping) return

  if (values.again) run.plan.forEach(reopen)
  run.commit = commitOf()
  const { seeds: doneBefore } = sumUp(run)
  const slices = values.each === undefined ? slicesLeft(run.plan) : nextOfEach(slicesLeft(run.plan), whole('each', 0)).filter(({ seeds }) => seeds > 0)
  const began = performance.now()
  console.log(`${slices.length} slices left in ${RECORD}`)
  const timer = setInterval(() => {
    save(run)
    tell(run, performance.now() - began, doneBefore)
  }, REPORT_MS)
  const end = values['max-minutes'] === undefined ? null : setTimeout(() => process.kill(process.pid, 'SIGTERM'), whole('max-minutes', 1) * 60_000)
  try {
    await share(slices, jobs, slice => runSlice(run, slice))
  } finally {
    clearInterval(timer)
    if (end !== null) clearTimeout(end)
    save(run)
  }
  for (const line of table(run)) console.log(line)
  process.exitCode = sumUp(run).violations + sumUp(run).stalls > 0 ? 1 : 0
}

await main()
