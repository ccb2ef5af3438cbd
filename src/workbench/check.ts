/** Searches for a run that breaks a protocol, and shrinks the first that it finds. */
import { DEFAULT_RUNS, MODEL_ATTACKS, type ProtocolSettings, type Scenario } from '#shared/workbench/workbench'
import type { CheckOptions, CheckProgress, CheckResult, TraceResult } from '#shared/workbench/workbench'
import { failedCheck, fitsProtocol } from '#shared/workbench/workbenchScenario'
import { replayEarlier } from './earlierCounterexamples.ts'
import { loopholesOf } from './loopholes.ts'
import { invalid, type LoadError } from './module.ts'
import { loadProtocol, Protocol, type Interpreter } from './protocol.ts'
import { runScenario, type RunResult } from './run.ts'
import { Search } from './search.ts'
import { failureOf, Shrinker } from './shrink.ts'
import { describeRun, recordRun } from './trace.ts'
import { countOf, describeError } from './words.ts'

/** This many steps take about as long to read as one fault. */
const STEPS_PER_FAULT = 60
/** The size, in faults, of a counterexample that a person follows easily. */
const READABLE_SIZE = 7
/** What the search for a simpler counterexample may spend, which takes some seconds in the sandbox. */
const FURTHER_SEARCH = { runs: 500, work: 150_000, shrinks: 3 }

/** The share of the step limit that the first runs may spend, however few they are. */
const FIRST_SHARE = 0.1

export function traceRun(interpreter: Interpreter, source: string, scenario: Scenario, checks?: string): TraceResult {
  const protocol = loadProtocol(interpreter, source, checks)
  if (!(protocol instanceof Protocol)) return { trace: null, error: { ...protocol, step: null } }
  if (fitsProtocol(scenario, protocol.settings)) return { trace: recordRun(protocol, scenario), error: null }
  const message = 'This run was made for another number of nodes or another model. Attack the protocol again.'
  return { trace: null, error: { ...invalid(message), step: null } }
}

/** @param onProgress called after every run */
export function check(
  interpreter: Interpreter,
  source: string,
  options: CheckOptions = {},
  onProgress: (progress: CheckProgress) => void = () => {}
): CheckResult {
  const { runs = DEFAULT_RUNS, seed = 1, replay } = options
  const refuse = (loadError: LoadError): CheckResult => {
    const error = { ...loadError, step: null }
    return { ...failedCheck(error, options), summary: describeError(error) }
  }
  const protocol = loadProtocol(interpreter, source, options.checks)
  if (!(protocol instanceof Protocol)) return refuse(protocol)
  const { settings } = protocol
  const mismatch = mismatchOf(settings, options.require ?? {})
  if (mismatch !== null) return { ...refuse(mismatch), settings }

  const attacks = [...(options.attacks ?? MODEL_ATTACKS[settings.model])]
  if (settings.goal === 'store' && (attacks.includes('twins') || attacks.includes('alter')))
    return { ...refuse(invalid('A store has no Byzantine nodes. Leave out the attacks twins and alter.')), settings }
  const search = new Search(protocol, attacks, seed)
  const common = { seed, settings, attacks }
  const report = (
    failing: RunResult,
    count: number,
    replayed: CheckResult['replayed'],
    isShrunk = false
  ): CheckResult => {
    if (failing.error?.code === 'timeout')
      return { ...failedCheck({ ...failing.error, step: null }, options), ...common, runs: count, replayed }
    protocol.limit = null
    // The other errors take too long to repeat, or leave the interpreter unusable.
    const canShrink = !isShrunk && (failing.error === null || failing.error.code === 'exception')
    const onAttempt = (faults: number): void => onProgress({ phase: 'shrink', runs: count, faults })
    const run = canShrink
      ? simplify(new Shrinker(protocol, attacks, onAttempt), failing, replayed === 'failed' ? null : search)
      : failing
    return { ...common, ...describeFailure(protocol, run), runs: count, replayed }
  }

  protocol.limit = limitOf(options.stepLimit, 0, runs)
  const isReplayed = replay !== undefined && fitsProtocol(replay, settings, attacks)
  if (isReplayed) {
    const run = runScenario(protocol, replay)
    if (failureOf(run) !== null) return report(run, 1, 'failed')
  }
  const replayed = isReplayed ? 'passed' : null
  const workBefore = protocol.work
  protocol.limit = limitOf(options.stepLimit, runs, runs)
  const onReplay = (): void => onProgress({ phase: 'search', runs: 0, of: runs })
  const earlier = replayEarlier(protocol, options.counterexamples ?? [], attacks, onReplay)
  if (earlier !== null) return report(earlier, 1, replayed, true)
  // Earlier mistakes must not leave a corrected protocol fewer steps for its search.
  const replayWork = protocol.work - workBefore
  for (let count = 1; count <= runs; count++) {
    protocol.limit = limitOf(options.stepLimit, count, runs, replayWork)
    const { exhaustions } = protocol
    let failing = search.next()
    // The interpreter may not have collected the garbage of earlier runs, which is not the protocol's fault.
    if (failing?.error && protocol.exhaustions > exhaustions) failing = runScenario(protocol, failing.scenario)
    if (failing !== null && failureOf(failing) !== null) return report(failing, count, replayed)
    onProgress({ phase: 'search', runs: count, of: runs })
  }
  protocol.limit = null
  const suspicions = loopholesOf(protocol, attacks, seed)
  if ('code' in suspicions) return { ...refuse(suspicions), ...common, runs, replayed }
  const summary = `No violation in ${countOf(runs, 'run')}.`
  return {
    ...common,
    violation: null,
    error: null,
    summary,
    runs,
    faults: [],
    scenario: null,
    replayed,
    ...(suspicions.length > 0 && { suspicions })
  }
}

