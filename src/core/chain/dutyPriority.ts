/**
 * Decides which transactions go into a block first when not all pending ones fit. This is a
 * proposer policy; block validity does not depend on it.
 */
import { cachedHex, toHex } from '../encoding/bytes'
import { agentsWithWeight } from '../consensus/validatorSet'
import { MAX_VALIDATORS } from '../limits'
import { AGENT_ACTIVE, AGENT_INVITED } from '../schema'
import type { Genesis, Transaction } from '../schema'
import { spaceOf } from '../state/provedSpace'
import { seatingOf } from '../state/seating'
import { TX_EVIDENCE, TX_HEARTBEAT, TX_LEAVE, TX_SHARES, TX_VOTE_EVIDENCE } from '../transactions/dispatcher'
import type { WorldState } from '../state/worldState'
import { bodyBytesOf, CHAIN_LIMITS } from './execute'
import type { BodyLimits } from './execute'

/**
 * The transaction kinds that count as duties. A duty is a free transaction that keeps the validator
 * sets accurate: a heartbeat, a leave, a proof of disk space or evidence of equivocation.
 */
const DUTY_KINDS: ReadonlySet<number> = new Set([TX_HEARTBEAT, TX_LEAVE, TX_SHARES, TX_EVIDENCE, TX_VOTE_EVIDENCE])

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
    const active = state.agents().filter(({ status }) => status === AGENT_ACTIVE || status === AGENT_INVITED)
    const returning = agentsWithWeight(active, spaceOf(state), state.height, membership).map(({ agent }) => agent)
    const first = [...returning].sort((a, b) => a.registeredAt - b.registeredAt).slice(0, MAX_VALIDATORS)
    const last = [...returning].sort((a, b) => b.lastHeartbeat - a.lastHeartbeat).slice(0, MAX_VALIDATORS)
    known = new Set([
      ...state.sets.flatMap(({ weights }) => [...weights.keys()]),
      ...[...first, ...last, ...(seatingOf(state)?.standby ?? [])].map(({ publicKey }) => toHex(publicKey))
    ])
    prioritySendersByState.set(state, known)
  }
  return known
}

/**
 * Moves members' duties, such as heartbeats, to the front of the candidate list (R9).
 * Membership depends on heartbeats, which pay no fee. If fees alone decided, one member could fill
 * every block and become the only validator two epochs later. Each member therefore gets an equal
 * part of the block for its duties and the transactions that precede them. The member with the
 * oldest heartbeat goes first.
 * @param candidates The transactions in the order in which they would be tried.
 * @param state The parent block's state.
 * @returns The reordered list, or `candidates` itself if everything fits.
 */
export function prioritiseDuties(
  candidates: readonly Transaction[],
  state: WorldState,
  genesis: Pick<Genesis, 'membership'>,
  limits: BodyLimits
): readonly Transaction[] {
  const capacity = {
    bytes: Math.min(limits.maxBytes, CHAIN_LIMITS.maxBytes),
    count: Math.min(limits.maxTransactions, CHAIN_LIMITS.maxTransactions)
  }
  const totalBytes = (): number => candidates.reduce((sum, transaction) => sum + bodyBytesOf(transaction), 0)
  if (candidates.length <= capacity.count && totalBytes() <= capacity.bytes) return candidates
  const members = prioritySenders(state, genesis)
  const share = {
    bytes: Math.floor(capacity.bytes / members.size),
    count: Math.max(1, Math.floor(capacity.count / members.size))
  }
  const bySender = new Map<string, Transaction[]>()
  for (const transaction of candidates) {
    const sender = cachedHex(transaction.sender)
    // Skip nonces that are already used. A transaction stays in the mempool until the block that
    // includes it is final.
    if (!members.has(sender) || transaction.nonce < (state.agent(transaction.sender)?.nonce ?? 0)) continue
    const known = bySender.get(sender)
    if (known === undefined) bySender.set(sender, [transaction])
    else known.push(transaction)
  }
  const first = [...bySender.values()]
    .map(transactions => ({
      silentSince: state.agent(transactions[0]!.sender)?.lastHeartbeat ?? 0,
      transactions: upToDuties(transactions, share)
    }))
    .sort((a, b) => a.silentSince - b.silentSince)
    .flatMap(({ transactions }) => transactions)
  const chosen = new Set(first)
  return [...first, ...candidates.filter(transaction => !chosen.has(transaction))]
}

/**
 * Returns one sender's transactions in nonce order, ending with a duty (a membership transaction
 * such as a heartbeat). The list ends at the last duty that fits in the block space reserved for
 * this sender. Earlier transactions are included because the duty's nonce depends on them. A duty
 * with the sender's next nonce is always included, even if it exceeds the reserved space.
 */
function upToDuties(transactions: readonly Transaction[], share: { bytes: number; count: number }): Transaction[] {
  const byNonce = [...transactions].sort((a, b) => a.nonce - b.nonce).slice(0, share.count)
  let bytes = 0
  let end = 0
  for (const [i, transaction] of byNonce.entries()) {
    bytes += bodyBytesOf(transaction)
    if (i > 0 && bytes > share.bytes) break
    if (DUTY_KINDS.has(transaction.kind)) end = i + 1
  }
  return byNonce.slice(0, end)
}
