/**
 * The simulator's command line, for example `npm run sim -- --family midnight --nodes 4 --byzantine
 * 1 --seeds 200 --seed-start 1`. It runs a range of seeds and reports how many violated an
 * invariant. Each failing run prints a command that replays it, and `--shrink` also minimises it.
 * docs/SIMULATOR.md describes all options and file formats.
 */
import { closeSync, mkdirSync, openSync, writeFileSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import { parseArgs } from 'node:util'
import { ECVRF } from '../../core/crypto/vrfScheme'
import { FAMILIES, familyModule } from '../../core/families/registry'
import { MEMBERSHIP_SPACE } from '../../core/consensus/validatorSet'
import { RULES_VERSION, STATE_VERSION } from '../../core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '../../platform/crypto/nodeFast'
import { readLines } from '../../platform/server/fileLines'
import { openSandbox } from '../../platform/sandbox/quickjs'
import { FLAWED_RULES } from '../flawedRules/index'
import { compareOutcomes, supportedFamilies } from '../flawedRules/report'
import type { LogLine } from '../engine/eventLog'
import { explore, formatExploreReport } from '../modelChecker/explore'
import { twoHeights } from '../modelChecker/exploreCases'
import { describeFault, planFaults } from '../faults/faultPlan'
import { attackRun, defaultFamilyFor } from '../adversaries/attacks'
import { runRoom } from '../engine/runRoom'
import type { RoomReport } from '../engine/runRoom'
import { describeLinkedRun } from '../lab/linkRun'
import { LogComparison } from '../engine/logComparison'
import { MODEL_VRF } from '../engine/modelVrf'
import { MUTANTS } from '../checkers/mutants'
import { RECOVERY_MUTANTS } from '../checkers/recoveryMutants'
import { roomMixRun } from '../faults/roomMix'
import { formatRoomReport, formatRoomSummary } from './roomReport'
import { encodeRun } from '../engine/runFile'
import type { Run } from '../engine/runFile'
import { BREAKS, LEAKS, ADVERSARY_KINDS, STANDARD } from '../engine/scenario'
import type { AdversaryKind, Scenario } from '../engine/scenario'
import { withoutFaultRates, shrink } from './shrink'
import type { RunFailure } from './shrink'
import { formatSocietyReport, runSociety, findSocietyProblems } from '../workloads/societyRun'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation'
import type { SimObserver } from '../engine/simulation'
import { Violation } from '../checkers/violation'
import { createVisitorRun } from '../workloads/visitorRun'
import { HABIT_NAMES, habitLines } from '../workloads/visits'

/**
 * Time limit for shrinking one run, since every attempt is a complete simulation. At the limit, the
 * smallest failing run so far is used.
 */
const SHRINK_SECONDS = 300
/** The folder in which shrunk runs are saved. */
const RUNS_FOLDER = '.cache/sim'
/** A `--society` run prints its progress at this interval, because it can take a long time. */
const PROGRESS_INTERVAL_HEIGHTS = 200

const { values } = parseArgs({
  options: {
    family: { type: 'string' },
    mode: { type: 'string' },
    mix: { type: 'string' },
    nodes: { type: 'string' },
    byzantine: { type: 'string' },
    seeds: { type: 'string', default: '20' },
    'seed-start': { type: 'string' },
    minutes: { type: 'string', default: '10' },
    interval: { type: 'string' },
    mutant: { type: 'string' },
    liars: { type: 'string' },
    verbose: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    'trust-own': { type: 'boolean', default: false },
    'max-seconds': { type: 'string' },
    shrink: { type: 'boolean', default: false },
    export: { type: 'string' },
    replay: { type: 'string' },
    'real-vrf': { type: 'boolean', default: false },
    plots: { type: 'boolean', default: false },
    'by-space': { type: 'boolean', default: false },
    breaks: { type: 'boolean', default: false },
    rules: { type: 'string' },
    leaks: { type: 'boolean', default: false },
    visitors: { type: 'string' },
    attack: { type: 'string' },
    'as-written': { type: 'string' },
    explore: { type: 'string' },
    lab: { type: 'string' },
    society: { type: 'boolean', default: false },
    agents: { type: 'string', default: '30' },
    heights: { type: 'string', default: '2000' },
    help: { type: 'boolean', default: false }
  }
})

function integerOption(
  name: 'agents' | 'heights' | 'nodes' | 'byzantine' | 'seeds' | 'seed-start' | 'minutes' | 'interval',
  min: number
): number {
  const value = Number(values[name] ?? 1)
  if (!Number.isInteger(value) || value < min)
    exitWithError(`--${name} must be a whole number of at least ${min}, got "${values[name]}".`)
  return value
}

function exitWithError(errorMessage: string): never {
  console.error(errorMessage)
  process.exit(2)
}

function printUsage(): never {
  console.log(
    [
      'npm run sim -- [--family NAME,NAME] [--mode NAME] [--nodes 4] [--byzantine 1] [--seeds 20] [--seed-start 1] [--minutes 10] [--interval 2] [--mutant NAME] [--liars KIND,KIND] [--max-seconds N]',
      '  --mix room      the default: a realistic room with an authority, under long partitions, reloads, restarts and restores. Membership is by invitation',
      '                  if there are Byzantine nodes, and open otherwise. By default the seed picks 4 to 7 nodes, of which 0 or 1 is Byzantine',
      '  --mix fixed     a fixed validator set under short faults of every kind; implied by older --rules, --plots, --by-space, --breaks, --leaks and most mutants',
      '  --shrink        minimise each failing run and save it to a file',
      '  --export FILE   write the event log of a single run (JSON lines)',
      '  --replay FILE   replay a saved run; if the file contains an event log, compare it line by line',
      '  --as-written ID compare a flawed rule from an original design with the sound rule (docs/ASWRITTEN.md). For a core rule, --family runs it in that',
      '                  family with all other rules in force. --seed-start overrides the stored seed',
      '  --explore N     model-check two heights of four nodes, in every schedule with up to N deviations from a fair one',
      '  --lab LINK      replay the run in a lab link block by block, and print the four-word digest of its history',
      '  --society       simulate agents with mixed personalities (--agents 30 --heights 2000 --seed-start 1) and report on them and on the health of the chain',
      '  --real-vrf      use the RFC 9381 VRF instead of its model; slower, but produces the same bytes as a live network',
      '  --plots         register the plots of the founders before the first block (spacetime)',
      '  --by-space      like --plots, and weight each vote by recently proved space, in any family',
      '  --breaks        inject only group absences and forced checkpoints; --leaks uses an inactivity leak instead of checkpoints. Use with --byzantine 0',
      '  --visitors HABIT,HABIT   simulate a permanent server and visitors who join and leave, and report how long finality stalled. Habits:',
      ...habitLines().map(line => `                ${line}`),
      '  --attack KIND   run one Byzantine behaviour (see `liars` below) in an otherwise fault-free room, with any plots or partitions that it needs;',
      '                  add --leaks for a room with an inactivity leak',
      '  --trust-own     skip verifying signatures made in this process; faster, with the same history',
      '  --json          print only one JSON object per seed, for the long-run script',
      '  --verbose       print one line per seed, plus the faults and node states of each failing seed',
      `families: ${FAMILIES.map(({ name, modes }) => `${name} (${modes.join(', ')})`).join('; ')}`,
      `mutants: ${[...MUTANTS, ...RECOVERY_MUTANTS].map(({ name }) => name).join(', ')}`,
      `liars: ${ADVERSARY_KINDS.join(', ')}`,
      'flawed rules (families; stored seed):',
      ...FLAWED_RULES.map(entry => `  ${entry.id} (${supportedFamilies(entry).join(', ')}; ${entry.storedSeed})`)
    ].join('\n')
  )
  process.exit(0)
}

if (values.help) printUsage()
const platform = {
  fastVerify: createNodeFastVerifier(),
  fastSign: nodeFastSign,
  trustOwn: values['trust-own'],
  vrf: values['real-vrf'] ? ECVRF : MODEL_VRF
}
const started = process.hrtime.bigint()
const elapsedMs = (): number => Number(process.hrtime.bigint() - started) / 1e6

interface Attempt {
  simulation: Simulation
  /** The violations that ended the run or occurred during it. Empty if every invariant held. */
  failures: readonly RunFailure[]
}

function attempt({ scenario, plan }: Run, observer: SimObserver = {}): Attempt {
  const simulation = new Simulation(scenario, platform, observer, plan)
  try {
    simulation.run()
    return { simulation, failures: [] }
  } catch (error) {
    if (!(error instanceof Violation)) throw error
    return {
      simulation,
      failures: [{ invariant: error.invariant, message: error.message, at: simulation.now - SIM_EPOCH_MS }]
    }
  }
}

function printResult({ scenario, plan }: Run, { simulation, failures }: Attempt): void {
  const { finalHeight, messages, logHash } = simulation.result()
  for (const { message } of failures) console.log(`seed ${scenario.seed}: ${message}`)
  if (!values.verbose) return
  const { deliveries, distinctMessages, signaturesVerified } = simulation.work
  console.log(
    `seed ${scenario.seed}: final ${finalHeight}, ${messages} messages (${deliveries} delivered, ${distinctMessages} distinct, ${signaturesVerified} signatures verified), log ${logHash}`
  )
  if (failures.length === 0) return
  for (const fault of plan) console.log(`  ${describeFault(fault)}`)
  for (const line of simulation.describe()) console.log(`  ${line}`)
}

// --------------------------------------------------------------------------------------- run files

/** Runs the simulation once and writes its event log to a file. */
function exportLog(run: Run, path: string): Attempt {
  mkdirSync(dirname(path), { recursive: true })
  const file = openSync(path, 'w')
  writeSync(file, `${encodeRun(run)}\n`)
  let buffered: string[] = []
  const flush = (): void => {
    if (buffered.length > 0) writeSync(file, `${buffered.join('\n')}\n`)
    buffered = []
  }
  const result = attempt(run, {
    log(line: LogLine) {
      buffered.push(JSON.stringify(line))
      if (buffered.length >= 1000) flush()
    }
  })
  flush()
  closeSync(file)
  console.log(`event log: ${path}`)
  return result
}

/**
 * Replays the run in a file.
 * @returns exit code 0 if every invariant holds and the recorded log, where comparable, matches
 */
function replay(path: string): number {
  const read = <T>(work: () => T): T => {
    try {
      return work()
    } catch (error) {
      return exitWithError(`${path}: ${error instanceof Error ? error.message : String(error)}`)
    }
  }
  const log = read(() => new LogComparison(readLines(path)))
  const result = attempt(log.run, { log: line => read(() => log.compare(line)) })
  printResult(log.run, result)
  const { lines, isAccepted } = read(() => log.finish())
  for (const line of lines) console.log(line)
  const [failed] = result.failures
  console.log(failed === undefined ? `${path}: every invariant holds` : `${path}: ${failed.message}`)
  return failed === undefined && isAccepted ? 0 : 1
}

function shrinkTo(run: Run, path: string): void {
  const until = elapsedMs() + SHRINK_SECONDS * 1000
  const shrunk = shrink(
    run,
    candidate => attempt(candidate).failures[0] ?? null,
    () => elapsedMs() < until
  )
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, `${encodeRun(withoutFaultRates(shrunk))}\n`)
  const { scenario, plan, failed, runs } = shrunk
  console.log(
    `  after ${runs} runs: ${scenario.nodes} nodes, ${(scenario.virtualMs / 1000).toFixed(1)} s, ${plan.length} events, ${failed.message}`
  )
  for (const fault of plan) console.log(`    ${describeFault(fault)}`)
  console.log(`  replay: npm run sim -- --replay ${path} --verbose`)
}

