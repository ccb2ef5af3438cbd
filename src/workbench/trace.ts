/** Records a run in full, for a person to step through. */
import { clientsOf, type RunTrace, type Scenario, type Step } from '#shared/workbench/workbench'
import { descriptorOf } from '#shared/workbench/workbenchFaults'
import { phrasesOf } from '#shared/workbench/workbenchText'
import { affects } from './network.ts'
import type { Protocol } from './protocol.ts'
import { runScenario, type RunResult } from './run.ts'

/** The most steps in a trace. Nobody reads more, and each one costs a look at the node's state. */
const MAX_RECORDED_STEPS = 10_000

const courseOf = ({ steps, messages, violation, error }: RunResult): string =>
  JSON.stringify([
    violation,
    error?.code,
    error?.step,
    steps.map(step => step.decisions),
    messages.map(({ text }) => text)
  ])

export function recordRun(protocol: Protocol, scenario: Scenario): RunTrace {
  const shown = new Map<number, Record<string, string>>()
  const record = (step: Step, index: number, inspect: () => Record<string, string> | null): void => {
    if (index >= MAX_RECORDED_STEPS) return
    const before = shown.get(step.instance) ?? {}
    const after =
      step.event.kind === 'crash'
        ? Object.fromEntries(Object.entries(before).filter(([name]) => name.startsWith('disk')))
        : (inspect() ?? before)
    for (const name of Object.keys({ ...before, ...after }))
      if (before[name] !== after[name]) step.changes[name] = after[name] ?? null
    shown.set(step.instance, after)
  }
  // Reading a node's state and its output can run its code, which must not change the run.
  const plain = runScenario(protocol, scenario)
  const recorded = runScenario(protocol, scenario, { record })
  const run = courseOf(recorded) === courseOf(plain) ? recorded : plain
  const hasFields = run.steps.some(step => step.event.kind === 'receive' && Object.keys(step.changes).length > 0)
  const { paths: _, ...shared } = run
  markCauses(run, protocol.settings.nodes, !hasFields || protocol.source.hidesState || protocol.used.code === true)
  const isRecorded = (step: number | null): boolean => step !== null && step < MAX_RECORDED_STEPS
  const steps = run.steps.slice(0, MAX_RECORDED_STEPS)
  return {
    ...shared,
    ...describeRun(protocol, run),
    settings: protocol.settings,
    steps,
    endedAt: steps.at(-1)!.at,
    messages: run.messages
      .filter(message => isRecorded(message.sentInStep))
      .map(message => (isRecorded(message.receivedInStep) ? message : { ...message, receivedInStep: null })),
    isTruncated: run.steps.length > MAX_RECORDED_STEPS
  }
}

export function describeRun(
  { settings, conditions }: Protocol,
  { scenario: { twins, faults }, messages }: RunResult
): Pick<RunTrace, 'instances' | 'faultDescriptions'> {
  const { nodes } = settings
  const ids = [...Array.from({ length: nodes + clientsOf(settings) }, (_, id) => id), ...twins]
  const instances = ids.map((id, index) => {
    const isClient = id >= nodes
    const name = `${isClient ? 'client' : 'node'} ${id}${id === index ? '' : '′'}`
    return { id, name, isByzantine: twins.includes(id), isClient }
  })
  const faultDescriptions = faults.map((fault, index) => {
    // A message that is altered and then held names only the second fault.
    const affected = messages.filter(message =>
      fault.kind === 'alter' ? message.original !== null && affects(fault, message, Infinity) : message.fault === index
    )
    return descriptorOf(fault).describe(fault, phrasesOf(fault, instances, affected, conditions))
  })
  return { instances, faultDescriptions }
}

/**
 * Marks the steps that happened before the failure in Lamport's sense, except those that had no
 * effect at all. In a run that stalled or did not fail, every step with an effect counts. An
 * invariant is about all honest nodes, and a wrong read about all the operations that contradict it.
 * @param mayHideState whether a step may have had an effect that the record does not show
 */
function markCauses(
  { scenario, steps, messages, operations, violation, error }: RunResult,
  nodes: number,
  mayHideState: boolean
): void {
  const targets = new Set(violation?.steps ?? (error?.step == null ? [] : [error.step]))
  const marksAll = targets.size === 0
  const senders = new Set(messages.map(message => message.sentInStep))
  for (const index of violation?.operations ?? [])
    targets.add(operations[index]!.endStep ?? operations[index]!.startStep)
  const honest = Array.from({ length: nodes }, (_, id) => id).filter(id => !scenario.twins.includes(id))
  const involved = new Set(violation?.kind === 'invariant' ? honest : [])
  for (let index = steps.length - 1; index >= 0; index--) {
    const step = steps[index]!
    const hasEffect =
      mayHideState ||
      step.event.kind !== 'receive' ||
      senders.has(index) ||
      step.decisions.length + step.timers.length + step.output.length + Object.keys(step.changes).length > 0
    step.isCause = targets.has(index) || (hasEffect && (marksAll || involved.has(step.instance)))
    if (!step.isCause) continue
    involved.add(step.instance)
    if (step.event.kind === 'receive') targets.add(messages[step.event.message]!.sentInStep)
  }
}
