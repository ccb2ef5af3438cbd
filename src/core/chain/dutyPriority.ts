/**
 * Decides which transactions go into a block first when not all pending ones fit. This is a
 * proposer policy; block validity does not depend on it.
 */
import { cachedHex, fromHex } from '../encoding/bytes.ts'
import { agentsWithWeight, MEMBERSHIP_SPACE, MEMBERSHIP_STAKE } from '../consensus/validatorSet.ts'
import { MAX_BLOCK_POSTS, MAX_VALIDATORS } from '../limits.ts'
import { AGENT_ACTIVE, AGENT_INVITED } from '../schema.ts'
import type { AgentRecord, Genesis, Transaction } from '../schema.ts'
import { AgentOrdering, agentsWithKeys } from '../state/agentOrdering.ts'
import type { PlacedAgent } from '../state/agentOrdering.ts'
import { spaceOf } from '../state/provedSpace.ts'
import { seatingOf } from '../state/seating.ts'
import {
  TX_EVIDENCE,
  TX_HEARTBEAT,
  TX_LEAVE,
  TX_POST,
  TX_SHARES,
  TX_VOTE_EVIDENCE
} from '../transactions/dispatcher.ts'
import type { WorldState } from '../state/worldState.ts'
import { bodyBytesOf, CHAIN_LIMITS } from './execute.ts'
import type { BodyLimits } from './execute.ts'

/**
 * The transaction kinds that count as duties. A duty is a free transaction that keeps the validator
 * sets accurate: a heartbeat, a leave, a proof of disk space or evidence of equivocation.
 */
const DUTY_KINDS: ReadonlySet<number> = new Set([TX_HEARTBEAT, TX_LEAVE, TX_SHARES, TX_EVIDENCE, TX_VOTE_EVIDENCE])

const mayReturn = ({ status }: AgentRecord): boolean => status === AGENT_ACTIVE || status === AGENT_INVITED

const EARLIEST_REGISTERED = new AgentOrdering(agent => (mayReturn(agent) ? -agent.registeredAt : null))
const LATEST_HEARTBEAT = new AgentOrdering(agent => (mayReturn(agent) ? agent.lastHeartbeat : null))
const DEPOSITORS = new AgentOrdering(agent => (mayReturn(agent) && agent.deposit > 0n ? 0 : null))

const prioritySendersByState = new WeakMap<WorldState, ReadonlySet<string>>()

/**
 * Returns the public keys (hex) of the senders whose duties, such as heartbeats, have priority.
 * They are the members of all decided validator sets and those on standby, plus some other agents
 * that have voting weight. Those agents must be able to rejoin with a heartbeat, or an attacker who fills blocks
 * with paid transactions could push out the validators one by one.
 * Two groups of up to `MAX_VALIDATORS` such agents are included: the earliest registered, which a
 * flood of new keys cannot displace, and those with the latest heartbeats, in case the first group
 * has left permanently.
 * @param state The state of a final block or of a block to build on.
 */
export function prioritySenders(state: WorldState, { membership }: Pick<Genesis, 'membership'>): ReadonlySet<string> {
  let known = prioritySendersByState.get(state)
  if (known === undefined) {
    const active = shortlist(state, membership)
      .map(({ record }) => record)
      .filter(mayReturn)
    const returning = agentsWithWeight(active, spaceOf(state), state.height, membership).map(({ agent }) => agent)
    const first = [...returning].sort((a, b) => a.registeredAt - b.registeredAt).slice(0, MAX_VALIDATORS)
    const last = [...returning].sort((a, b) => b.lastHeartbeat - a.lastHeartbeat).slice(0, MAX_VALIDATORS)
    known = new Set([
      ...state.sets.flatMap(({ weights }) => [...weights.keys()]),
      ...[...first, ...last, ...(seatingOf(state)?.standby ?? [])].map(({ publicKey }) => cachedHex(publicKey))
    ])
    prioritySendersByState.set(state, known)
  }
  return known
}

/**
 * Returns, in registry order, a few agents among which `prioritySenders` finds both of its groups.
 * Where every agent has voting weight, they are the groups themselves.
 */
function shortlist(state: WorldState, membership: number): PlacedAgent[] {
  if (membership === MEMBERSHIP_STAKE) return DEPOSITORS.atLeast(state)
  if (membership === MEMBERSHIP_SPACE) return spaceOwners(state)
  const groups = [EARLIEST_REGISTERED, LATEST_HEARTBEAT].flatMap(ordering => ordering.top(state, MAX_VALIDATORS))
  const byPosition = new Map(groups.map(agent => [agent.position, agent]))
  return [...byPosition.values()].sort((a, b) => a.position - b.position)
}