/**
 * Runs a flawed rule and its sound counterpart on the same seed.
 * @returns exit code 0 if only the flawed rule fails
 */
function compareRules(id: string): number {
  const entry =
    FLAWED_RULES.find(each => each.id === id) ??
    exitWithError(`Unknown flawed rule "${id}". Choose one of: ${FLAWED_RULES.map(each => each.id).join(', ')}.`)
  const stages = supportedFamilies(entry)
  if (values.family !== undefined && !stages.includes(values.family))
    exitWithError(
      `The rule "${id}" does not apply to the family ${values.family}. Choose one of: ${stages.join(', ')}.`
    )
  // A rule that belongs to one family is tested on a minimal family that contains only that rule.
  const stored = values.family === undefined ? undefined : entry.shipped[values.family]
  const stage = { ...platform, ...(stored === undefined ? {} : { family: values.family }) }
  const seed = values['seed-start'] === undefined ? (stored ?? entry.storedSeed) : integerOption('seed-start', 0)
  const written = entry.run(false, seed, stage)
  const sound = entry.run(true, seed, stage)
  console.log(`flawed:     ${entry.flawedRule}`)
  console.log(`sound:      ${entry.soundRule}`)
  console.log(`seed ${seed} on ${stored === undefined ? 'the lab’s minimal family' : values.family}`)
  for (const metric of compareOutcomes(entry, written, sound)) {
    console.log(`  ${metric.label}`)
    console.log(
      `    expected ${metric.expected === '' ? '—' : metric.expected}, measured ${metric.written}, with the sound rule ${metric.sound}`
    )
  }
  console.log(
    `the flawed rule ${written.failed ? 'fails' : 'passes'}, and the sound rule ${sound.failed ? 'fails' : 'passes'}`
  )
  if (written.violation !== null) console.log(`first violation: ${written.violation}`)
  return written.failed && !sound.failed ? 0 : 1
}

