/** Searches for a run that breaks a protocol, and shrinks the first that it finds. */
import { DEFAULT_RUNS, MODEL_ATTACKS } from '../bridge/workbench'
import type {
  CheckOptions,
  CheckProgress,
  CheckResult,
  ProtocolSettings,
  Scenario,
  TraceResult
} from '../bridge/workbench'
import { failedCheck, fitsProtocol } from '../bridge/workbenchScenario'
import { faultsAllowed, invalid, loadProtocol, Protocol, type Interpreter, type LoadError } from './protocol'
import { runScenario, type RunResult } from './run'
import { Search } from './search'
import { failureOf, shrink } from './shrink'
import { describeRun, recordRun } from './trace'
import { countOf, describeError } from './words'

export function traceRun(interpreter: Interpreter, source: string, scenario: Scenario): TraceResult {
  const protocol = loadProtocol(interpreter, source)
  if (!(protocol instanceof Protocol)) return { trace: null, error: { ...protocol, step: null } }
  if (fitsProtocol(scenario, protocol.settings.nodes, faultsAllowed(protocol.settings)))
    return { trace: recordRun(protocol, scenario), error: null }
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
  const protocol = loadProtocol(interpreter, source)
  if (!(protocol instanceof Protocol)) return refuse(protocol)
  const { settings } = protocol
  const mismatch = mismatchOf(settings, options.require ?? {})
  if (mismatch !== null) return { ...refuse(mismatch), settings }

  const attacks = [...(options.attacks ?? MODEL_ATTACKS[settings.model])]
  const common = { seed, settings, attacks }
  const report = (failing: RunResult, count: number, replayed: CheckResult['replayed']): CheckResult => {
    // The other errors take too long to repeat, or leave the interpreter unusable.
    const canShrink = failing.error === null || failing.error.code === 'exception'
    const run = canShrink
      ? shrink(protocol, failing, best =>
          onProgress({ phase: 'shrink', runs: count, faults: best.scenario.faults.length })
        )
      : failing
    return { ...common, ...describeFailure(settings, run), runs: count, replayed }
  }

  const isReplayed = replay !== undefined && fitsProtocol(replay, settings.nodes, faultsAllowed(settings), attacks)
  if (isReplayed) {
    const run = runScenario(protocol, replay)
    if (failureOf(run) !== null) return report(run, 1, 'failed')
  }
  const replayed = isReplayed ? 'passed' : null
  const search = new Search(protocol, attacks, seed)
  for (let count = 1; count <= runs; count++) {
    const failing = search.next()
    if (failing !== null) return report(failing, count, replayed)
    onProgress({ phase: 'search', runs: count, of: runs })
  }
  const summary = `No violation in ${countOf(runs, 'run')}.`
  return { ...common, violation: null, error: null, summary, runs, faults: [], scenario: null, replayed }
}

function describeFailure(
  { nodes }: ProtocolSettings,
  run: RunResult
): Pick<CheckResult, 'violation' | 'error' | 'summary' | 'faults' | 'scenario'> {
  const { violation, error, scenario, steps } = run
  const { instances, faultDescriptions } = describeRun(nodes, run)
  return {
    violation: violation?.kind ?? null,
    error,
    summary: violation?.summary ?? describeError(error!, { steps, instances }),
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
