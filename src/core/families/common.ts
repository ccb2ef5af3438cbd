/**
 * Helpers for proposer ranking, slot timing and payouts. Most consensus families (rules for ranking
 * proposers) share them. A family that needs different behaviour provides its own versions.
 */
import { compareBytes, equalBytes } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { SETTLING_BLOCKS } from '../limits.ts'
import { memo } from '../memo.ts'
import { lastResortByFullScan } from '../oldRules/registryScans.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { AGENT_PENALISED } from '../schema.ts'
import type { AgentRecord, ChainConfig, Genesis, Header } from '../schema.ts'
import { expectedAgents } from '../state/attendance.ts'
import { guestsOf, seatingOf } from '../state/seating.ts'
import type { Seating } from '../state/seatingSchema.ts'
import type { WorldState } from '../state/worldState.ts'
import type { Family, Payout, RankedProposer, RoundClock, Turn } from './family.ts'
import { gridTimestamp } from './grid.ts'

export const NO_CLAIM = new Uint8Array(0)

const isUnpenalised = ({ status }: AgentRecord): boolean => status !== AGENT_PENALISED

/** A guest is ranked this many blocks after its call, which gives its node time to join the rounds. */
const GUEST_NOTICE_BLOCKS = 2

/** Returns the agents that propose in a crowded room (R20), in registry order. */
function committeeProposers(parent: WorldState, seating: Seating): AgentRecord[] {
  const guests = guestsOf(seating).filter(({ calledAt }) => calledAt + GUEST_NOTICE_BLOCKS <= parent.height)
  const members = [...parent.decidedSets().sets[0]!, ...guests]
  const positions = new Set(members.map(({ publicKey }) => parent.positionOf(publicKey)!))
  return [...positions].sort((a, b) => a - b).map(position => parent.agentAt(position))
}

/**
 * Returns the agents that are alive, meaning that they have a recent heartbeat. In a crowded room,
 * it returns only those on the committee.
 * A chain must be able to resume after every heartbeat has expired, so there are two fallbacks. The
 * first is the unpenalised agents that were alive most recently. The second is all unpenalised
 * agents. Before rules version 7 the state does not record which agents were alive most recently,
 * so only the second fallback applies.
 */
export function eligibleAgents(parent: WorldState, ttl: number): readonly AgentRecord[] {
  const isPresent = parent.presencePredicate(parent.height + 1, ttl)
  const seating = seatingOf(parent)
  const committee = seating === null ? [] : committeeProposers(parent, seating)
  const seated = committee.filter(isPresent)
  if (seated.length > 0) return seated
  // Free keys without a seat could otherwise put any number of absent proposers before the anchor (R23).
  const silent = parent.features.anchor ? committee.filter(isUnpenalised) : []
  if (silent.length > 0) return silent
  const agents = expectedAgents(parent)
  const alive = agents.filter(isPresent)
  if (alive.length > 0) return alive
  const last = agents.filter(isUnpenalised)
  return last.length > 0 ? last : parent.agents().filter(isUnpenalised)
}

/** The highest rank, because a header stores its rank as a u32. */
export const MAX_RANK = 0xffff_ffff

function isSettled({ registeredAt }: AgentRecord, parent: WorldState): boolean {
  return registeredAt === 0 || registeredAt + SETTLING_BLOCKS <= parent.height + 1
}

/**
 * Returns the agents that may be ranked as proposers of the next block h. These are the eligible
 * agents that registered at height h − 3 or earlier. If there are none, all eligible agents are
 * returned.
 * A rank must not depend on anything that a proposer can choose (R1), and a proposer can choose its
 * key. The ranking for block h comes from the random beacon of height h − 2. A key registered in
 * block h − 1 could therefore have been chosen to rank first.
 */
export function settledAgents(parent: WorldState, ttl: number): readonly AgentRecord[] {
  const eligible = eligibleAgents(parent, ttl)
  const settled = eligible.filter(agent => isSettled(agent, parent))
  return settled.length > 0 ? settled : eligible
}

/**
 * Returns a proposer's lottery ticket. The lowest ticket ranks first.
 * @param rankSeed the random beacon value from two heights earlier on the block's own branch
 */