/** A protocol that spends its steps at over twice the allowed pace is stopped early. */
function limitOf(stepLimit: number | undefined, count: number, runs: number, extraWork = 0): Protocol['limit'] {
  if (stepLimit === undefined) return null
  const message = `The protocol is too expensive for ${countOf(runs, 'run')} within ${countOf(stepLimit, 'step')}. Send fewer or shorter messages, use longer timers, or raise the step limit.`
  const share = Math.min(1, Math.max(FIRST_SHARE, (2 * count) / runs))
  return { work: extraWork + share * stepLimit, exhausted: { code: 'timeout', message, line: null } }
}

/** Shrinks a failure. If it stays tangled, a short further search often finds a simpler one of its kind. */
function simplify(shrinker: Shrinker, failing: RunResult, search: Search | null): RunResult {
  const { protocol } = shrinker
  const faultsOf = (run: RunResult): number => run.scenario.faults.length
  // A run that stalls is long because of the wait, which nobody needs to read.
  const stepsOf = (run: RunResult): number => (run.violation?.kind === 'termination' ? 0 : run.steps.length)
  const sizeOf = (run: RunResult): number => faultsOf(run) + stepsOf(run) / STEPS_PER_FAULT
  let best = shrinker.shrink(failing, search === null)
  if (search === null) return best
  let { shrinks } = FURTHER_SEARCH
  const lastWork = protocol.work + FURTHER_SEARCH.work
  for (let runs = 0; runs < FURTHER_SEARCH.runs && shrinks > 0 && sizeOf(best) > READABLE_SIZE; runs++) {
    if (shrinker.isExhausted || protocol.work > lastWork) break
    const other = search.next()
    if (other?.error?.code === 'out-of-memory') break
    shrinker.reportProgress()
    if (other === null || failureOf(other) !== failureOf(best) || stepsOf(other) / STEPS_PER_FAULT > sizeOf(best) / 2)
      continue
    shrinks--
    const shrunk = shrinker.shrink(other)
    if (sizeOf(shrunk) < sizeOf(best)) best = shrunk
  }
  return best
}

function describeFailure(
  protocol: Protocol,
  run: RunResult
): Pick<CheckResult, 'violation' | 'error' | 'summary' | 'faults' | 'scenario'> {
  const { violation, error, scenario, steps } = run
  const { instances, faultDescriptions } = describeRun(protocol, run)
  return {
    violation: violation?.kind ?? null,
    error,
    summary: (violation?.summary ?? describeError(error!, { steps, instances })) + protocol.source.invisible,
    faults: scenario.faults.map((fault, index) => ({ ...fault, description: faultDescriptions[index]! })),
    scenario
  }
}

function mismatchOf(settings: ProtocolSettings, required: Partial<ProtocolSettings>): LoadError | null {
  const name = (['model', 'nodes', 'goal'] as const).find(key => (required[key] ?? settings[key]) !== settings[key])
  if (name === undefined) return null
  const shown = (value: unknown): string => (typeof value === 'string' ? `'${value}'` : String(value))
  return invalid(`This task needs ${name} = ${shown(required[name])}, but the file has ${shown(settings[name])}.`)
}