/** Until enough disk space has been proved, the founders take the place of its owners. */
function spaceOwners(state: WorldState): PlacedAgent[] {
  const space = spaceOf(state)
  if (!('proved' in space))
    return agentsWithKeys(
      state,
      space.map(({ owner }) => owner)
    )
  if (space.proved === null) return EARLIEST_REGISTERED.atLeast(state, 0)
  return agentsWithKeys(
    state,
    [...space.proved.keys()].map(key => fromHex(key)!)
  )
}

/** The three things of which a block holds a limited amount. */
interface BlockSpace {
  bytes: number
  count: number
  posts: number
}

/** One member's pending transactions, in nonce order. */
interface MemberQueue {
  transactions: Transaction[]
  lastHeartbeat: number
}

/** A node sends this many heartbeats per lifetime, so a member that has been silent for longer has one due. */
const HEARTBEATS_PER_LIFETIME = 3

const isDuty = ({ kind }: Transaction): boolean => DUTY_KINDS.has(kind)

/**
 * Moves members' duties, such as heartbeats, to the front of the candidate list (R9).
 * Membership depends on heartbeats, which pay no fee. If fees alone decided, one member could fill
 * every block, or only its quota of posts, and become the only validator two epochs later. Each member
 * with a duty therefore gets an equal part of the block for it and the transactions that precede it.
 * The member with the oldest heartbeat goes first.
 * @param candidates The transactions in the order in which they would be tried.
 * @param state The parent block's state.
 * @returns The reordered list, or `candidates` itself if everything fits.
 */
export function prioritiseDuties(
  candidates: readonly Transaction[],
  state: WorldState,
  genesis: Pick<Genesis, 'membership' | 'heartbeatTtl'>,
  limits: BodyLimits
): readonly Transaction[] {
  const capacity = {
    bytes: Math.min(limits.maxBytes, CHAIN_LIMITS.maxBytes),
    count: Math.min(limits.maxTransactions, CHAIN_LIMITS.maxTransactions),
    posts: MAX_BLOCK_POSTS
  }
  if (countFitting(candidates, capacity) === candidates.length) return candidates
  const hasDuty = ({ transactions, lastHeartbeat }: MemberQueue): boolean => {
    // A long queue can keep the heartbeat out of the mempool, so a proposer cannot wait to see it.
    const isHeartbeatDue = (state.height - lastHeartbeat) * HEARTBEATS_PER_LIFETIME > genesis.heartbeatTtl
    return isHeartbeatDue || transactions.some(isDuty)
  }
  const queues = memberQueues(candidates, state, prioritySenders(state, genesis)).filter(hasDuty)
  if (queues.length === 0) return candidates
  const share = {
    bytes: Math.floor(capacity.bytes / queues.length),
    count: Math.floor(capacity.count / queues.length),
    posts: Math.floor(capacity.posts / queues.length)
  }
  const first = queues
    .sort((a, b) => a.lastHeartbeat - b.lastHeartbeat)
    .flatMap(({ transactions }) => towardsDuties(transactions, share))
  const chosen = new Set(first)
  return [...first, ...candidates.filter(transaction => !chosen.has(transaction))]
}

function memberQueues(
  candidates: readonly Transaction[],
  state: WorldState,
  members: ReadonlySet<string>
): MemberQueue[] {
  const bySender = new Map<string, MemberQueue>()
  for (const transaction of candidates) {
    const sender = cachedHex(transaction.sender)
    if (!members.has(sender)) continue
    const { nonce = 0, lastHeartbeat = 0 } = state.agent(transaction.sender) ?? {}
    // A transaction stays in the mempool until the block that includes it is final.
    if (transaction.nonce < nonce) continue
    const queue = bySender.get(sender) ?? { transactions: [], lastHeartbeat }
    queue.transactions.push(transaction)
    bySender.set(sender, queue)
  }
  const queues = [...bySender.values()]
  for (const { transactions } of queues) transactions.sort((a, b) => a.nonce - b.nonce)
  return queues
}

/**
 * Returns the start of a member's queue that gets priority. It ends with the last duty or, if that is
 * out of reach, where the share ends, so that a later block reaches the duty. The first transaction is
 * always included, even if it exceeds the share.
 */
function towardsDuties(transactions: readonly Transaction[], share: BlockSpace): Transaction[] {
  const lastDuty = transactions.findLastIndex(isDuty)
  const needed = lastDuty === -1 ? transactions : transactions.slice(0, lastDuty + 1)
  return needed.slice(0, Math.max(1, countFitting(needed, share)))
}

/** Returns how many transactions, from the first on, fit into the space together. */
function countFitting(transactions: readonly Transaction[], space: BlockSpace): number {
  let bytes = 0
  let posts = 0
  for (const [index, transaction] of transactions.entries()) {
    bytes += bodyBytesOf(transaction)
    if (transaction.kind === TX_POST) posts++
    const fits = index < space.count && bytes <= space.bytes && posts <= space.posts
    if (!fits) return index
  }
  return transactions.length
}
