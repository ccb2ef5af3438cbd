/**
 * R20: in a room with more members than seats, only a committee votes.
 *
 * The members without a seat wait in a queue (seatQueue.ts) and send heartbeats rarely, so the
 * chain does not know whether they are still there. The next few are therefore *called*: they go
 * on standby, and get a seat only with a recent heartbeat. A hall in which most phones are locked
 * then still has a committee that votes.
 *
 * Where weights differ, a seat never goes to a lighter member, so the heaviest members end up
 * seated and only equals take turns. Otherwise many small deposits could outvote a large one.
 */
import { cachedHex, equalBytes } from '../encoding/bytes'
import { MAX_STANDBY, ROTATION_BLOCKS, STANDBY_MEMBERS, WAITING_LIFETIMES } from '../limits'
import type { AgentRecord, Genesis, ValidatorEntry } from '../schema'
import { expectedAgents, isListed } from '../state/attendance'
import { spaceOf } from '../state/provedSpace'
import { guestsOf, seatingOf, standbyKeys } from '../state/seating'
import type { Lap, Seating } from '../state/seating'
import { isAlive } from '../state/worldState'
import type { StateReader, WorldState } from '../state/worldState'
import { newLap, restOfLap } from './seatQueue'
import { agentsWithWeight, MEMBERSHIP_OPEN, MEMBERSHIP_STAKE, selectCommittee } from './validatorSet'

const keyOf = ({ publicKey }: { publicKey: Uint8Array }): string => cachedHex(publicKey)

/** Returns the number of blocks between two changes of a seat, which is a whole number of epochs. */
export const rotationPeriod = ({ epochLength }: Pick<Genesis, 'epochLength'>): number =>
  epochLength * Math.ceil(ROTATION_BLOCKS / epochLength)

/** A member on standby needs a heartbeat of at most this age for a seat, and has this long to send one. */
const answerBlocks = ({ heartbeatTtl }: Genesis): number => Math.ceil(heartbeatTtl / 2)

/** The heartbeat lifetime of a member that waits in the queue. */
const waitingLifetime = ({ heartbeatTtl }: Genesis): number => WAITING_LIFETIMES * heartbeatTtl

/**
 * Returns a predicate for whether an agent on the attendance list is a member at `height`. In a
 * crowded room, the heartbeat of a member that waits in the queue lasts longer than the others.
 */
export function memberPredicate(state: StateReader, height: number, genesis: Genesis): (agent: AgentRecord) => boolean {
  const isPresent = state.presencePredicate(height, genesis.heartbeatTtl)
  const seating = seatingOf(state)
  if (seating === null) return isPresent
  const overdue = overdueCalls(state, seating, height, genesis)
  const expected = new Set([...state.decidedSets().sets.at(-1)!, ...overdue].map(keyOf))
  const isWaiting = state.presencePredicate(height, waitingLifetime(genesis))
  return agent => (expected.has(keyOf(agent)) ? isPresent(agent) : isWaiting(agent))
}

/**
 * Returns the calls whose time for an answer has passed. That time lasts until an honest proposer
 * could have included the answer (R17), or a censor could give every seat to its friends. An open
 * room does without this delay, because free keys are an easier way to its seats.
 */
function overdueCalls(state: StateReader, { standby }: Seating, height: number, genesis: Genesis): Seating['standby'] {
  const expired = standby.filter(({ calledAt }) => calledAt + answerBlocks(genesis) <= height)
  if (expired.length === 0 || genesis.membership === MEMBERSHIP_OPEN) return expired
  const honestProposerSince = state.honestProposerSince()
  return expired.filter(({ calledAt }) => calledAt + answerBlocks(genesis) / 2 <= honestProposerSince)
}

/**
 * Whether the agent takes part in the rounds. In a crowded room, that takes a place in one of the
 * decided sets, or a turn as a guest proposer.
 */
export function isOnCommittee(state: WorldState, publicKey: Uint8Array): boolean {
  const seating = seatingOf(state)
  return (
    seating === null ||
    state.sets.some(({ weights }) => weights.has(cachedHex(publicKey))) ||
    guestsOf(seating).some(guest => equalBytes(guest.publicKey, publicKey))
  )
}

/**
 * Returns the lifetime, in blocks, that the agent's heartbeats must keep to in this state.
 * @param shortest the lifetime for agents that vote or propose
 */
