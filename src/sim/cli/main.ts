/**
 * The simulator's command line, for example `npm run sim -- --family midnight --nodes 4 --byzantine
 * 1 --seeds 200 --seed-start 1`. It runs a range of seeds and reports how many violated an
 * invariant. Each failing run prints a command that replays it, and `--shrink` also minimises it.
 * See docs/internals/simulator.md, and docs/reference/formats.md for its files.
 */
import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { parseArgs } from 'node:util'
import { ECVRF } from '#core/crypto/vrfScheme'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { readLines } from '#platform/server/fileLines'
import { expandHome } from '#platform/server/homePath'
import { openSandbox } from '#platform/sandbox/quickjs'
import { compareOutcomes, supportedFamilies } from '../flawedRules/report.ts'
import type { LogLine } from '../engine/eventLog.ts'
import { explore, formatExploreReport } from '../modelChecker/explore.ts'
import { twoHeights } from '../modelChecker/exploreCases.ts'
import { describeFault } from '../faults/faultPlan.ts'
import { hasBacking } from '../engine/scenario.ts'
import { runRoom } from '../engine/runRoom.ts'
import type { RoomReport } from '../engine/runRoom.ts'
import { describeLinkedRun } from '../lab/linkRun.ts'
import { LogComparison } from '../engine/logComparison.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { argumentErrorMessage } from '#platform/server/argumentErrors'
import { findConsumedFlag } from '#platform/server/consumedFlags'
import { planCampaign } from './campaign.ts'
import { FLAGS, UsageError, helpText, readOptions } from './flags.ts'
import type { FlawedRule } from '../flawedRules/flawedRule.ts'
import { checkLending, describeLending } from './lendingCheck.ts'
import { formatRoomReport, formatRoomSummary } from './roomReport.ts'
import { encodeRun } from '../engine/runFile.ts'
import type { Run } from '../engine/runFile.ts'
import { withoutFaultRates, shrink } from './shrink.ts'
import type { RunFailure } from './shrink.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'
import { formatSocietyReport, runSociety, findSocietyProblems } from '../workloads/societyRun.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimObserver } from '../engine/simulation.ts'
import { Violation } from '../checkers/violation.ts'
import { printError, printLine, surviveClosedPipe } from '#platform/server/output'

/**
 * Time limit for shrinking one run, since every attempt is a complete simulation. At the limit, the
 * smallest failing run so far is used.
 */
const SHRINK_SECONDS = 300
/** The folder in which shrunk runs are saved. */
const RUNS_FOLDER = '.cache/sim'
/**
 * How often a `--society` run (a room of agents with mixed personalities) prints its progress. Such
 * a run can take a long time.
 */
const PROGRESS_INTERVAL_HEIGHTS = 200
const HELP_COMMAND = process.env.npm_lifecycle_event === 'sim' ? 'npm run sim -- --help' : 'quorumble sim --help'

function exitWithError(errorMessage: string): never {
  printError(errorMessage)
  process.exit(2)
}

/** Runs `work`, and turns a mistake on the command line into a message and exit code 2. */
function checkUsage<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    const isParseError = error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS')
    if (isParseError) exitWithError(argumentErrorMessage(error, Object.keys(FLAGS), HELP_COMMAND))
    if (error instanceof UsageError) exitWithError(error.message)
    throw error
  }
}

surviveClosedPipe()
const consumed = findConsumedFlag(Object.keys(FLAGS), process.argv.slice(2), process.env)
if (consumed?.isCertain) exitWithError(consumed.message)
const options = checkUsage(() => readOptions(parseArgs({ options: FLAGS }).values))
if (options.help) {
  console.log(helpText())
  process.exit(0)
}
const platform = {
  fastVerify: createNodeFastVerifier(),
  fastSign: nodeFastSign,
  trustOwn: options['trust-own'],
  vrf: options['real-vrf'] ? ECVRF : MODEL_VRF
}
const started = performance.now()
const elapsedMs = (): number => performance.now() - started

interface Attempt {
  simulation: Simulation
  /** The violations that ended the run or occurred during it. Empty if every invariant held. */
  failures: readonly RunFailure[]
}