function runModelChecker(deviations: number): number {
  const report = explore(
    twoHeights(
      Number.isInteger(deviations) && deviations >= 0
        ? deviations
        : exitWithError(`--explore must be a whole number, got "${values.explore}".`)
    )
  )
  for (const line of formatExploreReport(report, elapsedMs() / 1000)) console.log(line)
  return report.violation === null ? 0 : 1
}

/**
 * Runs the `--society` workload.
 * @returns exit code 0 if the chain stayed healthy
 */
function runSocietyCommand(): number {
  const seed = values['seed-start'] === undefined ? 1 : integerOption('seed-start', 0)
  const options = { seed, agents: integerOption('agents', 2), heights: integerOption('heights', 1) }
  let reportedHeight = 0
  const report = runSociety(options, platform, height => {
    if (values.json || height < reportedHeight + PROGRESS_INTERVAL_HEIGHTS) return
    reportedHeight = height - (height % PROGRESS_INTERVAL_HEIGHTS)
    console.log(`  ${height} heights, ${Math.round(elapsedMs() / 1000)} s`)
  })
  const problems = findSocietyProblems(report, options.heights)
  console.log(
    values.json ? JSON.stringify({ ...options, ...report }) : formatSocietyReport(report, elapsedMs() / 1000).join('\n')
  )
  for (const fault of problems) console.log(fault)
  return problems.length === 0 ? 0 : 1
}