export function heartbeatLifetime(
  state: WorldState,
  genesis: Genesis,
  publicKey: Uint8Array,
  shortest: number
): number {
  if (isOnCommittee(state, publicKey) || standbyKeys(seatingOf(state)!).has(cachedHex(publicKey))) return shortest
  return isListed(state, publicKey) ? waitingLifetime(genesis) : shortest
}

/** What the last block of an epoch decides. `seating` is null unless the room is crowded. */
export interface Election {
  set: readonly ValidatorEntry[]
  seating: Seating | null
}

/**
 * Decides the next validator set.
 * @param state the state of the last block of an epoch, after its transactions
 * @param members the agents that `memberPredicate` accepts
 */
export function elect(state: StateReader, members: readonly AgentRecord[], height: number, genesis: Genesis): Election {
  const last = state.decidedSets().sets.at(-1)!
  const present = members.filter(state.presencePredicate(height, genesis.heartbeatTtl))
  const select = (agents: readonly AgentRecord[]): readonly ValidatorEntry[] => {
    const set = selectCommittee(agents, spaceOf(state), height, genesis, state.knowsLeaving ? last : null)
    return set.length > 0 ? set : last
  }
  if (genesis.committeeSize === 0 || members.length <= genesis.committeeSize)
    return { set: select(present), seating: null }
  const seats = new Seats(state, members, present, height, genesis)
  const hadVacancy = seats.vacancies > 0
  seats.callStandby()
  if (hadVacancy) seats.fill()
  else if (height % rotationPeriod(genesis) === 0) seats.rotate()
  const set = seats.seated.length >= genesis.minCommittee ? seats.entries() : select(seats.seated)
  seats.dismissStandby(set)
  seats.callStandby()
  const { lap, standby } = seats
  const vacancies = genesis.committeeSize - set.length
  const guests = genesis.membership === MEMBERSHIP_STAKE ? vacancies : 0
  return { set, seating: { members: members.length, vacancies, guests, lap, standby } }
}

/**
 * Chooses the validators of a recovery checkpoint (R14) from the agents that are present. In a
 * crowded room only those with a seat follow the rounds, and elections fill the other seats later.
 * @returns the authority, followed by the others in the order in which they were seated
 */
export function survivors<T extends { agent: AgentRecord }>(present: T[], state: WorldState, genesis: Genesis): T[] {
  if (seatingOf(state) === null && present.length <= genesis.committeeSize) return present
  const byKey = new Map(present.map(entry => [keyOf(entry.agent), entry]))
  const seated = new Set([cachedHex(genesis.authority), ...state.sets.flatMap(({ weights }) => [...weights.keys()])])
  return [...seated].flatMap(key => byKey.get(key) ?? []).slice(0, genesis.committeeSize)
}

/** Returns the members that have voting weight, in registry order. */
export function weighMembers(state: WorldState, genesis: Genesis): { agent: AgentRecord; weight: number }[] {
  const members = expectedAgents(state).filter(memberPredicate(state, state.height, genesis))
  return agentsWithWeight(members, spaceOf(state), state.height, genesis.membership)
}

/** The seats and the queue of a crowded room during one election. */
class Seats {
  /** Longest seated first. */
  seated: AgentRecord[]
  standby: Seating['standby']
  lap: Lap
  readonly #members: ReadonlyMap<string, AgentRecord>
  readonly #weights: ReadonlyMap<string, number>
  readonly #nextLap: Lap

