/** Gives one run its verdict, from the built-in properties, a store's clients and any further checks. */
import { isWait, type ProtocolError, type Scenario, type Violation } from '#shared/workbench/workbench'
import { timeOf } from '#shared/workbench/workbenchText'
import type { CheckName } from './checks.ts'
import type { Clients } from './clients.ts'
import { stableTimeOf } from './network.ts'
import type { Decided } from './decisions.ts'
import { Properties, type Decision } from './properties.ts'
import type { Protocol } from './protocol.ts'

export class Referee {
  readonly protocol: Protocol
  readonly scenario: Scenario
  readonly clients: Clients | null
  readonly properties: Properties
  violation: Violation | null = null
  error: ProtocolError | null = null
  /** The instances that are down. The run keeps this up to date. */
  readonly down = new Set<number>()
  /** The invariants to check after each step. */
  readonly #invariants: CheckName[]
  /** The latest step, at which a run that stalls is judged. */
  #latest = { step: 0, now: 0 }

  /** @param checksOwnInvariant whether to call the protocol's invariant, if it has one */
  constructor(protocol: Protocol, scenario: Scenario, clients: Clients | null, checksOwnInvariant: boolean) {
    this.protocol = protocol
    this.scenario = scenario
    this.clients = clients
    const { nodes, goal } = protocol.settings
    const honest = Array.from({ length: nodes }, (_, id) => id).filter(id => !scenario.twins.includes(id))
    this.properties = new Properties(goal, honest)
    // Only agreement counts in a run with mutated code, and an invariant would end the run before that fails.
    const isMutated = scenario.faults.some(({ kind }) => kind === 'mutate')
    this.#invariants = [...protocol.checks.names].filter(
      check => !isMutated && (check === 'invariant' || (check === 'own' && checksOwnInvariant))
    )
  }

  hasFailed(): boolean {
    return this.violation !== null || this.error !== null
  }

  /** Records an honest node's decision. */
  decide(slot: number, decision: Decision, now: number, isStable: boolean): void {
    if (this.hasFailed()) return
    const invalidity = this.protocol.checks.names.has('validity')
      ? (this.#ask('validity', decision.step, now, decision)?.replace(/^/, '. ') ?? null)
      : this.properties.invalidity(decision)
    if (this.error === null) this.violation = this.properties.decide(slot, decision, isStable, invalidity)
  }

  /** Checks the invariants after a step. */
  checkInvariants(step: number, now: number): void {
    for (const check of this.#invariants) {
      const summary = this.hasFailed() ? null : this.#ask(check, step, now)
      if (summary !== null) this.violation = { kind: 'invariant', summary, steps: [step] }
    }
  }

  /** @param isStable whether the faults end before anything else happens */
  hasTerminated(step: number, now: number, isStable: boolean): boolean {
    const { names, deadlineMs } = this.protocol.checks
    const isDone = this.clients === null ? this.properties.hasTerminated : this.clients.waiting.size === 0
    if (!names.has('termination')) return isDone
    this.#latest = { step, now }
    // An assignment may allow that nobody decides. If that ended the run, a protocol could hide a
    // wrong decision by making it late.
    const isDue = isStable && (isDone || now >= stableTimeOf(this.scenario.faults) + deadlineMs)
    return isDue && this.#ask('termination', step, now) === null
  }

  /**
   * Ends a run whose time is up. That violates termination, unless an assignment's check accepts it.
   * @param waitedMs null if nothing is left that could happen
   */
  stall(stableAt: number, waitedMs: number | null): void {
    const since = stableAt === 0 ? 'on a good network' : `after the faults ended at ${timeOf(stableAt)}`
    const summary = this.#describeStall(waitedMs === null ? null : timeOf(waitedMs), since)
    if (summary !== null) this.violation = { kind: 'termination', summary, steps: [] }
  }

  #describeStall(within: string | null, since: string): string | null {
    if (this.protocol.checks.names.has('termination')) {
      const missing = this.#ask('termination', this.#latest.step, this.#latest.now)
      if (missing === null) return null
      return within === null
        ? `${missing} No message or timer is left that could change this.`
        : `${missing} The nodes had ${within} ${since}.`
    }
    if (this.clients === null) return this.properties.describeStall(within, since)
    return this.clients.describeStall(`${within} ${since}`)
  }

  #ask(check: CheckName, step: number, now: number, decided?: Decided): string | null {
    const { twins, faults } = this.scenario
    const hasFaults = twins.length > 0 || faults.some(fault => fault.at <= now && !isWait(fault))
    const { value: sentence, error } = this.protocol.judge({ check, down: [...this.down], hasFaults, decided }, now)
    if (error === null) return sentence
    const isOwnFault = check === 'own' && (error.code === 'exception' || error.code === 'endless-loop')
    this.error ??= {
      ...error,
      message: isOwnFault ? `The invariant could not be checked. ${error.message}` : error.message,
      step
    }
    return null
  }
}
