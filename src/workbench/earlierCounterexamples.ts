/** Runs the counterexamples of a protocol's earlier versions, so that a rare bug does not escape the next search. */
import type { Attack, Scenario } from '#shared/workbench/workbench'
import { fitsProtocol } from '#shared/workbench/workbenchScenario'
import type { Condition } from './conditions.ts'
import type { Protocol } from './protocol.ts'
import { runScenario, type RunResult } from './run.ts'
import { failureOf } from './shrink.ts'

/**
 * A scenario names a forced condition by its line, which even a new comment moves. So this returns a variant for each
 * of the file's conditions. Any further forced condition moves by as many lines as the first.
 */
function variantsOf(scenario: Scenario, conditions: readonly Condition[]): Scenario[] {
  const first = scenario.faults.find(fault => fault.kind === 'mutate')
  if (first === undefined) return [scenario]
  const forcing = ({ line, index }: Condition): Scenario => {
    const faults = scenario.faults.map(fault => {
      if (fault.kind !== 'mutate') return fault
      const isSameCondition = fault.line === first.line && fault.index === first.index
      return { ...fault, line: fault.line + line - first.line, index: isSameCondition ? index : fault.index }
    })
    return { ...scenario, faults }
  }
  const exists = (fault: Scenario['faults'][number]): boolean =>
    fault.kind !== 'mutate' || conditions.some(({ line, index }) => line === fault.line && index === fault.index)
  return conditions.map(forcing).filter(({ faults }) => faults.every(exists))
}

/** @returns the first run that fails, among the scenarios that use only these attacks */
export function replayEarlier(
  protocol: Protocol,
  scenarios: readonly Scenario[],
  attacks: readonly Attack[],
  onRun: () => void
): RunResult | null {
  const fair = scenarios.filter(scenario => fitsProtocol(scenario, protocol.settings, attacks))
  for (const scenario of fair.flatMap(each => variantsOf(each, protocol.conditions))) {
    const { exhaustions } = protocol
    let run = runScenario(protocol, scenario)
    // The interpreter may not have collected the garbage of earlier runs, which is not the protocol's fault.
    if (protocol.exhaustions > exhaustions) run = runScenario(protocol, scenario)
    if (failureOf(run) !== null) return run
    onRun()
  }
  return null
}
