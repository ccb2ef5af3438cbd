/** Runs a protocol through one scenario in virtual time. */
import { WORKBENCH_LIMITS as LIMITS } from '#shared/workbench/workbench'
import type {
  Fault,
  Operation,
  ProtocolError,
  Scenario,
  Step,
  TracedMessage,
  Violation
} from '#shared/workbench/workbench'
import { timeOf } from '#shared/workbench/workbenchText'
import { EventQueue } from '#sim/engine/eventQueue'
import { Alterer } from './alter.ts'
import { Clients } from './clients.ts'
import { Clocks } from './clocks.ts'
import { BROADCAST, Request, type Action } from './guest.ts'
import type { LoadError } from './module.ts'
import { Network, stableTimeOf, waitUntil } from './network.ts'
import type { HandlerResult, Protocol } from './protocol.ts'
import { Referee } from './referee.ts'
import { setupOf } from './setup.ts'
import { countOf } from './words.ts'

/** How long a run continues once every node has decided, in case one of them decides again. */
const AFTER_DECISION_MS = 300
/** The most messages in one run. Together with `MAX_TEXT_LENGTH`, it bounds a run's memory. */
const MAX_MESSAGES = 2 * LIMITS.steps
/** The most characters that the nodes of one run may send. */
const MAX_TEXT_LENGTH = 50_000_000
/**
 * After faults that last longer than `afterMs`, timeouts that keep doubling are long too. The nodes
 * then get `factor` times the faults' length to terminate, unless that takes them over `steps` steps.
 */
const PATIENCE = { afterMs: 15_000, factor: 20, steps: 20_000 }
/**
 * A fault longer than `minLengthMs` may go on for days, to outlast any timer. Even a correct protocol
 * would reach some limit, so from `afterMs` on the run ends without a verdict after `steps` steps, or at an error.
 */
const ENDLESS_FAULT = { afterMs: 40_000, steps: 3000, minLengthMs: 60_000 }
/** A run with a long fault may have this many times the usual steps and messages. */
const LONG_FAULT_SCALE = 3
/** A run with mutated code ends after this many steps, because that code may well flood the network. */
const MUTATED_RUN_STEPS = 5000

export interface RunResult {
  scenario: Scenario
  steps: Step[]
  /** The path that each step took through the code, as in conditions.ts. */
  paths: number[]
  messages: TracedMessage[]
  operations: Operation[]
  stableAt: number
  endedAt: number
  violation: Violation | null
  error: ProtocolError | null
}

/**
 * Adds faults to a scenario while it runs. The scenario of a failed run then replays exactly, provided that
 * it changes no fault before the current millisecond, and adds crashes only after it.
 */
export interface Nemesis {
  /** It adds no fault from this time on. */
  readonly stopsAt: number
  /** Called after each handler, and before any message of that millisecond is routed. */
  observe(step: Step, actions: readonly Action[]): void
}

export interface RunOptions {
  nemesis?: Nemesis
  /** Called after each step. If it is set, the steps also keep their console output. */
  record?: (step: Step, index: number, inspect: () => Record<string, string> | null) => void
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
  isClient: boolean
  /** The number of crashes that keep it stopped. */
  crashes: number
  timers: Map<string, Timer>
}

/**
 * A protocol's own invariant sees all nodes, and could pass notes between them. The verdict therefore
 * comes from a run without it, unless the invariant fails when the run is repeated with it.
 */
export function runScenario(protocol: Protocol, scenario: Scenario, options: RunOptions = {}): RunResult {
  if (!protocol.checks.names.has('own')) return new Run(protocol, scenario, options, false).finish()
  const plain = new Run(protocol, scenario, { nemesis: options.nemesis }, false).finish()
  const checked = new Run(protocol, scenario, {}, true).finish()
  const isChecked = checked.violation?.kind === 'invariant' || (checked.error !== null && plain.error === null)
  if (options.record !== undefined) return new Run(protocol, scenario, options, isChecked).finish()
  return isChecked ? checked : plain
}

