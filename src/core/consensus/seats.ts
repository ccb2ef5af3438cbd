/**
 * The seats and the queue of a crowded room during one election (R20).
 *
 * The members without a seat send heartbeats rarely, so the chain does not know whether they are
 * still there. The next few are therefore *called*: they go on standby, and get a seat only with a
 * recent heartbeat. The call of a member that is away is *held* until shortly after its turn. It
 * cannot be held for longer, or colluding members could wait for each other and be seated together.
 *
 * Where weights differ, a seat never goes to a lighter member, so the heaviest members end up
 * seated and only equals take turns. Otherwise many small deposits could outvote a large one.
 */
import { cachedHex, equalBytes } from '../encoding/bytes.ts'
import { MAX_HELD_CALLS, MAX_STANDBY, STANDBY_MEMBERS } from '../limits.ts'
import type { AgentRecord, Genesis, ValidatorEntry } from '../schema.ts'
import { spaceOf } from '../state/provedSpace.ts'
import { callsOf, seatingOf } from '../state/seating.ts'
import type { Call, Lap } from '../state/seatingSchema.ts'
import { isAlive } from '../state/worldState.ts'
import type { StateReader } from '../state/worldState.ts'
import { newLap, restOfLap } from './seatQueue.ts'
import { answerBlocks, awayLifetime, readyBlocks } from './seatTiming.ts'
import { agentsWithWeight, MEMBERSHIP_OPEN, MEMBERSHIP_STAKE } from './validatorSet.ts'

export const keyOf = ({ publicKey }: { publicKey: Uint8Array }): string => cachedHex(publicKey)

export interface Electorate {
  members: readonly AgentRecord[]
  /** The members whose heartbeat is recent enough for them to keep a seat. */
  present: readonly AgentRecord[]
  /** The agents that are no members now, but still have their place in the queue. */
  away: readonly AgentRecord[]
}

export class Seats {
  readonly height: number
  readonly genesis: Genesis
  /** Longest seated first. */
  seated: AgentRecord[]
  standby: Call[] = []
  held: Call[] = []
  lap: Lap
  readonly #members: ReadonlyMap<string, AgentRecord>
  readonly #away: readonly AgentRecord[]
  readonly #weights: ReadonlyMap<string, number>
  readonly #nextLap: Lap

  constructor(state: StateReader, { members, present, away }: Electorate, height: number, genesis: Genesis) {
    this.height = height
    this.genesis = genesis
    this.#members = new Map(members.map(agent => [keyOf(agent), agent]))
    this.#away = away
    const weighed = agentsWithWeight([...members, ...away], spaceOf(state), height, genesis.membership)
    this.#weights = new Map(weighed.map(({ agent, weight }) => [keyOf(agent), weight]))
    this.#nextLap = newLap(height, state.chain.seed)
    const seating = seatingOf(state)
    this.lap = seating?.lap ?? this.#nextLap
    const voters = new Map(present.filter(agent => this.weightOf(agent) > 0).map(agent => [keyOf(agent), agent]))
    const last = state.decidedSets().sets.at(-1)!
    this.seated = last.flatMap(entry => voters.get(keyOf(entry)) ?? [])
    if (seating !== null) this.#takeOverCalls(callsOf(seating), seating.standby)
    const authority = voters.get(cachedHex(genesis.authority))
    if (authority !== undefined) this.#seatAuthority(authority)
  }

  /**
   * Continues the calls of the previous election. A member stays on standby, or comes to it from a held call once its
   * heartbeat is recent. Every other call is held, until it is too old.
   */
  #takeOverCalls(calls: readonly Call[], earlierStandby: readonly Call[]): void {
    for (const call of calls) {
      const agent = this.#members.get(keyOf(call))
      const isAvailable = agent !== undefined && (earlierStandby.includes(call) || this.#isReady(agent))
      const hasExpired = call.calledAt + awayLifetime(this.genesis) <= this.height
      if (isAvailable && this.standby.length < MAX_STANDBY) this.standby.push(call)
      else if (!hasExpired) this.hold(call)
    }
  }