if (values.society) process.exit(runSocietyCommand())
if (values.replay !== undefined) process.exit(replay(values.replay))
if (values['as-written'] !== undefined) process.exit(compareRules(values['as-written']))
if (values.explore !== undefined) process.exit(runModelChecker(Number(values.explore)))
if (values.lab !== undefined) {
  // Use the real VRF, as the web page does, so that the history is the same.
  const lines = await describeLinkedRun(values.lab, { ...platform, vrf: ECVRF }, openSandbox)
  if (typeof lines === 'string') exitWithError(lines)
  for (const line of lines) console.log(line)
  process.exit(0)
}

// -------------------------------------------------------------------------------------------- runs

function parseBehaviour(name: string): AdversaryKind {
  return (
    ADVERSARY_KINDS.find(known => known === name) ??
    exitWithError(`Unknown Byzantine behaviour "${name}". Choose one of: ${ADVERSARY_KINDS.join(', ')}.`)
  )
}

const attackBehaviour = values.attack === undefined ? null : parseBehaviour(values.attack)
/** All families run sequentially in one process, because the first seed in a process is slow. */
const families = (values.family ?? (attackBehaviour === null ? 'midnight' : defaultFamilyFor(attackBehaviour)))
  .split(',')
  .map(name => {
    const family =
      familyModule(name) ??
      exitWithError(`Unknown family "${name}". Choose one of: ${FAMILIES.map(each => each.name).join(', ')}.`)
    const mode = values.mode === undefined ? 0 : family.modes.indexOf(values.mode)
    if (mode < 0)
      exitWithError(
        `The family ${family.name} has no mode "${values.mode}". Choose one of: ${family.modes.join(', ')}.`
      )
    return { name: family.name, mode }
  })
const nodes = values.nodes === undefined ? 4 : integerOption('nodes', 1)
/**
 * The patterns in which visitors join and leave, or null if all nodes are present from the start.
 */
const habits =
  values.visitors === undefined
    ? null
    : values.visitors
        .split(',')
        .map(
          name =>
            HABIT_NAMES.find(known => known === name) ??
            exitWithError(`Unknown visitor habit "${name}". Choose one of: ${HABIT_NAMES.join(', ')}.`)
        )