class Run {
  readonly protocol: Protocol
  readonly scenario: Scenario
  readonly options: RunOptions
  readonly #queue = new EventQueue<Event>()
  /** Crashes and restarts, which come before the other events of their millisecond. */
  readonly #crashes: { at: number; event: Event }[] = []
  /** The messages and timers of this millisecond, while a nemesis may add a fault that covers all of it. */
  readonly #deferred: (() => void)[] = []
  readonly #network: Network
  readonly #clocks: Clocks
  readonly #clients: Clients | null
  readonly #referee: Referee
  readonly #instances: Instance[]
  readonly #steps: Step[] = []
  readonly #paths: number[] = []
  /** An error in an assignment's inputs, which the first step reports. */
  readonly #setupError: LoadError | null
  #now = 0
  #textLength = 0
  /** The number of the scenario's faults that have been looked at for crashes. */
  #scheduledFaults = 0
  /** A run lasts at least until its last restart, and until the end of a mutation. */
  #earliestEnd = 0
  #hasStarted = false
  /** Null while the nemesis may still add faults. */
  #stableAt: number | null = null
  #stepsBeforeStable = 0
  #wait: Fault | null = null

  constructor(protocol: Protocol, scenario: Scenario, options: RunOptions, checksOwnInvariant: boolean) {
    this.protocol = protocol
    this.scenario = scenario
    this.options = options
    const { nodes } = protocol.settings
    const { guest, clientCounts, ownValue } = setupOf(protocol, scenario, options.record !== undefined)
    this.#instances = [
      ...guest.instances.map(({ id, isByzantine }) => ({ id, isByzantine, isClient: false })),
      ...clientCounts.map((_, index) => ({ id: nodes + index, isByzantine: false, isClient: true }))
    ].map(instance => ({ ...instance, crashes: 0, timers: new Map() }))
    this.#clocks = new Clocks(scenario.faults)
    this.#clients = clientCounts.length === 0 ? null : new Clients(nodes, scenario.seed, clientCounts)
    this.#referee = new Referee(protocol, scenario, this.#clients, checksOwnInvariant)
    const alterer = new Alterer(protocol, scenario.twins, this.#referee.properties.proposed, ownValue)
    this.#network = new Network(scenario, guest.instances.length, alterer)
    this.#setupError = protocol.begin(guest)
  }