  constructor(
    state: StateReader,
    members: readonly AgentRecord[],
    present: readonly AgentRecord[],
    readonly height: number,
    readonly genesis: Genesis
  ) {
    this.#members = new Map(members.map(agent => [keyOf(agent), agent]))
    const weighed = agentsWithWeight(members, spaceOf(state), height, genesis.membership)
    this.#weights = new Map(weighed.map(({ agent, weight }) => [keyOf(agent), weight]))
    this.#nextLap = newLap(height, state.chain.seed)
    const seating = seatingOf(state)
    this.lap = seating?.lap ?? this.#nextLap
    this.standby = seating?.standby.filter(entry => this.#members.has(keyOf(entry))) ?? []
    const voters = new Map(present.filter(agent => this.#weightOf(agent) > 0).map(agent => [keyOf(agent), agent]))
    const last = state.decidedSets().sets.at(-1)!
    this.seated = last.flatMap(entry => voters.get(keyOf(entry)) ?? [])
    // The authority coordinates recovery, for which it must follow every round anyway.
    const authority = voters.get(cachedHex(genesis.authority))
    if (authority === undefined || this.seated.includes(authority)) return
    if (this.vacancies === 0) this.#retire(this.#nextToRetire()!)
    this.seated.push(authority)
  }

  get vacancies(): number {
    return this.genesis.committeeSize - this.seated.length
  }

  entries(): ValidatorEntry[] {
    return this.seated.map(agent => ({ publicKey: agent.publicKey, weight: this.#weightOf(agent) }))
  }

  /** Calls enough members to fill every vacancy and to leave `STANDBY_MEMBERS` on standby. */
  callStandby(): void {
    const wanted = (): number => Math.min(MAX_STANDBY, STANDBY_MEMBERS + this.vacancies) - this.standby.length
    if (wanted() <= 0) return
    const lightest = this.#nextToRetire() ?? this.seated[0]
    const heavier = this.#waiting().filter(agent => lightest && this.#weightOf(agent) > this.#weightOf(lightest))
    for (const agent of this.#heaviestFirst(heavier).slice(0, wanted())) this.#call(agent)
    this.#callFromLap(wanted())
    if (wanted() <= 0 || this.#waiting().length === 0 || this.lap.start === this.height) return
    this.lap = this.#nextLap
    this.#callFromLap(wanted())
  }

  fill(): void {
    this.seated.push(...this.#ready().slice(0, this.vacancies))
  }

  /** Gives one seat to a member on standby, unless none is ready. */
  rotate(): void {
    const [next] = this.#ready()
    const retiring = this.#nextToRetire()
    if (next === undefined || retiring === undefined || this.#weightOf(next) < this.#weightOf(retiring)) return
    this.#retire(retiring)
    this.seated.push(next)
  }

  /**
   * Ends the standby of those in `set`, and of those that have been too light for a seat for long
   * enough. In an open room it also ends that of silent members, which R17 may keep from expiring.
   */
  dismissStandby(set: readonly ValidatorEntry[]): void {
    const keys = new Set(set.map(keyOf))
    const retiring = this.vacancies > 0 ? undefined : this.#nextToRetire()
    const needed = retiring === undefined ? 1 : this.#weightOf(retiring)
    const { genesis, height } = this
    const mayStay = (agent: AgentRecord): boolean =>
      this.#weightOf(agent) >= needed &&
      (genesis.membership !== MEMBERSHIP_OPEN || isAlive(agent, height, genesis.heartbeatTtl))
    this.standby = this.standby.filter(
      entry =>
        !keys.has(keyOf(entry)) &&
        (height < entry.calledAt + answerBlocks(genesis) || mayStay(this.#members.get(keyOf(entry))!))
    )
  }

  #weightOf(member: { publicKey: Uint8Array }): number {
    return this.#weights.get(keyOf(member)) ?? 0
  }

  /** Equal weights keep their order. */
  #heaviestFirst(agents: readonly AgentRecord[]): AgentRecord[] {
    return agents.toSorted((a, b) => this.#weightOf(b) - this.#weightOf(a))
  }

  /** Returns the members that have neither a seat nor a call, in registry order. */
  #waiting(): AgentRecord[] {
    const placed = new Set([...this.seated, ...this.standby].map(keyOf))
    return [...this.#members.values()].filter(agent => !placed.has(keyOf(agent)))
  }

  /** Returns the members on standby that can take a seat now, best first. */
  #ready(): AgentRecord[] {
    const isReady = (agent: AgentRecord): boolean =>
      this.#weightOf(agent) > 0 &&
      !this.seated.includes(agent) &&
      isAlive(agent, this.height, answerBlocks(this.genesis))
    return this.#heaviestFirst(this.standby.map(entry => this.#members.get(keyOf(entry))!).filter(isReady))
  }

  /** Returns the lightest validator, and among equals the longest seated. The authority stays. */
  #nextToRetire(): AgentRecord | undefined {
    const others = this.seated.filter(({ publicKey }) => !equalBytes(publicKey, this.genesis.authority))
    return others.toSorted((a, b) => this.#weightOf(a) - this.#weightOf(b))[0]
  }

  #retire(agent: AgentRecord): void {
    this.seated = this.seated.filter(other => other !== agent)
  }

  #call({ publicKey }: AgentRecord): void {
    this.standby = [...this.standby, { publicKey, calledAt: this.height }]
  }

  #callFromLap(count: number): void {
    if (count <= 0) return
    const queue = restOfLap(this.#waiting(), this.lap, this.genesis.membership === MEMBERSHIP_OPEN)
    for (const { agent, place } of queue.slice(0, count)) {
      this.#call(agent)
      this.lap = { ...this.lap, cursor: place }
    }
  }
}
