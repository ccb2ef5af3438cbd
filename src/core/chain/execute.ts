/**
 * The block state transition. Building and validating a block run the same steps, so they cannot
 * disagree. The steps apply the transactions in order, pay the fees and the reward, select the next
 * validator set if an epoch ends, and update the state's record of the chain.
 */
import { cachedHex, equalBytes, u32le } from '../encoding/bytes.ts'
import { PostQuota, settleChannels } from '../channels/blockRules.ts'
import { awayPredicate, elect, memberPredicate } from '../consensus/committee.ts'
import { epochOf, isLastOfEpoch } from '../consensus/validatorSet.ts'
import { taggedHash } from '../crypto/hash.ts'
import type { VrfScheme } from '../crypto/vrfScheme.ts'
import type { PendingHeader, Turn } from '../families/family.ts'
import type { FamilyOf } from '../families/registry.ts'
import { IndexedHeap } from '../indexedHeap.ts'
import { BLOCK_HEADROOM_BYTES, MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '../limits.ts'
import { isLoneRegistration } from '../oldRules/loneRegistration.ts'
import { assert, fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import { Transaction, TransactionList } from '../schema.ts'
import type { AgentRecord, Genesis, Header } from '../schema.ts'
import { transactionRoot } from '../crypto/signing.ts'
import { expectedAgents } from '../state/attendance.ts'
import { settleAttendance } from '../state/attendanceUpdate.ts'
import { beginBlock, sharedBlockStart } from '../state/blockStart.ts'
import { recordDrama } from '../state/drama.ts'
import { rewardWeightsOf } from '../state/miningPool.ts'
import { settleSpace } from '../state/provedSpace.ts'
import { writeSeating } from '../state/seating.ts'
import type { TransactionContext } from '../transactions/rule.ts'
import { applyTransaction, checkTransaction, TX_REGISTER } from '../transactions/dispatcher.ts'
import { isImmediateLeave, isLightRegistration } from '../transactions/lightRegistration.ts'
import { activeAlliances } from '../state/trust.ts'
import type { StateEdit, WorldState } from '../state/worldState.ts'
import { settleEndorsements } from './settleEndorsements.ts'

/**
 * If a block comes at least this many block intervals after its parent, the state records a
 * `partitionHealed` event. Such a long gap suggests that the chain lacked a quorum or was isolated.
 */
const SILENT_INTERVALS = 15

/** The parameters and rules that are the same for every block of a network. */
export interface ChainRules {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  /**
   * Returns the consensus family (the rule for ranking proposers) for the block built on a given
   * state.
   */
  readonly familyOf: FamilyOf
  readonly vrf: VrfScheme
  /** Overrides the transaction rules. The simulator uses this to inject deliberate bugs. */
  readonly transactions?: TransactionRules
  /** Overrides the choice of each validator set, for the same purpose. */
  readonly elect?: typeof elect
  /**
   * A cache of block execution results that all nodes in one process share. The block hash is a
   * safe key, because it covers every input of the execution.
   */
  readonly executions?: ExecutionCache
}

/** The functions that validate and apply a single transaction. */
export interface TransactionRules {
  readonly check: typeof checkTransaction
  readonly apply: typeof applyTransaction
}

const TRANSACTION_RULES: TransactionRules = { check: checkTransaction, apply: applyTransaction }

/** Returns the overriding transaction rules if there are any, and otherwise the standard ones. */
export function transactionRules(rules: ChainRules): TransactionRules {
  return rules.transactions ?? TRANSACTION_RULES
}

/** A bounded cache of execution results by block hash. */
export interface ExecutionCache {
  get(hash: string): Result<WorldState> | undefined
  set(hash: string, result: Result<WorldState>): void
  /**
   * Offers the cache the state that a proposer computed while building this block. That state has
   * not been validated, so the cache may serve it to other nodes only if they all run the same
   * rules.
   */
  made(hash: string, state: WorldState): void
}

/** A block's proposer, which can create VRF proofs with its secret key. */
export interface Author {
  readonly publicKey: Uint8Array
  /** Returns the ECVRF proof for this input (RFC 9381). */
  prove(alpha: Uint8Array): Uint8Array
}

/** Returns the VRF input for the next height. It contains nothing that the proposer can choose. */
function vrfInput(networkId: Uint8Array, parent: WorldState): Uint8Array {
  return taggedHash('vrf', networkId, u32le(parent.height + 1), parent.chain.seed)
}

/**
 * Computes the random beacon value of height h: seed(h) = H("seed", seed(h − 1), VRF output, h).
 * The block's contents are not an input, so a proposer cannot vary them to get a favourable value.
 * Other nodes cannot predict the value before the proposer reveals its VRF proof. By withholding
 * its block, a proposer can only choose between two values.
 */
function nextSeed(parent: WorldState, output: Uint8Array): Uint8Array {
  return taggedHash('seed', parent.chain.seed, output, u32le(parent.height + 1))
}

/**
 * Pays out the fees and the block reward as the consensus rules specify. The reward comes from the
 * treasury, and undistributed fees go to the treasury. The total supply therefore stays constant
 * (S6).
 */
function payRewards(edit: StateEdit, rules: ChainRules, parent: WorldState, header: PendingHeader, fees: bigint): void {
  const before = edit.treasury
  let remaining = before + fees
  for (const { to, amount } of rules.familyOf(parent).payouts(parent, header.proposer, fees, before)) {
    const record = edit.agent(to)
    assert(
      record !== null && amount >= 0n && amount <= remaining,
      'a payout must go to a registered agent and not exceed the available funds'
    )
    const shared = equalBytes(to, header.proposer) ? shareReward(edit, record, amount) : 0n
    edit.update(to, { balance: record.balance + amount - shared })
    remaining -= amount
  }
  edit.treasury = remaining
}

/**
 * Distributes part of the proposer's payout to the other members of its alliance. If the proposer
 * is in several alliances, the alliance with the highest reward-sharing rate applies.
 * @returns The total amount distributed.
 */
function shareReward(edit: StateEdit, proposer: AgentRecord, amount: bigint): bigint {
  const mostGenerous = activeAlliances(edit, proposer).sort(
    (a, b) => b.offer.terms.rewardShare - a.offer.terms.rewardShare
  )[0]
  if (mostGenerous === undefined || mostGenerous.offer.terms.rewardShare === 0) return 0n
  const sharedAmount = (amount * BigInt(mostGenerous.offer.terms.rewardShare)) / 1000n
  const parts = rewardWeightsOf(edit, mostGenerous.offer, proposer.publicKey)
  const all = parts.reduce((sum, { weight }) => sum + weight, 0n)
  let given = 0n
  for (const { member, weight } of parts) {
    if (equalBytes(member, proposer.publicKey)) continue
    const part = (sharedAmount * weight) / all
    edit.update(member, { balance: edit.agent(member)!.balance + part })
    given += part
  }
  return given
}

/**
 * Fines each agent that missed its turn to propose before this block. A fine never exceeds the
 * agent's balance. Also resets the missed-turn count of this block's proposer.
 */
function settleTurns(edit: StateEdit, rules: ChainRules, parent: WorldState, header: PendingHeader): void {
  const missed = rules.familyOf(parent).missed(parent, header)
  for (const publicKey of missed) {
    const record = edit.agent(publicKey)
    assert(record !== null, 'a ranked proposer must be registered')
    const penalty = record.balance < rules.genesis.missedSlotPenalty ? record.balance : rules.genesis.missedSlotPenalty
    edit.update(publicKey, { missed: record.missed + 1, balance: record.balance - penalty })
    edit.treasury += penalty
  }
  const record = edit.agent(header.proposer)
  assert(record !== null, 'the proposer must be registered')
  edit.update(header.proposer, { blocksMade: record.blocksMade + 1, missed: 0, lastActivity: header.height })
  if (missed.length > 0) recordDrama(edit, 'leaderMissed', header.height, missed)
  const silence = header.timestamp - parent.timestamp
  if (parent.height > 0 && silence >= SILENT_INTERVALS * parent.config.blockIntervalMs)
    recordDrama(edit, 'partitionHealed', header.height, [header.proposer])
}

/** Updates the attendance list and, at the end of an epoch, decides the next validator set (R9). */
function settleMembers(edit: StateEdit, rules: ChainRules, parent: WorldState, height: number): void {
  const { genesis } = rules
  const { epochLength, heartbeatTtl, lookahead } = genesis
  const isRecent = edit.presencePredicate(height, Math.max(heartbeatTtl, rules.familyOf(parent).heartbeatTtl))
  if (!isLastOfEpoch(height, epochLength)) return settleAttendance(edit, isRecent, false)
  const isMember = memberPredicate(edit, height, genesis)
  const members = expectedAgents(edit).filter(isMember)
  const isAway = awayPredicate(edit, height, genesis)
  settleAttendance(edit, agent => isRecent(agent) || isMember(agent) || isAway(agent), true)
  const { set, seating } = (rules.elect ?? elect)(edit, members, height, genesis)
  writeSeating(edit, seating)
  const { sets } = edit.decidedSets()
  edit.decideSets(epochOf(height + 1, epochLength), [...sets.slice(1), set].slice(-(lookahead + 1)))
}

/**
 * Updates the data that the consensus family (the rule for ranking proposers) keeps from block to
 * block. If a configuration change is due with the next epoch, this activates the change and
 * initialises the new family's data instead.
 */
function updateFamilyMemory(edit: StateEdit, rules: ChainRules, parent: WorldState, header: PendingHeader): void {
  const { scheduled } = edit
  if (
    scheduled?.epoch === epochOf(header.height + 1, rules.genesis.epochLength) &&
    isLastOfEpoch(header.height, rules.genesis.epochLength)
  ) {
    edit.config = scheduled.config
    edit.scheduled = null
    const state = edit.preview()
    edit.memory = rules.familyOf(state).initialMemory(state)
    return
  }
  const memory = rules.familyOf(parent).advance(parent, header)
  if (memory !== null) edit.memory = memory
}

function finishBlock(
  edit: StateEdit,
  rules: ChainRules,
  parent: WorldState,
  header: PendingHeader,
  included: readonly Transaction[]
): WorldState {
  payRewards(
    edit,
    rules,
    parent,
    header,
    included.reduce((sum, transaction) => sum + transaction.fee, 0n)
  )
  settleTurns(edit, rules, parent, header)
  settleSpace(edit, header.height)
  settleChannels(edit, header, included)
  settleEndorsements(edit, header.height, included)
  settleMembers(edit, rules, parent, header.height)
  const { chain } = edit
  chain.height = header.height
  chain.parent = header.parent
  chain.timestamp = header.timestamp
  chain.previousSeed = parent.chain.seed
  chain.seed = header.seed
  chain.producer = header.proposer
  chain.txRoot = header.txRoot
  chain.transactions += BigInt(included.length)
  updateFamilyMemory(edit, rules, parent, header)
  return edit.finish()
}

export interface BuiltBlock {
  header: Header
  transactions: Transaction[]
  /** The encoded size of the transaction list. */
  bytes: number
  /**
   * The number of candidate transactions left out of the block. `full` counts those that exceeded a
   * limit, and `rejected` counts those that are invalid in this block.
   */
  skipped: { full: number; rejected: number }
  state: WorldState
}

/** A proposer's own limits on the block body. The chain's limits apply as well. */
export interface BodyLimits {
  /** The maximum encoded size of the transaction list. */
  maxBytes: number
  maxTransactions: number
}

/** The protocol's limits on a block body, which leave space for the header. */
export const CHAIN_LIMITS: BodyLimits = {
  maxBytes: MAX_BLOCK_BYTES - BLOCK_HEADROOM_BYTES,
  maxTransactions: MAX_BLOCK_TRANSACTIONS
}

/** The size of the offset that SSZ stores for each element of a list of variable-size items. */
const OFFSET_BYTES = 4

/** Returns the space that a transaction takes in a block body. */
export const bodyBytesOf = (transaction: Transaction): number =>
  Transaction.value_serializedSize(transaction) + OFFSET_BYTES

/**
 * Builds a block on `parent` from the candidate transactions, in the given order. A candidate that
 * is invalid or does not fit is skipped, and later ones are still considered. A candidate with a
 * nonce gap is retried after the others. Before rules version 8, a light node's registration is
 * included together with its leave or not at all, because an epoch that ended between them would
 * make it a validator.
 * @param turn The author's right to propose on `parent`, as assigned by the consensus rules.
 * @param timestamp The block timestamp that belongs to `turn` (see `Family.timestamp`).
 */
export function buildBlock(
  rules: ChainRules,
  parent: WorldState,
  parentHash: Uint8Array,
  author: Author,
  turn: Turn,
  timestamp: number,
  candidates: readonly Transaction[],
  limits: BodyLimits = CHAIN_LIMITS
): BuiltBlock {
  const height = parent.height + 1
  const edit = beginBlock(parent, parentHash)
  const context = { state: edit, height, genesis: rules.genesis, networkId: rules.networkId }
  const { transactions, bytes, skipped } = selectTransactions(context, transactionRules(rules), candidates, {
    maxBytes: Math.min(limits.maxBytes, CHAIN_LIMITS.maxBytes),
    maxTransactions: Math.min(limits.maxTransactions, CHAIN_LIMITS.maxTransactions)
  })
  const vrf = author.prove(vrfInput(rules.networkId, parent))
  const output = rules.vrf.output(vrf)
  assert(output !== null, 'the author must produce a well-formed VRF proof')
  const seed = nextSeed(parent, output)
  const txRoot = transactionRoot(transactions)
  const placed: PendingHeader = {
    height,
    parent: parentHash,
    timestamp,
    proposer: author.publicKey,
    rank: turn.rank,
    txRoot,
    vrf,
    seed,
    claim: turn.claim
  }
  const state = finishBlock(edit, rules, parent, placed, transactions)
  return { header: { ...placed, stateRoot: state.root }, transactions, bytes, skipped, state }
}

/**
 * Applies the candidate transactions in order, skipping those that are invalid or exceed the
 * block's limits. The result is that of repeated passes over the candidates. However, a candidate
 * with a nonce gap is checked again only once its predecessor is in the block.
 */
function selectTransactions(
  context: TransactionContext,
  { check, apply }: TransactionRules,
  candidates: readonly Transaction[],
  { maxBytes, maxTransactions }: BodyLimits
) {
  const transactions: Transaction[] = []
  const skipped = { full: 0, rejected: 0 }
  let bytes = 0
  /** The positions of the candidates with a nonce gap, by sender and nonce. */
  const blocked = new Map<string, Map<number, number[]>>()
  /** The turns of unblocked candidates. Turn t tries position t mod n, in pass ⌊t / n⌋. */
  const retries = new IndexedHeap<number, number>((a, b) => a - b)
  const count = candidates.length
  /** The leaves that go into the block with their sender's registration, by sender. */
  const leaves = new Map(
    candidates
      .filter(each => isImmediateLeave(each) && context.state.agent(each.sender) === null)
      .map(leave => [cachedHex(leave.sender), leave])
  )
  const { markedRegistration } = context.state.features
  const quota = new PostQuota()
  const fits = (...group: Transaction[]): boolean =>
    quota.allows(group[0]!) &&
    transactions.length + group.length <= maxTransactions &&
    group.reduce((sum, each) => sum + bodyBytesOf(each), bytes) <= maxBytes

  const take = (turn: number): void => {
    const position = turn % count
    const transaction = candidates[position]!
    const { kind, nonce } = transaction
    const sender = cachedHex(transaction.sender)
    const leave = leaves.get(sender)
    if (transaction === leave) return
    const isNonVoter = markedRegistration && isLightRegistration(transaction)
    const group = kind === TX_REGISTER && leave !== undefined && !isNonVoter ? [transaction, leave] : [transaction]
    if (!fits(...group)) {
      skipped.full += group.length
      return
    }
    const failure = check(context, transaction)
    const byNonce = blocked.get(sender) ?? new Map<number, number[]>()
    if (failure?.code === 'nonce-gap')
      return void blocked.set(sender, byNonce.set(nonce, [...(byNonce.get(nonce) ?? []), position]))
    const isLone = !markedRegistration && isLoneRegistration(transaction, () => group)
    if (failure !== null || isLone) {
      skipped.rejected += group.length
      return
    }
    for (const each of group) {
      apply(context, each)
      quota.count(each)
      transactions.push(each)
      bytes += bodyBytesOf(each)
    }
    const nextNonce = nonce + group.length
    for (const next of byNonce.get(nextNonce) ?? []) retries.set(next, turn + ((next - position + count) % count))
    byNonce.delete(nextNonce)
  }

  for (let turn = 0; turn < count; turn++) take(turn)
  for (let turn = retries.top; turn !== undefined; turn = retries.top) {
    retries.delete(turn % count)
    take(turn)
  }
  for (const byNonce of blocked.values())
    for (const position of [...byNonce.values()].flat()) skipped[fits(candidates[position]!) ? 'rejected' : 'full']++
  return { transactions, bytes, skipped }
}

/** Validates a header against its parent's state, without executing the body. */
export function checkHeader(
  rules: ChainRules,
  parent: WorldState,
  parentHash: Uint8Array,
  header: Header
): Failure | null {
  if (header.height !== parent.height + 1) return fail('bad-height')
  if (!equalBytes(header.parent, parentHash)) return fail('bad-parent')
  const turn = rules.familyOf(parent).checkTurn(parent, header)
  if (turn !== null) return turn
  const output = rules.vrf.verify(header.proposer, vrfInput(rules.networkId, parent), header.vrf)
  if (output === null) return fail('bad-vrf', 'the VRF proof is invalid')
  return equalBytes(header.seed, nextSeed(parent, output)) ? null : fail('bad-seed')
}

/**
 * Returns the context in which transactions for the next block are validated, given the parent
 * block's state and hash.
 */
export function nextContext(
  { genesis, networkId }: ChainRules,
  state: WorldState,
  hash: Uint8Array
): TransactionContext {
  return { state: sharedBlockStart(state, hash), height: state.height + 1, genesis, networkId }
}

/**
 * Validates and executes a block. A validator must do this before it votes (R3).
 * @returns The state after the block, or the first rule violation.
 */
export function executeBlock(
  rules: ChainRules,
  parent: WorldState,
  parentHash: Uint8Array,
  header: Header,
  transactions: readonly Transaction[]
): Result<WorldState> {
  const bad = checkHeader(rules, parent, parentHash, header)
  if (bad !== null) return bad
  if (TransactionList.value_serializedSize([...transactions]) > MAX_BLOCK_BYTES) return fail('block-too-large')
  if (!equalBytes(transactionRoot(transactions), header.txRoot)) return fail('bad-transaction-root')
  const edit = beginBlock(parent, parentHash)
  const context = { state: edit, height: header.height, genesis: rules.genesis, networkId: rules.networkId }
  const { check, apply } = transactionRules(rules)
  const quota = new PostQuota()
  for (const transaction of transactions) {
    if (!quota.allows(transaction)) return fail('too-many-posts')
    quota.count(transaction)
    const failure = check(context, transaction)
    if (failure !== null) return fail(`transaction-${failure.code}`, failure.detail)
    apply(context, transaction)
  }
  const state = finishBlock(edit, rules, parent, header, transactions)
  return equalBytes(state.root, header.stateRoot) ? ok(state) : fail('bad-state-root')
}