  finish(): RunResult {
    const referee = this.#referee
    const isMutated = this.scenario.faults.some(({ kind }) => kind === 'mutate')
    this.#scheduleCrashes()
    this.#queue.push(0, { kind: 'start' })
    let endsAt = Infinity
    while (!referee.hasFailed()) {
      if (this.#nextAt > this.#now) this.#sendDeferred()
      const next = this.#nextAt
      const count = this.#steps.length
      if (next >= (this.options.nemesis?.stopsAt ?? 0)) this.#stableAt ??= this.#endAttack()
      if (!this.#isStable) this.#stepsBeforeStable = count
      if (count > (isMutated ? MUTATED_RUN_STEPS : this.#isInEndlessFault ? ENDLESS_FAULT.steps : Infinity)) break
      if (this.#hasStarted && referee.hasTerminated(count - 1, this.#now, next >= (this.#stableAt ?? Infinity))) {
        endsAt = Math.min(endsAt, this.#settlesAt)
        if (next > Math.max(endsAt, this.#earliestEnd + AFTER_DECISION_MS)) break
      } else {
        endsAt = Infinity
        if (referee.hasFailed() || this.#stalls(next)) break
      }
      this.#now = next
      this.#handle(this.#crashes[0]?.at === next ? this.#crashes.shift()!.event : this.#queue.pop()!)
    }
    this.#sendDeferred()
    if (referee.hasFailed()) this.#stableAt ??= this.#endAttack()
    else if (this.#wait !== null) this.scenario.faults.pop()
    // Mutated code sends what no honest node need expect, such as a proposal without a value.
    const { violation, error } = referee
    const isLimit = error?.code === 'timeout'
    return {
      scenario: this.scenario,
      steps: this.#steps,
      paths: this.#paths,
      messages: this.#network.messages,
      operations: this.#clients?.history.operations ?? [],
      stableAt: stableTimeOf(this.scenario.faults),
      endedAt: this.#steps.at(-1)!.at,
      violation: isMutated && violation?.kind !== 'agreement' ? null : violation,
      error: (isMutated || this.#isInEndlessFault) && !isLimit ? null : error
    }
  }

  get #nextAt(): number {
    return Math.min(this.#queue.nextAt, this.#crashes[0]?.at ?? Infinity)
  }

  /** Returns the time from which the network is stable. A replay must not take it to be stable while the nemesis was active. */
  #endAttack(): number {
    const { faults } = this.scenario
    const stopsAt = this.options.nemesis?.stopsAt ?? 0
    if (stopsAt > stableTimeOf(faults)) faults.push((this.#wait = waitUntil(stopsAt)))
    return stableTimeOf(faults)
  }

  #defer(work: () => void): void {
    if (this.options.nemesis !== undefined && this.#stableAt === null) this.#deferred.push(work)
    else work()
  }

  #sendDeferred(): void {
    if (this.#deferred.length > 0) for (const work of this.#deferred.splice(0)) work()
  }

  get #isStable(): boolean {
    return this.#stableAt !== null && this.#now >= this.#stableAt
  }

  get #isInEndlessFault(): boolean {
    return (
      this.#now > ENDLESS_FAULT.afterMs && (this.#stableAt ?? Infinity) > ENDLESS_FAULT.minLengthMs && !this.#isStable
    )
  }

  /** An assignment's check of termination may hold merely because the held messages have not arrived yet. */
  get #settlesAt(): number {
    const since = this.protocol.checks.names.has('termination') ? Math.max(this.#now, this.#stableAt!) : this.#now
    return since + AFTER_DECISION_MS
  }

  /** Reports a violation of termination if the nodes' time runs out before the next event. */
  #stalls(next: number): boolean {
    const stableAt = this.#stableAt
    const { deadlineMs } = this.protocol.checks
    if (stableAt === null || next <= stableAt + deadlineMs) return false
    const limitMs = stableAt > PATIENCE.afterMs ? PATIENCE.factor * stableAt : deadlineMs
    const isOverdue = next > stableAt + limitMs
    if (!isOverdue && this.#steps.length - this.#stepsBeforeStable < PATIENCE.steps) return false
    this.#referee.stall(stableAt, next === Infinity ? null : isOverdue ? limitMs : next - 1 - stableAt)
    return true
  }

  #scheduleCrashes(): void {
    const { faults } = this.scenario
    const schedule = (at: number, event: Event): unknown =>
      this.#crashes.splice(this.#crashes.findLastIndex(other => other.at <= at) + 1, 0, { at, event })
    while (this.#scheduledFaults < faults.length) {
      const fault = faults[this.#scheduledFaults++]!
      if (fault.kind === 'mutate') this.#earliestEnd = Math.max(this.#earliestEnd, fault.until ?? 0)
      if (fault.kind !== 'crash') continue
      schedule(fault.at, { kind: 'crash', fault })
      if (fault.until === null) continue
      schedule(fault.until, { kind: 'restart', fault })
      this.#earliestEnd = Math.max(this.#earliestEnd, fault.until)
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
    } else {
      const count = this.#steps.length
      this.#instances.forEach((instance, index) => {
        if (event.kind === 'start') return instance.crashes === 0 ? this.#call(index, event) : undefined
        if (instance.id !== event.fault.node) return
        if (event.kind === 'crash') this.#crash(index, event.fault.until === null)
        else if (--instance.crashes === 0) this.#call(index, { kind: 'restart' })
      })
      if (event.kind !== 'start') return
      this.#hasStarted = true
      if (this.#steps.length > count) this.#referee.checkInvariants(this.#steps.length - 1, 0)
    }
  }

  #crash(index: number, isPermanent: boolean): void {
    const instance = this.#instances[index]!
    if (isPermanent) this.#referee.properties.excuse(instance.id)
    if (instance.crashes++ > 0) return
    instance.timers.clear()
    this.#referee.down.add(index)
    const step = this.#addStep(index, { kind: 'crash' })
    this.#paths.push(0)
    this.options.record?.(step, this.#steps.length - 1, () => null)
  }

  #addStep(instance: number, event: Step['event']): Step {
    const step = { at: this.#now, instance, event, decisions: [], timers: [], output: [], changes: {}, isCause: false }
    this.#steps.push(step)
    return step
  }

  #call(index: number, event: Step['event'], message?: TracedMessage): void {
    const referee = this.#referee
    if (referee.hasFailed()) return
    const { isByzantine, isClient } = this.#instances[index]!
    const number = this.#steps.length
    const step = this.#addStep(index, event)
    if (event.kind === 'restart') referee.down.delete(index)
    const { actions, path, error } = isClient ? this.#callClient(step, message) : this.#callNode(step, message)
    this.#paths.push(path)
    if (this.options.nemesis !== undefined && this.#stableAt === null) {
      this.options.nemesis.observe(step, actions)
      this.#scheduleCrashes()
    }
    for (const action of actions) this.#perform(action, step, number)
    this.options.record?.(step, number, () => (isClient ? this.#clients! : this.protocol).inspect(index))
    // A twin receives replies that were meant for its other half, which honest code need not expect.
    const failure = error?.code === 'exception' && isByzantine ? this.#flood() : (error ?? this.#flood())
    if (failure !== null && !referee.hasFailed()) this.#fail({ ...failure, step: number })
    if (this.#hasStarted && !isByzantine && !isClient) referee.checkInvariants(number, this.#now)
  }

  /** Nodes that are past the usual deadline reach a limit because they are stuck, so that is the verdict. */
  #fail(error: ProtocolError): void {
    const waitedMs = this.#now - (this.#stableAt ?? Infinity)
    const isStuck = waitedMs > this.protocol.checks.deadlineMs + AFTER_DECISION_MS && error.code !== 'timeout'
    if (isStuck) this.#referee.stall(this.#stableAt!, waitedMs)
    else this.#referee.error = error
  }

  #callNode({ instance, event }: Step, message?: TracedMessage): HandlerResult {
    if (this.#setupError !== null) return { actions: [], path: 0, error: this.#setupError }
    const now = this.#clocks.read(this.#instances[instance]!.id, this.#now)
    if (message)
      return this.protocol.handle(Request.receive, instance, this.#instances[message.from]!.id, now, message.text)
    return event.kind === 'timeout'
      ? this.protocol.handle(Request.timeout, instance, 0, now, JSON.stringify(event.name))
      : this.protocol.handle(Request.start, instance, 0, now, '')
  }

  #callClient(step: Step, message?: TracedMessage): HandlerResult {
    const result = this.#clients!.handle(step, this.#steps.length - 1, this.#isStable, message)
    this.#referee.violation ??= this.#clients!.violation
    return 'code' in result ? { actions: [], path: 0, error: result } : { actions: result, path: 0, error: null }
  }

  #perform(action: Action, step: Step, number: number): void {
    const instance = this.#instances[step.instance]!
    switch (action[0]) {
      case 'send':
        return this.#defer(() => this.#send(step.instance, action[1], action[2], number))
      case 'value':
        return void this.#referee.properties.proposed.add(action[1])
      case 'log':
        return void step.output.push(action[1])
      case 'timer': {
        const [, name, ms] = action
        step.timers.push({ name, ms })
        if (ms === null) return void instance.timers.delete(name)
        const timer: Timer = { kind: 'timeout', instance: step.instance, name }
        instance.timers.set(name, timer)
        return this.#defer(() => this.#queue.push(this.#clocks.after(instance.id, this.#now, ms), timer))
      }
      case 'decide': {
        const [, slot, value, exact] = action
        step.decisions.push({ slot, value })
        if (!instance.isByzantine)
          this.#referee.decide(slot, { node: instance.id, value, exact, step: number }, this.#now, this.#isStable)
      }
    }
  }

  #send(from: number, receiver: number, message: { type: string }, step: number): void {
    const text = JSON.stringify(message)
    const sender = this.#instances[from]!
    this.#textLength += text.length
    const { messages } = this.#network
    this.#instances.forEach(({ id, isClient }, to) => {
      // Each twin must believe that it is the only node with its id.
      if ((receiver === BROADCAST ? isClient : receiver !== id) || (id === sender.id && to !== from)) return
      let index = messages.length
      this.#network.route({ from, to, type: message.type, text, sentAt: this.#now, sentInStep: step })
      for (; index < messages.length; index++) {
        const { arrivesAt } = messages[index]!
        if (arrivesAt !== null) this.#queue.push(arrivesAt, { kind: 'receive', message: index })
      }
    })
  }

  #flood(): Omit<ProtocolError, 'step'> | null {
    const { messages } = this.#network
    // Nodes that would have finished long ago must not reach the limits merely because a fault keeps them waiting.
    const scale = (this.#stableAt ?? Infinity) > LIMITS.terminationMs ? LONG_FAULT_SCALE : 1
    const isWithinCounts = this.#steps.length < scale * LIMITS.steps && messages.length < scale * MAX_MESSAGES
    if (isWithinCounts && this.#textLength < MAX_TEXT_LENGTH) return null
    const latest = messages.length === 0 ? '' : `, most recently “${messages.at(-1)!.type}”`
    return {
      code: 'flood',
      message: `The nodes took ${countOf(this.#steps.length, 'step')} and sent ${countOf(messages.length, 'message')} in ${timeOf(this.#now)}${latest}. Look for a message that is answered by a broadcast every time, a very short timer, or messages that keep growing.`,
      line: null
    }
  }
}