function attempt({ scenario, plan }: Run, observer: SimObserver = {}): Attempt {
  const simulation = new Simulation(scenario, platform, observer, plan)
  try {
    new LightArrivals(simulation).runUntil(SIM_EPOCH_MS + scenario.virtualMs)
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
  for (const { message } of failures) printLine(`seed ${scenario.seed}: ${message}`)
  if (!options.verbose) return
  const { deliveries, distinctMessages, signaturesVerified } = simulation.work
  printLine(
    `seed ${scenario.seed}: final ${finalHeight}, ${messages} messages (${deliveries} delivered, ${distinctMessages} distinct, ${signaturesVerified} signatures verified), log ${logHash}`
  )
  if (scenario.hall) {
    const { checkers, checkpoints, isOutOfBound, room } = simulation
    printLine(
      `  ${scenario.nodes} members, ${scenario.byzantine} Byzantine, ${scenario.committeeSize} seats: ${checkers.committee.seatChanges} seats taken, ${checkpoints} recoveries, longest avoidable pause ${(room.stats.longestMs / 1000).toFixed(1)} s${isOutOfBound ? `, ended early at ${Math.round((simulation.now - SIM_EPOCH_MS) / 1000)} s` : ''}`
    )
  }
  if (failures.length === 0) return
  for (const fault of plan) printLine(`  ${describeFault(fault)}`)
  for (const line of simulation.describe()) printLine(`  ${line}`)
}

// --------------------------------------------------------------------------------------- run files

/** Runs `work`, and turns any failure into a message that names the file, and exit code 2. */
function withFile<T>(path: string, access: 'read' | 'written', work: () => T): T {
  try {
    return work()
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'ENOSPC' || code === 'EDQUOT')
      return exitWithError(`${path} is incomplete, because the disk is full. Free some space, and run this again.`)
    return exitWithError(
      code === undefined
        ? `${path}: ${message}`
        : `${path} cannot be ${access} (${code}). Check the path and its permissions.`
    )
  }
}

/** The first line of a run file. */
const headerOf = (run: Run): string => `${encodeRun(run)}\n`

/** Runs the simulation once and writes its event log to a file. */
function exportLog(run: Run, path: string): Attempt {
  const file = withFile(path, 'written', () => {
    mkdirSync(dirname(path), { recursive: true })
    return openSync(path, 'w')
  })
  const write = (text: string): void => withFile(path, 'written', () => writeFileSync(file, text))
  write(headerOf(run))
  let buffered: string[] = []
  const flush = (): void => {
    if (buffered.length > 0) write(`${buffered.join('\n')}\n`)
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
  printLine(`event log: ${path}`)
  return result
}

/**
 * Replays the run in a file.
 * @returns exit code 0 if every invariant holds and the recorded log, where comparable, matches
 */
function replay(path: string): number {
  const read = <T>(work: () => T): T => withFile(path, 'read', work)
  const log = read(() => new LogComparison(readLines(path)))
  const result = read(() => attempt(log.run, { log: line => read(() => log.compare(line)) }))
  printResult(log.run, result)
  const { lines, isAccepted } = read(() => log.finish())
  for (const line of lines) printLine(line)
  const [failed] = result.failures
  printLine(failed === undefined ? `${path}: every invariant holds` : `${path}: ${failed.message}`)
  return failed === undefined && isAccepted ? 0 : 1
}

function shrinkTo(run: Run, path: string): void {
  const until = elapsedMs() + SHRINK_SECONDS * 1000
  const shrunk = shrink(
    run,
    candidate => attempt(candidate).failures[0] ?? null,
    () => elapsedMs() < until
  )
  withFile(path, 'written', () => {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, headerOf(withoutFaultRates(shrunk)))
  })
  const { scenario, plan, failed, runs } = shrunk
  printLine(
    `  after ${runs} runs: ${scenario.nodes} nodes, ${(scenario.virtualMs / 1000).toFixed(1)} s, ${plan.length} events, ${failed.message}`
  )
  for (const fault of plan) printLine(`    ${describeFault(fault)}`)
  printLine(`  replay: npm run sim -- --replay ${path} --verbose`)
}

/**
 * Runs a flawed rule and its sound counterpart on the same seed.
 * @returns exit code 0 if only the flawed rule fails
 */
function compareRules(entry: FlawedRule): number {
  const family = options.family?.map(({ name }) => name).join(',')
  const families = supportedFamilies(entry)
  if (family !== undefined && !families.includes(family))
    exitWithError(
      `The rule "${entry.id}" does not apply to the family ${family}. Choose one of: ${families.join(', ')}.`
    )
  // A flawed rule that is specific to one consensus family is tested on a minimal family that
  // contains only that rule.
  const stored = family === undefined ? undefined : entry.shipped[family]
  const stage = { ...platform, ...(stored === undefined ? {} : { family }) }
  const seed = options['seed-start'] ?? stored ?? entry.storedSeed
  const written = entry.run(false, seed, stage)
  const sound = entry.run(true, seed, stage)
  printLine(`flawed:     ${entry.flawedRule}`)
  printLine(`sound:      ${entry.soundRule}`)
  printLine(`seed ${seed} on ${stored === undefined ? 'the lab’s minimal family' : family}`)
  for (const metric of compareOutcomes(entry, written, sound)) {
    printLine(`  ${metric.label}`)
    printLine(
      `    expected ${metric.expected === '' ? '—' : metric.expected}, measured ${metric.written}, with the sound rule ${metric.sound}`
    )
  }
  printLine(
    `the flawed rule ${written.failed ? 'fails' : 'passes'}, and the sound rule ${sound.failed ? 'fails' : 'passes'}`
  )
  if (written.violation !== null) printLine(`first violation: ${written.violation}`)
  return written.failed && !sound.failed ? 0 : 1
}