export function ticketOf(rankSeed: Uint8Array, proposer: Uint8Array): Uint8Array {
  return taggedHash('rank', rankSeed, proposer)
}

export function byTicket(a: RankedProposer, b: RankedProposer): number {
  return compareBytes(a.ticket, b.ticket)
}

/** Ranks proposers by ascending ticket. The result does not depend on the input order. */
export function lowestTicketFirst(rankSeed: Uint8Array, proposers: readonly Uint8Array[]): RankedProposer[] {
  return proposers.map(publicKey => ({ publicKey, ticket: ticketOf(rankSeed, publicKey) })).sort(byTicket)
}

export function rankIn(ranking: readonly RankedProposer[], publicKey: Uint8Array): number | null {
  const rank = ranking.findIndex(proposer => equalBytes(proposer.publicKey, publicKey))
  return rank === -1 ? null : rank
}

/**
 * The fallback proposers, which may propose only after the agents in the normal proposer ranking.
 * `positionOf` returns -1 for an agent that is not a fallback proposer.
 */
interface LastResort {
  readonly count: number
  positionOf(publicKey: Uint8Array): number
}

/**
 * Orders the fallback proposers, which are all unpenalised agents outside the normal proposer
 * ranking. Validators come first, ordered by lottery ticket. Nothing can be finalised without
 * validators, so they should not wait behind thousands of departed agents. The other agents follow
 * in registration order, so that choosing a key cannot improve an agent's position.
 * Such an agent's position is the number of validators plus its own registry index, which spares
 * reading the whole registry. The positions of ranked agents, validators and penalised agents stay
 * unused.
 */
function lastResort(parent: WorldState, ranked: readonly RankedProposer[]): LastResort {
  const inTicketOrder = (keys: readonly Uint8Array[]) => lowestTicketFirst(parent.chain.previousSeed, keys)
  if (!parent.features.attendanceList) return lastResortByFullScan(parent, ranked, inTicketOrder)
  const validators = (parent.decidedSets().sets[0] ?? []).map(({ publicKey }) => publicKey)
  const unranked = validators.filter(
    key => rankIn(ranked, key) === null && parent.agent(key)?.status !== AGENT_PENALISED
  )
  const first = inTicketOrder(unranked)
  return {
    count: first.length + parent.agentCount,
    positionOf(publicKey) {
      const validatorPosition = rankIn(first, publicKey)
      const position = validatorPosition === null ? parent.positionOf(publicKey) : null
      if (position === null || parent.agentAt(position).status === AGENT_PENALISED) return validatorPosition ?? -1
      return first.length + position
    }
  }
}

/** Returns the first of start, start + step, start + 2 · step, … that is at least `min`. */
function nextInSteps(start: number, step: number, min: number): number {
  return start + Math.max(0, Math.ceil((min - start) / step)) * step
}

/**
 * Returns an agent's first rank at or above `minRank` (default 0), or null if the agent is
 * penalised or unregistered. An agent holds rank r exactly when `lookup(agent, r)` returns r.
 */
type RankLookup = (publicKey: Uint8Array, minRank?: number) => number | null

/**
 * Gives every unpenalised agent a turn to propose (R1). The ranked agents come first, and all
 * others follow as fallback proposers. Without those, the chain would halt if all ranked agents
 * left, because an agent can join the ranking only through a transaction in a new block.
 * The order repeats without end, because in some families a rank stands for a time slot, and a node
 * that missed its slot needs a later one. Each pass through the n ranked agents is followed by at
 * most n fallback turns. Neither group therefore waits long for the other, however many agents have
 * left.
 * @param ranked best first; must not be empty while any agent is unpenalised
 * @param from the first rank to assign
 */