const byzantine = values.byzantine === undefined ? (habits === null ? 1 : 0) : integerOption('byzantine', 0)
if (habits === null && byzantine >= nodes) exitWithError('--byzantine must be smaller than --nodes.')
const seeds = integerOption('seeds', 1)
const first = integerOption('seed-start', 0)
const minutes = integerOption('minutes', 2)
const interval = values.interval === undefined ? null : integerOption('interval', 1)
const rules = values.rules === undefined ? RULES_VERSION : Number(values.rules)
if (!Number.isInteger(rules) || rules < STATE_VERSION || rules > RULES_VERSION)
  exitWithError(`--rules must be a whole number from ${STATE_VERSION} to ${RULES_VERSION}, got "${values.rules}".`)
const mutant =
  values.mutant === undefined
    ? null
    : ([...MUTANTS, ...RECOVERY_MUTANTS].find(({ name }) => name === values.mutant) ??
      exitWithError(`Unknown mutant "${values.mutant}". Use --help to list the mutants.`))
const behaviours = values.liars === undefined ? STANDARD.liars : values.liars.split(',').map(parseBehaviour)
/**
 * These runs report availability statistics. They continue after an overlong pause, to show whether
 * the room recovers.
 */
const reportsRoomStats = habits !== null || attackBehaviour !== null
if (
  reportsRoomStats &&
  (mutant !== null ||
    interval !== null ||
    values.breaks ||
    values.plots ||
    values['by-space'] ||
    (habits !== null && (values.leaks || attackBehaviour !== null)))
)
  exitWithError(
    '--visitors can only be combined with --family, --mode, --byzantine, --liars, --minutes and the seed options. --attack accepts the same options except --liars, plus --nodes and --leaks.'
  )
const needsFixedMix =
  rules !== RULES_VERSION ||
  values.plots ||
  values['by-space'] ||
  values.breaks ||
  values.leaks ||
  (mutant !== null && MUTANTS.includes(mutant))
const mix = values.mix ?? (needsFixedMix ? 'fixed' : 'room')
if (mix !== 'room' && mix !== 'fixed') exitWithError(`--mix must be room or fixed, got "${mix}".`)
if (mix === 'room' && needsFixedMix)
  exitWithError(
    '--mix fixed is required for older --rules, --plots, --by-space, --breaks, --leaks and all mutants except recovery mutants.'
  )
const maxMs = values['max-seconds'] === undefined ? Infinity : Number(values['max-seconds']) * 1000
if (values.export !== undefined && seeds * families.length > 1)
  exitWithError('--export writes the log of a single run. Use --seeds 1 and one family.')

let violations = 0
let stalls = 0
let heights = 0
let messages = 0
let ran = 0
let virtualMsRun = 0
let outOfBound = 0
const rooms: RoomReport[] = []

function createRun(family: string, mode: number, seed: number): Run {
  const virtualMs = minutes * 60_000
  if (attackBehaviour !== null)
    return attackRun({
      behaviour: attackBehaviour,
      seed,
      family,
      mode,
      nodes,
      byzantine,
      virtualMs,
      rules,
      leaks: values.leaks
    })
  if (habits !== null)
    return createVisitorRun({ seed, family, mode, byzantine, liars: behaviours, virtualMs, rules, habits })
  if (mix === 'room') {
    const size = {
      nodes: values.nodes === undefined ? null : nodes,
      byzantine: (values.byzantine ?? values.liars) === undefined ? null : byzantine
    }
    return roomMixRun({
      seed,
      family,
      mode,
      ...size,
      liars: behaviours,
      virtualMs,
      mutant,
      blockIntervalMs: (interval ?? 2) * 1000
    })
  }
  const scenario: Scenario = {
    ...STANDARD,
    family,
    mode,
    seed,
    nodes,
    byzantine,
    liars: behaviours,
    plots: values.plots || values['by-space'],
    ...(values['by-space'] ? { membership: MEMBERSHIP_SPACE } : {}),
    rules,
    mutant,
    ...mutant?.scenario,
    ...(values.leaks ? LEAKS : values.breaks ? BREAKS : {}),
    ...(interval === null ? {} : { blockIntervalMs: interval * 1000 }),
    virtualMs,
    healAtMs: minutes * 42_000
  }
  return { scenario, plan: planFaults(scenario) }
}

