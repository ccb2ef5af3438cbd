/** Runs a protocol through one scenario in virtual time. */
import { WORKBENCH_LIMITS as LIMITS } from '../bridge/workbench'
import type { Fault, ProtocolError, Scenario, Step, TracedMessage, Violation } from '../bridge/workbench'
import { EventQueue } from '../sim/engine/eventQueue'
import { Request, type Action } from './guest'
import { mix, Network, stableTimeOf } from './network'
import { Properties } from './properties'
import { faultsAllowed, type Protocol } from './protocol'
import { countOf, timeOf } from './words'

/** How long a run continues once every node has decided, in case one of them decides again. */
const AFTER_DECISION_MS = 300
/** The most messages in one run. Together with `MAX_TEXT_LENGTH`, it bounds a run's memory. */
const MAX_MESSAGES = 2 * LIMITS.steps
/** The most characters that the nodes of one run may send. */
const MAX_TEXT_LENGTH = 50_000_000
/** The first letter of the values that each twin proposes. Node 0 uses "a", node 1 "b", and so on. */
const TWIN_LETTERS = 'xyzw'

export interface RunResult {
  scenario: Scenario
  steps: Step[]
  messages: TracedMessage[]
  stableAt: number
  endedAt: number
  violation: Violation | null
  error: ProtocolError | null
}

/** Adds faults to a scenario while it runs. */
export interface Nemesis {
  /** It adds no fault from this time on. */
  readonly stopsAt: number
  /** Called after each handler and before its messages are routed. */
  observe(step: Step, actions: readonly Action[]): void
}

export interface RunOptions {
  nemesis?: Nemesis
  /** Called after each step. If it is set, the steps also keep their console output. */
  record?: (step: Step, index: number) => void
}

type Crash = Extract<Fault, { kind: 'crash' }>
type Timer = { kind: 'timeout'; instance: number; name: string }
type Event =
  | Timer
  | { kind: 'start' }
  | { kind: 'receive'; message: number }
  | { kind: 'crash' | 'restart'; fault: Crash }

interface Instance {
  id: number
  isByzantine: boolean
  /** The number of crashes that keep it stopped. */
  crashes: number
  timers: Map<string, Timer>
}

export const runScenario = (protocol: Protocol, scenario: Scenario, options: RunOptions = {}): RunResult =>
  new Run(protocol, scenario, options).finish()

class Run {
  readonly #queue = new EventQueue<Event>()
  readonly #network: Network
  readonly #properties: Properties
  readonly #instances: Instance[]
  readonly #steps: Step[] = []
  #now = 0
  #textLength = 0
  /** The number of the scenario's faults that have been looked at for crashes. */
  #scheduledFaults = 0
  #lastRestartAt = 0
  /** Null while the nemesis may still add faults. */
  #stableAt: number | null = null
  #violation: Violation | null = null
  #error: ProtocolError | null = null