export function createRankLookup(parent: WorldState, ranked: readonly RankedProposer[], from = 0): RankLookup {
  let others: LastResort | null = null
  // The highest rank from which a search for an agent's next rank may start. With n agents, that
  // next rank is at most 4n ranks later, so the result stays within MAX_RANK.
  const maxStartRank =
    MAX_RANK - 4 * (parent.agentCount + (parent.features.attendanceList ? parent.currentSet.weights.size : 0))
  return (publicKey, minRank = 0) => {
    const min = Math.max(0, Math.min(minRank, maxStartRank) - from)
    const position = rankIn(ranked, publicKey)
    if (position !== null && position >= min) return from + position
    others ??= lastResort(parent, ranked)
    const lastResortPerLap = Math.min(ranked.length, others.count)
    const lap = ranked.length + lastResortPerLap
    if (position !== null) return from + nextInSteps(position, lap, min)
    const other = others.positionOf(publicKey)
    if (other === -1) return null
    const passed = Math.floor(min / lap) * lastResortPerLap + Math.max(0, (min % lap) - ranked.length)
    const turn = nextInSteps(other, others.count, passed)
    return from + Math.floor(turn / lastResortPerLap) * lap + ranked.length + (turn % lastResortPerLap)
  }
}

/**
 * Checks a header's proposer rank when every node can compute the ranks from the state (see
 * `checkTurn`). The header must carry the proposer's rank. Its `claim` field (evidence for the
 * rank) must be empty.
 */
export function checkKnownRank(rank: number | null, header: Header): Failure | null {
  if (rank !== header.rank) return fail('bad-rank', 'the proposer does not hold this rank')
  return header.claim.length === 0
    ? null
    : fail('bad-claim', 'the header carries a claim, but this family does not use claims')
}

/** Wraps `compute` so that it runs once per parent state. */
export const cachePerParent = <T extends NonNullable<unknown> | null>(compute: (parent: WorldState) => T) =>
  memo(compute)

/**
 * Returns the start time of a rank's slot when slots count from the start of the round (R2, R3).
 */
export function slotAfterStart(rank: number, clock: RoundClock): number {
  return clock.start + rank * clock.slotMs
}

/**
 * Returns the first proposer rank whose time slot had not yet ended when this node entered the
 * round. It applies when slots count from the parent block's time. Earlier ranks count as missed.
 * They keep their order but are due immediately.
 * The elapsed time is measured in the current slot length, which grows while finality lags. With
 * the shorter configured length, two validators that enter a late round at slightly different times
 * would disagree by several ranks. One would skip ranks that the other still waits for, and both
 * would notarise several blocks.
 */
export function firstOpenRank({ start, dueAt, slotMs }: RoundClock): number {
  return Math.max(0, Math.floor((start - dueAt) / slotMs))
}

/**
 * Returns the start time of a rank's slot when slots count from the parent's time (R2, R3). Works
 * like `slotAfterStart`, but counts from the rank that `firstOpenRank` returns.
 */
export function slotStart(rank: number, clock: RoundClock): number {
  return clock.start + Math.max(0, rank - firstOpenRank(clock)) * clock.slotMs
}

/**
 * Pays all fees and the block reward to the proposer. The reward is capped by the treasury's
 * balance.
 */
export function allToProposer(reward: bigint, proposer: Uint8Array, fees: bigint, treasury: bigint): readonly Payout[] {
  return [{ to: proposer, amount: fees + (treasury < reward ? treasury : reward) }]
}

/**
 * Returns default implementations of the `Family` properties that most families have in common.
 * Spread the result and override what differs.
 */
export function familyDefaults(config: ChainConfig, genesis: Genesis) {
  const { blockIntervalMs } = config
  return {
    config,
    voting: 'rank' as const,
    compact: false,
    heartbeatTtl: genesis.heartbeatTtl,
    producersAsk: false,
    graceSlots: 0,
    deadlineMs: 30_000,
    tasteSlots: 0,
    compare: (a: Header, b: Header): number => a.rank - b.rank,
    voteTime: (_parent: WorldState, header: Header, clock: RoundClock): number => slotAfterStart(header.rank, clock),
    dueAt: (parent: WorldState): number => parent.timestamp + blockIntervalMs,
    timestamp: (parent: WorldState, _turn: Turn, now: number): number =>
      gridTimestamp(genesis.time, blockIntervalMs, parent, now),
    payouts: (_parent: WorldState, proposer: Uint8Array, fees: bigint, treasury: bigint): readonly Payout[] =>
      allToProposer(genesis.blockReward, proposer, fees, treasury),
    missed: (): readonly Uint8Array[] => [],
    initialMemory: (): Uint8Array => NO_CLAIM,
    advance: (): Uint8Array | null => null
  } satisfies Partial<Family>
}