function runModelChecker(deviations: number): number {
  const report = explore(twoHeights(deviations))
  for (const line of formatExploreReport(report, elapsedMs() / 1000)) printLine(line)
  return report.violation === null ? 0 : 1
}

/**
 * Runs the `--society` workload, a room of agents with mixed personalities.
 * @returns exit code 0 if the chain stayed healthy
 */
function runSocietyCommand(): number {
  const society = { seed: options['seed-start'] ?? 1, agents: options.agents, heights: options.heights }
  let reportedHeight = 0
  const report = runSociety(society, platform, height => {
    if (options.json || height < reportedHeight + PROGRESS_INTERVAL_HEIGHTS) return
    reportedHeight = height - (height % PROGRESS_INTERVAL_HEIGHTS)
    printLine(`  ${height} heights, ${Math.round(elapsedMs() / 1000)} s`)
  })
  const problems = findSocietyProblems(report, options.heights)
  console.log(
    options.json
      ? JSON.stringify({ ...society, ...report })
      : formatSocietyReport(report, elapsedMs() / 1000).join('\n')
  )
  for (const fault of problems) printLine(fault)
  return problems.length === 0 ? 0 : 1
}

if (options.society) process.exit(runSocietyCommand())
if (options.replay !== undefined) process.exit(replay(expandHome(options.replay)))
if (options.flawed !== undefined) process.exit(compareRules(options.flawed))
if (options.explore !== undefined) process.exit(runModelChecker(options.explore))
if (options.lab !== undefined) {
  // Use the real VRF, as the web page does, so that the history is the same.
  const lines = await describeLinkedRun(options.lab, { ...platform, vrf: ECVRF }, openSandbox)
  if (typeof lines === 'string') exitWithError(lines)
  for (const line of lines) printLine(line)
  process.exit(0)
}

// -------------------------------------------------------------------------------------------- runs

const campaign = checkUsage(() => planCampaign(options))
const { reportsRoomStats } = campaign
const maxMs = (options['max-seconds'] ?? Infinity) * 1000

let violations = 0
let stalls = 0
let heights = 0
let messages = 0
let ran = 0
let virtualMsRun = 0
let outOfBound = 0
const lending = { blocks: 0, lentBlocks: 0 }
const rooms: RoomReport[] = []

function attemptRoom(run: Run): Attempt {
  const { simulation, report } = runRoom(run, platform)
  rooms.push(report)
  if (!options.json) console.log(formatRoomReport(report))
  return { simulation, failures: report.failures }
}

for (const job of campaign.jobs) {
  const { family, seed } = job
  if (elapsedMs() >= maxMs) break
  ran++
  const run = campaign.createRun(job)
  const result =
    options.export !== undefined
      ? exportLog(run, expandHome(options.export))
      : reportsRoomStats
        ? attemptRoom(run)
        : attempt(run)
  const { finalHeight, messages: sent, logHash } = result.simulation.result()
  const virtualMs = rooms.at(-1)?.virtualMs ?? result.simulation.now - SIM_EPOCH_MS
  const { isOutOfBound, checkpoints } = result.simulation
  virtualMsRun += virtualMs
  if (isOutOfBound) outOfBound++
  const { lentBlocks } = result.simulation.checkers.backing
  const isBacked = hasBacking(run.scenario)
  if (isBacked) lending.blocks += finalHeight
  lending.lentBlocks += lentBlocks
  if (options.json) {
    console.log(
      JSON.stringify({
        seed,
        finalHeight,
        messages: sent,
        logHash,
        virtualMs,
        isOutOfBound,
        checkpoints,
        ...(isBacked && { lentBlocks }),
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
  printLine(`  replay: ${campaign.replayCommand(job)}`)
  const { mutant } = run.scenario
  if (options.shrink)
    shrinkTo(
      run,
      `${RUNS_FOLDER}/${family}-n${run.scenario.nodes}-f${run.scenario.byzantine}${mutant === null ? '' : `-${mutant.name}`}-${seed}.json`
    )
}

if (options.json) process.exit(0)
if (reportsRoomStats) for (const line of formatRoomSummary(rooms)) printLine(line)
const seconds = elapsedMs() / 1000
const virtualHours = virtualMsRun / 3_600_000
if (outOfBound > 0)
  printLine(
    `${outOfBound} runs ended early because Byzantine nodes reached a third of a validator set${options.mix === 'hall' ? ', or too many validators left permanently' : ''}`
  )
const lendingError = checkLending(lending)
if (lending.blocks > 0) printLine(lendingError ?? describeLending(lending))
printLine(`${heights} heights final, ${messages} messages, ${((virtualHours * 3600) / seconds) | 0}x real time`)
printLine(
  `${campaign.label}: ${ran} seeds, ${virtualHours.toFixed(1)} virtual hours, ${seconds.toFixed(1)} s wall, ${violations} violations, ${stalls} stalls`
)
process.exitCode = violations + stalls > 0 || lendingError !== null ? 1 : 0