function attemptRoom(run: Run): Attempt {
  const { simulation, report } = runRoom(run, platform)
  rooms.push(report)
  if (!values.json) console.log(formatRoomReport(report))
  return { simulation, failures: report.failures }
}

for (const { name: family, mode, seed } of families.flatMap(each =>
  Array.from({ length: seeds }, (_, i) => ({ ...each, seed: first + i }))
)) {
  if (elapsedMs() >= maxMs) break
  ran++
  const run = createRun(family, mode, seed)
  const result =
    values.export !== undefined ? exportLog(run, values.export) : reportsRoomStats ? attemptRoom(run) : attempt(run)
  const { finalHeight, messages: sent, logHash } = result.simulation.result()
  const virtualMs = rooms.at(-1)?.virtualMs ?? result.simulation.now - SIM_EPOCH_MS
  const { isOutOfBound, checkpoints } = result.simulation
  virtualMsRun += virtualMs
  if (isOutOfBound) outOfBound++
  if (values.json) {
    console.log(
      JSON.stringify({
        seed,
        finalHeight,
        messages: sent,
        logHash,
        virtualMs,
        isOutOfBound,
        checkpoints,
        failed: result.failures[0] ?? null,
        ...rooms.at(-1)
      })
    )
    continue
  }
  printResult(run, result)
  heights += rooms.at(-1)?.finalHeight ?? finalHeight
  messages += sent
  if (result.failures.length === 0) continue
  if (result.failures.every(({ invariant }) => invariant.startsWith('L'))) stalls++
  else violations++
  const replayFlags = [
    ...(['mix', 'visitors', 'nodes', 'byzantine'] as const).flatMap(name =>
      values[name] === undefined ? [] : [`--${name} ${values[name]}`]
    ),
    `--minutes ${minutes} --seeds 1 --seed-start ${seed}`,
    ...(values.mode === undefined ? [] : [`--mode ${values.mode}`]),
    ...(attackBehaviour === null ? [] : [`--attack ${attackBehaviour}`]),
    ...(values.liars === undefined ? [] : [`--liars ${values.liars}`]),
    ...(values.plots ? ['--plots'] : []),
    ...(values['by-space'] ? ['--by-space'] : []),
    ...(values.rules === undefined ? [] : ['--rules', values.rules]),
    ...(values.leaks ? ['--leaks'] : values.breaks ? ['--breaks'] : []),
    ...(interval === null ? [] : [`--interval ${interval}`]),
    ...(mutant === null ? [] : [`--mutant ${mutant.name}`])
  ].join(' ')
  console.log(`  replay: npm run sim -- --family ${family} ${replayFlags} --verbose`)
  if (values.shrink)
    shrinkTo(
      run,
      `${RUNS_FOLDER}/${family}-n${run.scenario.nodes}-f${run.scenario.byzantine}${mutant === null ? '' : `-${mutant.name}`}-${seed}.json`
    )
}

if (values.json) process.exit(0)
if (reportsRoomStats) for (const line of formatRoomSummary(rooms)) console.log(line)
const seconds = elapsedMs() / 1000
const virtualHours = virtualMsRun / 3_600_000
const isChosenBySeed = (name: 'nodes' | 'byzantine'): boolean =>
  mix === 'room' && !reportsRoomStats && values[name] === undefined
if (outOfBound > 0)
  console.log(`${outOfBound} runs ended early because Byzantine nodes reached a third of a validator set`)
console.log(`${heights} heights final, ${messages} messages, ${((virtualHours * 3600) / seconds) | 0}x real time`)
console.log(
  `${families.map(({ name }) => name).join(', ')}${values.mode === undefined ? '' : ` ${values.mode}`} ${habits === null ? `n=${isChosenBySeed('nodes') ? '4-7' : nodes}` : habits.join(',')} f=${isChosenBySeed('byzantine') && values.liars === undefined ? '0-1' : byzantine}${mutant === null ? '' : ` mutant ${mutant.name}`}: ${ran} seeds, ${virtualHours.toFixed(1)} virtual hours, ${seconds.toFixed(1)} s wall, ${violations} violations, ${stalls} stalls`
)
process.exitCode = violations + stalls > 0 ? 1 : 0