  constructor(
    readonly protocol: Protocol,
    readonly scenario: Scenario,
    readonly options: RunOptions
  ) {
    const { nodes, goal } = protocol.settings
    const { seed, twins } = scenario
    const nodeIds = Array.from({ length: nodes }, (_, id) => id)
    const ids = [...nodeIds, ...twins]
    this.#instances = ids.map(id => ({ id, isByzantine: twins.includes(id), crashes: 0, timers: new Map() }))
    this.#properties = new Properties(
      goal,
      nodeIds.filter(id => !twins.includes(id))
    )
    this.#network = new Network(scenario, this.#properties.proposed)
    protocol.begin({
      n: nodes,
      f: faultsAllowed(protocol.settings),
      goal,
      twins,
      isRecorded: options.record !== undefined,
      signingKey: mix(seed, -1) | 1,
      instances: ids.map((id, index) => ({
        id,
        letter: index < nodes ? String.fromCharCode(97 + id) : TWIN_LETTERS[index - nodes],
        values: 0,
        random: mix(seed, index) | 0
      }))
    })
  }

  finish(): RunResult {
    this.#scheduleCrashes()
    // A node that crashes at time 0 does so before it starts.
    this.#queue.push(0, { kind: 'start' })
    let endsAt = Infinity
    while (!this.#hasFailed) {
      const next = this.#queue.nextAt
      if (next >= (this.options.nemesis?.stopsAt ?? 0)) this.#stableAt ??= stableTimeOf(this.scenario.faults)
      if (this.#properties.hasTerminated && this.#steps.length > 0) {
        endsAt = Math.min(endsAt, this.#now + AFTER_DECISION_MS)
        if (next > Math.max(endsAt, this.#lastRestartAt + AFTER_DECISION_MS)) break
      } else if (this.#stableAt !== null && next > this.#stableAt + LIMITS.terminationMs) {
        this.#violation = this.#properties.stall(this.#stableAt, next !== Infinity)
        break
      }
      this.#now = next
      this.#handle(this.#queue.pop()!)
    }
    return {
      scenario: this.scenario,
      steps: this.#steps,
      messages: this.#network.messages,
      stableAt: stableTimeOf(this.scenario.faults),
      endedAt: this.#steps.at(-1)!.at,
      violation: this.#violation,
      error: this.#error
    }
  }

  get #hasFailed(): boolean {
    return this.#violation !== null || this.#error !== null
  }

  #scheduleCrashes(): void {
    const { faults } = this.scenario
    while (this.#scheduledFaults < faults.length) {
      const fault = faults[this.#scheduledFaults++]!
      if (fault.kind !== 'crash') continue
      this.#queue.push(fault.at, { kind: 'crash', fault })
      if (fault.until === null) continue
      this.#queue.push(fault.until, { kind: 'restart', fault })
      this.#lastRestartAt = Math.max(this.#lastRestartAt, fault.until)
    }
  }

  #handle(event: Event): void {
    if (event.kind === 'receive') {
      const message = this.#network.messages[event.message]!
      if (this.#instances[message.to]!.crashes > 0) return
      message.receivedInStep = this.#steps.length
      this.#call(message.to, event, message)
    } else if (event.kind === 'timeout') {
      const { timers } = this.#instances[event.instance]!
      if (timers.get(event.name) !== event) return
      timers.delete(event.name)
      this.#call(event.instance, { kind: 'timeout', name: event.name })
    } else
      this.#instances.forEach((instance, index) => {
        if (event.kind === 'start') return instance.crashes === 0 ? this.#call(index, event) : undefined
        if (instance.id !== event.fault.node) return
        if (event.kind === 'crash') this.#crash(index, event.fault.until === null)
        else if (--instance.crashes === 0) this.#call(index, { kind: 'restart' })
      })
  }

  #crash(index: number, isPermanent: boolean): void {
    const instance = this.#instances[index]!
    if (isPermanent) this.#properties.excuse(instance.id)
    if (instance.crashes++ > 0) return
    instance.timers.clear()
    const step = this.#addStep(index, { kind: 'crash' })
    this.options.record?.(step, this.#steps.length - 1)
  }

  #addStep(instance: number, event: Step['event']): Step {
    const step = { at: this.#now, instance, event, decisions: [], timers: [], output: [], changes: {}, isCause: false }
    this.#steps.push(step)
    return step
  }

  #call(index: number, event: Step['event'], message?: TracedMessage): void {
    if (this.#hasFailed) return
    const number = this.#steps.length
    const step = this.#addStep(index, event)
    const { actions, error } = message
      ? this.protocol.handle(Request.receive, index, this.#instances[message.from]!.id, this.#now, message.text)
      : event.kind === 'timeout'
        ? this.protocol.handle(Request.timeout, index, 0, this.#now, JSON.stringify(event.name))
        : this.protocol.handle(Request.start, index, 0, this.#now, '')
    if (this.options.nemesis !== undefined && this.#stableAt === null) {
      this.options.nemesis.observe(step, actions)
      this.#scheduleCrashes()
    }
    for (const action of actions) this.#perform(action, step, number)
    this.options.record?.(step, number)
    // A twin receives replies that were meant for its other half, which honest code need not expect.
    const isExcused = error?.code === 'exception' && this.#instances[index]!.isByzantine
    const failure = isExcused ? this.#flood() : (error ?? this.#flood())
    if (failure !== null && this.#violation === null) this.#error = { ...failure, step: number }
  }

  #perform(action: Action, step: Step, number: number): void {
    const instance = this.#instances[step.instance]!
    switch (action[0]) {
      case 'send':
        return this.#send(step.instance, action[1], action[2], number)
      case 'value':
        return void this.#properties.proposed.add(action[1])
      case 'log':
        return void step.output.push(action[1])
      case 'timer': {
        const [, name, ms] = action
        step.timers.push({ name, ms })
        if (ms === null) return void instance.timers.delete(name)
        const timer: Timer = { kind: 'timeout', instance: step.instance, name }
        instance.timers.set(name, timer)
        return this.#queue.push(this.#now + ms, timer)
      }
      case 'decide': {
        const [, slot, value] = action
        step.decisions.push({ slot, value })
        if (instance.isByzantine) return
        const isStable = this.#stableAt !== null && this.#now >= this.#stableAt
        this.#violation ??= this.#properties.decide(slot, { node: instance.id, value, step: number }, isStable)
      }
    }
  }

  #send(from: number, receiver: number, message: { type: string }, step: number): void {
    const text = JSON.stringify(message)
    const sender = this.#instances[from]!
    this.#textLength += text.length
    this.#instances.forEach(({ id }, to) => {
      // Each twin must believe that it is the only node with its id.
      if ((receiver !== -1 && receiver !== id) || (id === sender.id && to !== from)) return
      const { arrivesAt } = this.#network.route(from, to, message.type, text, this.#now, step)
      if (arrivesAt !== null)
        this.#queue.push(arrivesAt, { kind: 'receive', message: this.#network.messages.length - 1 })
    })
  }

  #flood(): Omit<ProtocolError, 'step'> | null {
    const { messages } = this.#network
    if (this.#steps.length < LIMITS.steps && messages.length < MAX_MESSAGES && this.#textLength < MAX_TEXT_LENGTH)
      return null
    const latest = messages.length === 0 ? '' : `, most recently “${messages.at(-1)!.type}”`
    return {
      code: 'flood',
      message: `The nodes took ${countOf(this.#steps.length, 'step')} and sent ${countOf(messages.length, 'message')} in ${timeOf(this.#now)}${latest}. Look for a message that is answered by a broadcast every time, a very short timer, or messages that keep growing.`,
      line: null
    }
  }
}
