/**
 * R20: in a room with more members than seats, only a committee votes. This file decides who is a
 * member and holds the elections. seats.ts fills the seats, from the queue in seatQueue.ts.
 */
import { cachedHex, equalBytes } from '../encoding/bytes.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import { SeatsOfRules8 } from '../oldRules/seatsOfRules8.ts'
import { AGENT_ACTIVE, AGENT_LEFT } from '../schema.ts'
import type { AgentRecord, Genesis, ValidatorEntry } from '../schema.ts'
import { expectedAgents, isListed } from '../state/attendance.ts'
import { spaceOf } from '../state/provedSpace.ts'
import { calledKeys, guestsOf, seatingOf } from '../state/seating.ts'
import type { Seating } from '../state/seatingSchema.ts'
import type { StateReader, WorldState } from '../state/worldState.ts'
import { hasLightMark } from '../transactions/lightMark.ts'
import { anchorOf, withAnchorSeat } from './anchor.ts'
import { keyOf, Seats } from './seats.ts'
import type { Electorate } from './seats.ts'
import { answerBlocks, awayLifetime, readyBlocks, rotationPeriod, waitingLifetime } from './seatTiming.ts'
import { agentsWithWeight, MEMBERSHIP_OPEN, MEMBERSHIP_STAKE, selectCommittee } from './validatorSet.ts'

/**
 * Returns a predicate for whether an agent on the attendance list is a member at `height`. In a
 * crowded room, the heartbeat of a member that waits in the queue lasts longer than the others.
 */
export function memberPredicate(state: StateReader, height: number, genesis: Genesis): (agent: AgentRecord) => boolean {
  const isPresent = state.presencePredicate(height, genesis.heartbeatTtl)
  const seating = seatingOf(state)
  if (seating === null) return isPresent
  const overdue = overdueCalls(state, seating, height, genesis)
  const expected = new Set([...state.decidedSets().sets.at(-1)!, ...overdue, ...seating.held].map(keyOf))
  const isWaiting = state.presencePredicate(height, waitingLifetime(genesis))
  return agent => (expected.has(keyOf(agent)) ? isPresent(agent) : isWaiting(agent))
}

/**
 * Returns a predicate for whether an agent that is no member keeps its place in the queue, and so
 * stays on the attendance list. One that has missed a call or lost its seat by silence does not,
 * because its heartbeat would make it a waiting member again.
 */
export function awayPredicate(state: StateReader, height: number, genesis: Genesis): (agent: AgentRecord) => boolean {
  if (!state.features.fairQueue || seatingOf(state) === null) return () => false
  return agent => {
    const age = height - agent.lastHeartbeat
    if (age > awayLifetime(genesis)) return false
    return agent.status === AGENT_LEFT
      ? !hasLightMark(agent)
      : agent.status === AGENT_ACTIVE && age > waitingLifetime(genesis)
  }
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

/** Whether the agent is on standby and due for a seat within two rotations. */
export function isNextForSeat(state: WorldState, publicKey: Uint8Array): boolean {
  const seating = seatingOf(state)
  return seating?.standby.slice(0, seating.vacancies + 2).some(call => equalBytes(call.publicKey, publicKey)) === true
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
  if (isOnCommittee(state, publicKey)) return shortest
  const isCalled = calledKeys(seatingOf(state)!).has(cachedHex(publicKey))
  if (!isCalled) return isListed(state, publicKey) ? waitingLifetime(genesis) : shortest
  if (!state.features.fairQueue) return shortest
  // With three heartbeats per lifetime, a member that has been called is ready at every election.
  return Math.min(shortest, 3 * (readyBlocks(genesis) - 1))
}

/** What the last block of an epoch decides. `seating` is null unless the room is crowded. */
export interface Election {
  set: readonly ValidatorEntry[]
  seating: Seating | null
}

/**
 * Decides the next validator set. An anchor is in it if and only if it is in the last one (R23). Its
 * heartbeats do not count, because proposers could censor them, or include one after it has stopped.
 * @param state the state of the last block of an epoch, after its transactions
 * @param members the agents that `memberPredicate` accepts
 */
export function elect(state: StateReader, members: readonly AgentRecord[], height: number, genesis: Genesis): Election {
  const isPresent = state.presencePredicate(height, genesis.heartbeatTtl)
  const anchor = anchorOf(genesis)
  if (anchor === null) return electAmong(state, { members, present: members.filter(isPresent) }, height, genesis)
  const seat = state
    .decidedSets()
    .sets.at(-1)!
    .find(entry => keyOf(entry) === anchor)
  const seated = seat === undefined ? [] : [state.agent(seat.publicKey)!]
  const others = members.filter(agent => keyOf(agent) !== anchor)
  const candidates = { members: [...seated, ...others], present: [...seated, ...others.filter(isPresent)] }
  const { set, seating } = electAmong(state, candidates, height, genesis)
  return { set: seat === undefined ? set : withAnchorSeat(set, seat, seatLimit(genesis)), seating }
}

/** Returns the greatest size of a validator set. */
export const seatLimit = ({ committeeSize }: Genesis): number => committeeSize || MAX_VALIDATORS

function seatsFor(state: StateReader, electorate: Omit<Electorate, 'away'>, height: number, genesis: Genesis): Seats {
  if (!state.features.fairQueue) return new SeatsOfRules8(state, { ...electorate, away: [] }, height, genesis)
  const isAway = awayPredicate(state, height, genesis)
  const memberKeys = new Set(electorate.members.map(keyOf))
  const away = expectedAgents(state).filter(each => isAway(each) && !memberKeys.has(keyOf(each)))
  return new Seats(state, { ...electorate, away }, height, genesis)
}

function electAmong(
  state: StateReader,
  { members, present }: Omit<Electorate, 'away'>,
  height: number,
  genesis: Genesis
): Election {
  const last = state.decidedSets().sets.at(-1)!
  const select = (agents: readonly AgentRecord[]): readonly ValidatorEntry[] => {
    const set = selectCommittee(agents, spaceOf(state), height, genesis, state.features.guardedExpiry ? last : null)
    return set.length > 0 ? set : last
  }
  if (genesis.committeeSize === 0 || members.length <= genesis.committeeSize)
    return { set: select(present), seating: null }
  const seats = seatsFor(state, { members, present }, height, genesis)
  const hadVacancy = seats.vacancies > 0
  seats.callStandby()
  if (hadVacancy) seats.fill()
  else if (height % rotationPeriod(genesis) === 0) seats.rotate()
  const set = seats.seated.length >= genesis.minCommittee ? seats.entries() : select(seats.seated)
  seats.dismissStandby(set)
  seats.callStandby()
  const { lap, standby, held } = seats
  const vacancies = genesis.committeeSize - set.length
  const guests = genesis.membership === MEMBERSHIP_STAKE ? vacancies : 0
  return { set, seating: { members: members.length, vacancies, guests, lap, standby, held } }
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
