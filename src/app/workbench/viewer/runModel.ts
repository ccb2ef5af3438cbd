/** What the viewer works out from a trace: lanes, causes, decisions, outages and the nodes' state. */
import type { Operation, RunTrace, TracedMessage } from '#shared/workbench/workbench'
import { StepAxis } from './stepAxis.ts'

export type StepSize = 'cause' | 'event' | 'node' | 'decision'
export type Fate = 'received' | 'lost' | 'missed' | 'pending'

export interface Decision {
  step: number
  /** Null if the protocol decides only one value. */
  slot: number | null
  value: string | null
  isWrong: boolean
}

/** The usual names of a protocol's round counter, which labels the lanes at first. */
const ROUND_FIELD = /\.(current)?(term|view|round|epoch|ballot|promised)$/i

/** Lists each instance's decisions without repetitions, and marks those that show the violation. */
function decisionsOf({ steps, settings, violation }: RunTrace): Decision[] {
  const shown = violation?.steps.flatMap(step => steps[step]?.decisions ?? []) ?? []
  // Values that differ only in type, or late, have the same text.
  const looksAlike = shown.every(a => shown.every(b => a.slot !== b.slot || a.value === b.value))
  const seen = new Set<string>()
  return steps.flatMap(({ instance, decisions }, step) =>
    decisions.flatMap(({ slot, value }, i) => {
      const isWrong =
        violation?.steps.includes(step) === true &&
        (violation.kind === 'agreement'
          ? shown.some(other => other.slot === slot && other.value !== value) ||
            (looksAlike && i === decisions.length - 1)
          : violation.kind === 'validity' && i === decisions.length - 1)
      const key = JSON.stringify([instance, slot, value])
      if (seen.has(key) && !isWrong) return []
      seen.add(key)
      return [{ step, slot: settings.goal === 'value' ? null : slot, value, isWrong }]
    })
  )
}

export class RunModel {
  readonly trace: RunTrace
  /** The instances from top to bottom. A twin follows its node. */
  readonly lanes: number[]
  /** The same without a store's clients. */
  readonly nodeLanes: number[]
  /** The message types in the order of their first use. */
  readonly types: string[]
  /** The fields of every instance's disk and state. */
  readonly fields: string[]
  readonly decisions: Decision[]
  /** The steps that show the violation or the error. */
  readonly keySteps: number[]
  /** The operations that no order can explain. */
  readonly wrongOperations: Operation[]
  /** False if nothing failed, or if no step is to blame. Every step then counts as a cause. */
  readonly hasCauses: boolean
  readonly axis: StepAxis

  constructor(trace: RunTrace) {
    this.trace = trace
    const { instances, steps, messages, violation, error } = trace
    this.lanes = [...instances.keys()].sort((a, b) => instances[a]!.id - instances[b]!.id)
    this.nodeLanes = this.lanes.filter(instance => !instances[instance]!.isClient)
    this.wrongOperations = violation?.operations?.map(index => trace.operations[index]!) ?? []
    this.types = [...new Set(messages.map(({ type }) => type))]
    const ofNodes = steps.filter(({ instance }) => !instances[instance]!.isClient)
    this.fields = [...new Set(ofNodes.flatMap(({ changes }) => Object.keys(changes)))].sort()
    this.decisions = decisionsOf(trace)
    this.keySteps = [...new Set(violation?.steps ?? [error?.step ?? -1])].filter(step => step in steps)
    this.hasCauses = (violation !== null || error !== null) && steps.some(({ isCause }) => isCause)
    this.axis = new StepAxis(trace, step => this.isCause(step))
  }

  /** The failure or, in a run without one, the step by which every node has made its first decision. */
  get openingStep(): number {
    const { steps, violation, error } = this.trace
    const slot = this.decisions[0]?.slot
    const shown = violation || error ? this.keySteps : this.decisions.filter(d => d.slot === slot).map(d => d.step)
    return shown.length > 0 ? Math.max(...shown) : steps.length - 1
  }

  /** The first and the last position that a reader must see to understand the failure, or none. */
  get failureEnds(): number[] {
    const steps = [...this.keySteps, ...this.wrongOperations.map(({ startStep }) => startStep)]
    const positions = steps.filter(step => step in this.trace.steps).map(step => this.axis.positions[step]!)
    return positions.length === 0 ? [] : [Math.min(...positions), Math.max(...positions)]
  }

  get roundField(): string | null {
    return this.fields.find(field => ROUND_FIELD.test(field)) ?? null
  }

  isCause(step: number): boolean {
    return !this.hasCauses || this.trace.steps[step]!.isCause
  }

  nameOf(instance: number): string {
    return this.trace.instances[instance]!.name
  }

  fateOf({ receivedInStep, arrivesAt }: TracedMessage): Fate {
    if (receivedInStep !== null) return 'received'
    if (arrivesAt === null) return 'lost'
    return arrivesAt < this.trace.steps.at(-1)!.at ? 'missed' : 'pending'
  }

  isHeld({ fault, arrivesAt }: TracedMessage): boolean {
    return fault !== null && arrivesAt !== null && this.trace.scenario.faults[fault]!.kind !== 'alter'
  }

  isCopy({ fault }: TracedMessage): boolean {
    return fault !== null && this.trace.scenario.faults[fault]!.kind === 'duplicate'
  }

  /** Whether a Byzantine node kept the message to itself, so that the network is not to blame. */
  isOmitted({ fault, arrivesAt }: TracedMessage): boolean {
    return fault !== null && arrivesAt === null && this.isMisbehaviour(fault)
  }

  isMisbehaviour(index: number): boolean {
    const fault = this.trace.scenario.faults[index]!
    return 'from' in fault && fault.from.every(instance => this.trace.instances[instance]!.isByzantine)
  }

  /** The next step of the given size. Where there is none, it is the first or last step of the run. */
  stepFrom(from: number, size: StepSize, forward: boolean): number {
    const { steps } = this.trace
    const decides = new Set(this.decisions.map(({ step }) => step))
    const stopsAt = {
      cause: (step: number) => this.isCause(step),
      event: () => true,
      node: (step: number) => steps[step]!.instance === steps[from]!.instance,
      decision: (step: number) => decides.has(step)
    }[size]
    const direction = forward ? 1 : -1
    for (let step = from + direction; step in steps; step += direction) if (stopsAt(step)) return step
    return size === 'node' ? from : forward ? steps.length - 1 : 0
  }

  /** The step at which a fault first has an effect. */
  stepOfFault(index: number): number {
    const { steps, messages, scenario } = this.trace
    const fault = scenario.faults[index]!
    const step =
      messages.find(message => message.fault === index)?.sentInStep ??
      steps.findIndex(
        ({ at, instance, event }) =>
          at >= fault.at &&
          (fault.kind !== 'crash' || event.kind === 'crash') &&
          ('node' in fault ? instance === fault.node : fault.kind !== 'mutate' || fault.from.includes(instance))
      )
    return step < 0 ? steps.length - 1 : step
  }

  /** Each instance's fields after a step, and whether it is stopped. */
  stateAfter(step: number): { fields: Map<string, string>; isDown: boolean }[] {
    const states = this.trace.instances.map(() => ({ fields: new Map<string, string>(), isDown: false }))
    for (const { instance, event, changes } of this.trace.steps.slice(0, step + 1)) {
      const state = states[instance]!
      state.isDown = event.kind === 'crash'
      for (const [field, value] of Object.entries(changes))
        if (value === null) state.fields.delete(field)
        else state.fields.set(field, value)
    }
    return states
  }
}