  /** The authority needs no turn. It coordinates recovery, for which it must follow every round anyway. */
  #seatAuthority(authority: AgentRecord): void {
    if (this.seated.includes(authority)) return
    if (this.vacancies === 0) this.#retire(this.#nextToRetire()!)
    this.seated.push(authority)
  }

  get vacancies(): number {
    return this.genesis.committeeSize - this.seated.length
  }

  entries(): ValidatorEntry[] {
    return this.seated.map(agent => ({ publicKey: agent.publicKey, weight: this.weightOf(agent) }))
  }

  /**
   * Calls enough members to fill every vacancy and to leave `STANDBY_MEMBERS` on standby. Those that
   * are too light for a seat do not count, and are called only to propose as guests.
   */
  callStandby(): void {
    const needed = this.#neededWeight
    const isHeavyEnough = (member: { publicKey: Uint8Array }): boolean => this.weightOf(member) >= needed
    // These two are functions because they change with every member that is called.
    const called = (): number => this.standby.filter(isHeavyEnough).length
    const wanted = (): number =>
      Math.min(MAX_STANDBY - this.standby.length, STANDBY_MEMBERS + this.vacancies - called())
    const candidates = this.waiting().filter(isHeavyEnough)
    const areSeatsScarce = called() + candidates.length > this.vacancies
    if (areSeatsScarce) {
      this.callHeaviest(this.heavierThanSeated(), wanted())
      return this.callInTurn(isHeavyEnough, wanted)
    }
    // Every candidate can have a seat, so nobody needs to queue.
    this.callHeaviest(candidates, wanted())
    if (this.vacancies !== 0 && this.genesis.membership === MEMBERSHIP_STAKE)
      this.#callGuests(agent => !isHeavyEnough(agent))
  }

  /** A *guest* has no deposit and so cannot vote. On standby it may propose blocks, whose rewards can pay for one. */
  #callGuests(isGuest: (agent: AgentRecord) => boolean): void {
    // Guests leave room on standby for the depositors that arrive during their turn.
    const limit = Math.min(MAX_STANDBY - STANDBY_MEMBERS, STANDBY_MEMBERS + this.vacancies)
    this.callInTurn(isGuest, () => limit - this.standby.length)
  }

  /** Gives the empty seats to members on standby that are ready. */
  fill(): void {
    for (const agent of this.#ready().slice(0, this.vacancies)) this.#seat(agent)
  }

  /** Gives one seat to a member on standby, unless none is ready. */
  rotate(): void {
    const [next] = this.#ready()
    const retiring = this.#nextToRetire()
    if (next === undefined || retiring === undefined) return
    if (this.weightOf(next) < this.weightOf(retiring)) return
    this.#retire(retiring)
    this.#seat(next)
  }

  /**
   * Ends the calls of those in `set`, and of those that have been too light for a seat for long
   * enough. An open room also takes silent members off standby, which R17 may keep from expiring.
   */
  dismissStandby(set: readonly ValidatorEntry[]): void {
    const keys = new Set(set.map(keyOf))
    const { genesis, height } = this
    const needed = this.#neededWeight
    const calls = this.standby.filter(call => !keys.has(keyOf(call)))
    this.standby = []
    this.held = this.held.filter(call => !keys.has(keyOf(call)))
    for (const call of calls) {
      const agent = this.#members.get(keyOf(call))!
      const isOverdue = height >= call.calledAt + answerBlocks(genesis)
      const isSilent = genesis.membership === MEMBERSHIP_OPEN && !isAlive(agent, height, genesis.heartbeatTtl)
      if (isOverdue && this.weightOf(agent) < needed) continue
      if (isOverdue && isSilent) this.hold(call)
      else this.standby.push(call)
    }
  }

  protected weightOf(member: { publicKey: Uint8Array }): number {
    return this.#weights.get(keyOf(member)) ?? 0
  }

  /** If too many calls are held, those whose turn is furthest away are dropped. */
  protected hold(call: Call): void {
    this.held = [...this.held, call].sort((a, b) => a.calledAt - b.calledAt).slice(0, MAX_HELD_CALLS)
  }

  /** Returns the members that have neither a seat nor a call, in registry order. */
  protected waiting(): AgentRecord[] {
    return this.#withoutCall([...this.#members.values()])
  }

  /** Returns the waiting members that outweigh the validator whose seat is next. */
  protected heavierThanSeated(): AgentRecord[] {
    const lightest = this.#nextToRetire() ?? this.seated[0]
    return this.waiting().filter(agent => lightest && this.weightOf(agent) > this.weightOf(lightest))
  }

  protected callHeaviest(agents: readonly AgentRecord[], count: number): void {
    for (const agent of this.#heaviestFirst(agents).slice(0, Math.max(0, count))) this.#call(agent)
  }

  /** Calls members in the order of the lap, and then of a new lap, until `wanted` returns no more. */
  protected callInTurn(isInQueue: (agent: AgentRecord) => boolean, wanted: () => number): void {
    this.#callFromLap(isInQueue, wanted)
    if (wanted() <= 0 || !this.waiting().some(isInQueue)) return
    // An election starts at most one lap.
    if (this.lap.start === this.height) return
    this.lap = this.#nextLap
    this.#callFromLap(isInQueue, wanted)
  }

  #callFromLap(isInQueue: (agent: AgentRecord) => boolean, wanted: () => number): void {
    if (wanted() <= 0) return
    const queued = [...this.waiting(), ...this.#withoutCall(this.#away)].filter(isInQueue)
    for (const { agent, place } of restOfLap(queued, this.lap, this.genesis)) {
      this.#call(agent)
      this.lap = { ...this.lap, cursor: place }
      if (wanted() <= 0) return
    }
  }

  #call(agent: AgentRecord): void {
    const call = { publicKey: agent.publicKey, calledAt: this.height }
    if (this.#members.has(keyOf(agent))) this.standby.push(call)
    else this.hold(call)
  }

  /** A held call ends when a seat goes to a member that was called well after it. */
  #seat(agent: AgentRecord): void {
    const { calledAt } = this.standby.find(call => keyOf(call) === keyOf(agent))!
    this.held = this.held.filter(call => call.calledAt + answerBlocks(this.genesis) >= calledAt)
    this.seated.push(agent)
  }

  #retire(agent: AgentRecord): void {
    this.seated = this.seated.filter(other => other !== agent)
  }

  #withoutCall(agents: readonly AgentRecord[]): AgentRecord[] {
    const placed = new Set([...this.seated, ...this.standby, ...this.held].map(keyOf))
    return agents.filter(agent => !placed.has(keyOf(agent)))
  }

  /** The least weight with which a member can take the next seat. */
  get #neededWeight(): number {
    const retiring = this.vacancies > 0 ? undefined : this.#nextToRetire()
    return retiring === undefined ? 1 : this.weightOf(retiring)
  }

  /** Equal weights keep their order. */
  #heaviestFirst(agents: readonly AgentRecord[]): AgentRecord[] {
    return agents.toSorted((a, b) => this.weightOf(b) - this.weightOf(a))
  }

  #isReady(agent: AgentRecord): boolean {
    return isAlive(agent, this.height, readyBlocks(this.genesis))
  }

  /** Returns the members on standby that can take a seat now, best first. */
  #ready(): AgentRecord[] {
    const called = this.standby.map(call => this.#members.get(keyOf(call))!)
    return this.#heaviestFirst(
      called.filter(agent => this.weightOf(agent) > 0 && !this.seated.includes(agent) && this.#isReady(agent))
    )
  }

  /** Returns the lightest validator, and among equals the longest seated. The authority stays. */
  #nextToRetire(): AgentRecord | undefined {
    const others = this.seated.filter(({ publicKey }) => !equalBytes(publicKey, this.genesis.authority))
    return others.toSorted((a, b) => this.weightOf(a) - this.weightOf(b))[0]
  }
}
