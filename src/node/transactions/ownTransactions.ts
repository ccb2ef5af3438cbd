/**
 * Manages this agent's transactions. It turns requests (intents) into signed transactions, adds
 * those to the mempool, and resends them until a block includes them.
 */
import { equalBytes, cachedHex, toHex } from '../../core/encoding/bytes'
import type { BlockEntry } from '../../core/chain/blockTree'
import { decode, decodeTrusted, encode } from '../../core/encoding/codec'
import { nextContext, transactionRules } from '../../core/chain/execute'
import { epochOf } from '../../core/consensus/validatorSet'
import { MAX_REQUESTS, MAX_SUBMIT_TRANSACTIONS } from '../../core/limits'
import { fail, ok } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import { AGENT_ACTIVE, HeartbeatPayload, VoteEvidencePayload } from '../../core/schema'
import type { Genesis, Transaction, Vote } from '../../core/schema'
import { signTransaction, transactionId } from '../../core/crypto/signing'
import { heartbeatWindow } from '../../core/transactions/membership'
import { beginBlock } from '../../core/state/blockStart'
import type { StateError, TransactionContext } from '../../core/transactions/rule'
import { TX_EVIDENCE, TX_HEARTBEAT, TX_VOTE_EVIDENCE } from '../../core/transactions/dispatcher'
import type { WorldState } from '../../core/state/worldState'
import type { NodeContext } from '../base/nodeContext'
import type { Intent } from '../base/messages'
import type { PeerId } from '../ports'
import { rejoinHeight } from './rejoinHeight'
import { evidencePayload, payloadOf } from './payloads'
import type { ComposedIntent } from './payloads'

/** The number of block intervals after which pending transactions are sent directly to a peer. */
const RESUBMIT_INTERVALS = 2
/**
 * A backlog that needs several requests is sent only while fewer requests than this are in flight,
 * so that an unresponsive peer cannot tie up those that consensus needs.
 */
const MAX_REQUESTS_FOR_BACKLOG = MAX_REQUESTS / 2
/**
 * The maximum number of own transactions tracked until their nonce is used in a final block. It
 * exceeds a mempool's limit for one sender.
 */
const MAX_TRACKED = 64
/**
 * The rejections of a transaction that refers to something that is not on the chain. The user may
 * have seen it in a tentative block that was abandoned, in which case a later block includes it again.
 */
const MISSING_REFERENCES: ReadonlySet<string> = new Set<StateError>([
  'unknown-alliance',
  'unknown-conflict',
  'unknown-member',
  'unknown-meme'
])
/** The number of final blocks for which a superseded transaction waits for a missing reference. */
const MISSING_REFERENCE_BLOCKS = 16
/**
 * The maximum number of hashes of abandoned blocks that are remembered. It is twice HEIGHT_WINDOW,
 * the length of the longest unfinalised branch that a node can hold.
 */
const MAX_ORPHANED_HASHES = 512
/**
 * The kinds of transaction that the node sends again by itself when necessary. They need no
 * tracking.
 */
const UPKEEP_KINDS: ReadonlySet<Intent['kind']> = new Set(['register', 'heartbeat', 'produce', 'shares'])
/**
 * A heartbeat names a recent block, normally the final one. Returns how far the head may be above
 * the final block before heartbeats name an unfinalised block instead, which makes them invalid on
 * other branches. The limit is half of a heartbeat's validity window, which leaves time for its
 * inclusion.
 */
export const heartbeatLag = (genesis: Pick<Genesis, 'heartbeatTtl'>): number => Math.floor(heartbeatWindow(genesis) / 2)

export class OwnTransactions {
  /** True from the time the user leaves the room until the user rejoins. */
  leaving = false
  /**
   * True if the user has opted out of proposing blocks, under rules where proposers must opt in. It
   * is reset on restart.
   */
  optedOutOfTurns = false
  #resubmitAt = 0
  #sendToProposer = false
  /** The hashes of blocks on abandoned branches, oldest first. */
  readonly #orphanedHashes = new Set<string>()
  /** The transactions requested by the user or an agent policy that are not final yet, by id. */
  readonly #tracked = new Map<string, Pick<Transaction, 'kind' | 'fee' | 'payload' | 'nonce'>>()
  /** An unsigned transaction that is held back for the next block that this agent proposes. */
  #attached: ComposedIntent | null = null

  constructor(readonly context: NodeContext) {}

  /** Whether a meme is waiting for this agent's next block. */
  get memeAttached(): boolean {
    return this.#attached !== null
  }

  /**
   * Validates a transaction from any sender and adds it to the mempool.
   * @returns the reason for rejection, or null if it was added
   */
  addToMempool(transaction: Transaction): Failure | null {
    return this.#checkOnTip(transaction) ?? this.context.mempool.add(transaction)
  }

  #checkOnTip(transaction: Transaction): Failure | null {
    const { context } = this
    const { check } = transactionRules(context.rules)
    const onTip = this.#contextOnTip()
    const failure = check(onTip, transaction)
    const waitsForOthers =
      failure?.code === 'nonce-gap' ||
      (failure?.code === 'unknown-sender' && context.mempool.of(transaction.sender).length > 0)
    if (failure !== null && !waitsForOthers) return failure
    // An expired heartbeat would occupy its nonce, and keep out the heartbeat that replaces it.
    if (failure?.code === 'nonce-gap' && transaction.kind === TX_HEARTBEAT && namedHeight(transaction) < onTip.height) {
      const inTurn = check(onTip, { ...transaction, nonce: onTip.state.agent(transaction.sender)!.nonce })
      if (inTurn?.code === 'stale-heartbeat') return inTurn
    }
    // A heartbeat that refers to a block on an abandoned branch is invalid at any nonce. Peers that
    // still follow that branch keep relaying it.
    return this.#namesOrphanedBlock(transaction)
      ? fail('foreign-heartbeat', 'the heartbeat names a block on an abandoned branch')
      : null
  }

  /** Returns the context in which the next block would check a transaction. */
  #contextOnTip(): TransactionContext {
    const { rules, tip } = this.context
    return nextContext(rules, tip.state!, tip.hashBytes)
  }

  #namesOrphanedBlock({ kind, payload }: Transaction): boolean {
    const named = kind === TX_HEARTBEAT && this.#orphanedHashes.size > 0 ? decode(HeartbeatPayload, payload) : null
    return named?.ok === true && this.#orphanedHashes.has(toHex(named.value.hash))
  }

  submit(intent: Exclude<Intent, { kind: 'reanchor' }>, now: number): Result<{ id: string }> {
    if (intent.kind === 'leave') this.leaving = true
    if (intent.kind === 'heartbeat' || intent.kind === 'register') this.leaving = false
    if (intent.kind === 'produce') this.optedOutOfTurns = !intent.on
    const transaction = this.#compose(intent)
    if (!transaction.ok) return transaction
    if (intent.kind === 'compose' && intent.attach) return this.#attach(intent, transaction.value)
    const isFirst = this.context.mempool.of(this.context.publicKey).length === 0
    const failure =
      (UPKEEP_KINDS.has(intent.kind) ? null : this.#checkAfterPending(transaction.value)) ??
      this.addToMempool(transaction.value)
    if (failure !== null) return failure
    this.context.publish('tx', 'transaction', transaction.value)
    // Only the first pending transaction starts the timer. Otherwise a steady stream of submissions
    // would postpone resending indefinitely.
    if (isFirst) this.#resubmitAt = now + RESUBMIT_INTERVALS * this.context.rounds.intervalMs
    const id = toHex(transactionId(transaction.value))
    if (!UPKEEP_KINDS.has(intent.kind)) this.#tracked.set(id, transaction.value)
    for (const oldest of this.#tracked.keys()) if (this.#tracked.size > MAX_TRACKED) this.#tracked.delete(oldest)
    return ok({ id })
  }

  /**
   * Checks a transaction against the state after the sender's pending transactions, which may
   * already spend the same funds.
   */
  #checkAfterPending(transaction: Transaction): Failure | null {
    const failure = transactionRules(this.context.rules).check(this.#simulatePending(transaction.sender), transaction)
    // Nonce errors are left to the mempool.
    return failure?.code.startsWith('nonce') === true ? null : failure
  }

  /**
   * Holds back a transaction for the next block that this agent proposes, replacing any that was
   * held before. The transaction is signed again when the block is built, because other
   * transactions may take its nonce before then.
   */
  #attach(intent: ComposedIntent, transaction: Transaction): Result<{ id: string }> {
    const failure = this.#checkOnTip(transaction)
    if (failure !== null) return failure
    this.#attached = intent
    return ok({ id: toHex(transactionId(transaction)) })
  }

  /**
   * Moves the held-back transaction into the mempool just before this agent builds a block. If that
   * block does not become final, the transaction is resent like any other.
   */
  releaseAttached(): void {
    const intent = this.#attached
    this.#attached = null
    const transaction = intent === null ? null : this.#compose(intent)
    if (transaction?.ok) this.addToMempool(transaction.value)
  }

  #compose(intent: Exclude<Intent, { kind: 'reanchor' }>): Result<Transaction> {
    const { genesis, head } = this.context
    const waitsFor = intent.kind === 'heartbeat' || intent.kind === 'register' ? rejoinHeight(this.context) : null
    if (waitsFor !== null)
      return fail(
        'below-watermark',
        `this key may not sign blocks up to #${waitsFor}, so the node joins automatically once that block is final`
      )
    // A configuration change is scheduled one epoch later than required, because the transaction
    // may have to wait for inclusion.
    const payload = payloadOf(
      intent,
      this.#heartbeatTarget(),
      epochOf(head.height + 1, genesis.epochLength) + genesis.lookahead + 2
    )
    if (!payload.ok) return payload
    const { transaction, fee = 0n, payload: bytes } = payload.value
    return ok(this.#sign(transaction, fee, bytes))
  }

  /**
   * Returns the block that a new heartbeat refers to. This is normally the final block. If finality
   * has stalled for so long that the heartbeat could expire before it is included, it is the block
   * two below the head.
   */
  #heartbeatTarget(): BlockEntry {
    const { genesis, head, tree } = this.context
    if (head.height <= tree.final.height + heartbeatLag(genesis)) return tree.final
    const parent = tree.get(head.parent)
    return (parent === undefined ? undefined : tree.get(parent.parent)) ?? tree.final
  }

  /** This agent's next nonce in the state at the tip, or null if it is not registered. */
  get #nonce(): number | null {
    return this.context.tip.state?.agent(this.context.publicKey)?.nonce ?? null
  }

  #sign(kind: number, fee: bigint, payload: Uint8Array): Transaction {
    const { context } = this
    const nonce = context.mempool.nextNonce(context.publicKey, this.#nonce ?? 0)
    return signTransaction(context.networkId, { kind, sender: context.publicKey, nonce, fee, payload }, context.signer)
  }

  // -------------------------------------------------------------------------------------- Evidence

  /**
   * Reports a proposer that has signed two blocks on the same parent (equivocation). The offender
   * loses its place in the validator set. Every node that sees both blocks reports them, and the
   * chain accepts the first report.
   */
  reportBlocks(first: BlockEntry, second: BlockEntry): void {
    const { proposer } = first.header
    this.context.event({ kind: 'evidence', height: first.height, hash: first.hash, proposer, what: 'blocks' })
    if (this.#mayReport(proposer)) this.#submitEvidence(TX_EVIDENCE, evidencePayload(first, second))
  }

  /** Reports two conflicting votes by one validator (R5). */
  reportVotes(first: Vote, second: Vote): void {
    this.context.event({
      kind: 'evidence',
      height: first.height,
      hash: toHex(first.hash),
      proposer: first.voter,
      what: 'votes'
    })
    if (this.#mayReport(first.voter))
      this.#submitEvidence(TX_VOTE_EVIDENCE, encode(VoteEvidencePayload, { first, second }))
  }

  #mayReport(offender: Uint8Array): boolean {
    const { context } = this
    return context.agent(context.publicKey)?.status === AGENT_ACTIVE && !equalBytes(offender, context.publicKey)
  }

  #submitEvidence(kind: number, payload: Uint8Array): void {
    const { context } = this
    // Only one report is pending at a time. A second report against the same offender would be
    // invalid, and would block all later nonces.
    if (
      context.mempool.of(context.publicKey).some(other => other.kind === TX_EVIDENCE || other.kind === TX_VOTE_EVIDENCE)
    )
      return
    const transaction = this.#sign(kind, 0n, payload)
    if (this.addToMempool(transaction) === null) context.publish('tx', 'transaction', transaction)
  }

  // ---------------------------------------------------------------------------------------- Upkeep

  /** Makes the next `resubmit` call send immediately. Call this when a new peer connects. */
  resubmitSoon(): void {
    this.#resubmitAt = 0
  }

  /**
   * Periodically sends this agent's pending transactions directly to a peer, so that delivery never
   * depends on gossip alone.
   * @param checkpoint a recovery checkpoint that no final block includes yet. Every node resends it,
   *   because a node that has missed it or reloaded since still counts votes by the old validator
   *   set.
   * @returns the local time at which to call again
   */
  resubmit(now: number, checkpoint: Transaction | null): number {
    const { context } = this
    // The lowest nonces go first, because no block can include the others without them.
    const own = context.mempool.of(context.publicKey).sort((a, b) => a.nonce - b.nonce)
    const waiting = checkpoint === null ? own : [checkpoint, ...own]
    if (waiting.length === 0) return Infinity
    if (this.#resubmitAt > now) return this.#resubmitAt
    this.#resubmitAt = now + RESUBMIT_INTERVALS * context.rounds.intervalMs
    const peer = this.#recipient()
    if (peer === null) return this.#resubmitAt
    do context.request(peer, 'submitRequest', { transactions: waiting.splice(0, MAX_SUBMIT_TRANSACTIONS) })
    while (waiting.length > 0 && context.requestCount < MAX_REQUESTS_FOR_BACKLOG)
    return this.#resubmitAt
  }

  /**
   * Chooses the peer to send pending transactions to. Every second call picks the proposer of the
   * latest final block. It may be the only node that can propose next, and it may have been offline
   * when the transactions were gossiped.
   */
  #recipient(): PeerId | null {
    const { peers, publicKey, tree } = this.context
    this.#sendToProposer = !this.#sendToProposer
    const proposer = tree.final.header.proposer
    return (
      (this.#sendToProposer && !equalBytes(proposer, publicKey) ? peers.linkTo(cachedHex(proposer)) : null) ??
      peers.next()
    )
  }

  /**
   * Removes transactions that are final or can never become valid:
   * - A transaction with the sender's next nonce that the chain rejects, because it would block all
   *   later nonces.
   * - A heartbeat that names an orphaned or expired block, because it is invalid at any nonce.
   * @param orphaned the blocks that have just been orphaned
   */
  prune({ state, hashBytes }: BlockEntry, orphaned: readonly BlockEntry[]): void {
    const { mempool, rules } = this.context
    const { check } = transactionRules(rules)
    const txContext = nextContext(rules, state!, hashBytes)
    for (const { hash } of orphaned) this.#orphanedHashes.add(hash)
    for (const oldest of this.#orphanedHashes) {
      if (this.#orphanedHashes.size <= MAX_ORPHANED_HASHES) break
      this.#orphanedHashes.delete(oldest)
    }
    const blocked: Uint8Array[] = []
    mempool.prune(transaction => {
      const next = state!.agent(transaction.sender)?.nonce ?? 0
      if (next > transaction.nonce) return true
      if (next === transaction.nonce && check(txContext, transaction) !== null) blocked.push(transaction.sender)
      if (next === transaction.nonce || transaction.kind !== TX_HEARTBEAT) return false
      const code = check(txContext, { ...transaction, nonce: next })?.code
      if (code !== 'stale-heartbeat') return code === 'foreign-heartbeat'
      return this.#namesOrphanedBlock(transaction) || namedHeight(transaction) < txContext.height
    })
    // Remove all of a sender's invalid transactions together, because finding them one at a time
    // would cost a block each. They are checked against the state at the head, since they may
    // depend on blocks that are not final yet.
    for (const sender of blocked) this.#simulatePending(sender, id => mempool.remove(id))
    this.#signSupersededAgain(state!)
    this.#fillNonceGaps()
  }

  /**
   * Applies a sender's pending transactions to a copy of the tip state in nonce order, skipping
   * over nonce gaps.
   * @param onInvalid called with the id of each transaction that is invalid there
   * @returns the context in which the sender's next transaction would run
   */
  #simulatePending(sender: Uint8Array, onInvalid?: (id: string) => void): TransactionContext {
    const { mempool, rules, tip } = this.context
    const { check, apply } = transactionRules(rules)
    // This needs its own writable state, because the state of the tip context is shared.
    const txContext = { ...this.#contextOnTip(), state: beginBlock(tip.state!, tip.hashBytes) }
    for (const transaction of mempool.of(sender).sort((a, b) => a.nonce - b.nonce)) {
      const expected = txContext.state.agent(sender)?.nonce ?? transaction.nonce
      // The transaction is already in a tentative block on the tip's branch.
      if (transaction.nonce < expected) continue
      if (transaction.nonce > expected) txContext.state.update(sender, { nonce: transaction.nonce })
      if (check(txContext, transaction) === null) apply(txContext, transaction)
      else onInvalid?.(toHex(transactionId(transaction)))
    }
    return txContext
  }

  /**
   * Signs a tracked transaction again if a different transaction has taken its nonce in a final
   * block. This happens when a node is closed with a transaction in flight and reuses the nonce
   * after a restart, or when a reorganisation invalidates the transaction and a heartbeat takes its
   * place. Signing again is safe, because the superseded transaction can never be included.
   */
  #signSupersededAgain(state: WorldState): void {
    const { context } = this
    const next = state.agent(context.publicKey)?.nonce ?? 0
    for (const [id, { kind, fee, payload, nonce }] of this.#tracked) {
      if (nonce >= next) continue
      const final = this.#finalAtNonce(nonce)
      if (final === null || final.id === id) {
        this.#tracked.delete(id)
        continue
      }
      const replacement = this.#sign(kind, fee, payload)
      const failure = this.addToMempool(replacement)
      const mayWait = context.tree.final.height < final.height + MISSING_REFERENCE_BLOCKS
      if (failure !== null && MISSING_REFERENCES.has(failure.code) && mayWait) continue
      this.#tracked.delete(id)
      if (failure !== null) continue
      this.#tracked.set(toHex(transactionId(replacement)), replacement)
      context.publish('tx', 'transaction', replacement)
    }
  }

  /**
   * @returns the id and height of this agent's transaction with that nonce, or null if no final
   *   block in memory contains it
   */
  #finalAtNonce(nonce: number): { id: string; height: number } | null {
    const { publicKey, tree } = this.context
    for (let entry: BlockEntry | undefined = tree.final; entry !== undefined; entry = tree.get(entry.parent)) {
      const own = entry.transactions?.find(
        transaction => transaction.nonce === nonce && equalBytes(transaction.sender, publicKey)
      )
      if (own !== undefined) return { id: toHex(transactionId(own)), height: entry.height }
    }
    return null
  }

  /**
   * Fills nonce gaps with heartbeats. A gap appears when other agents' actions invalidate a pending
   * transaction, and it blocks all later nonces.
   *
   * Signing the later transactions with new nonces could execute them twice, since peers may still
   * hold the originals. Heartbeats are harmless, and one block can include them all.
   */
  #fillNonceGaps(): void {
    const { context } = this
    const next = this.#nonce
    if (next === null) return
    const last = Math.max(...context.mempool.of(context.publicKey).map(({ nonce }) => nonce))
    while (context.mempool.nextNonce(context.publicKey, next) < last) {
      const heartbeat = this.#compose({ kind: 'heartbeat' })
      if (!heartbeat.ok || this.addToMempool(heartbeat.value) !== null) return
      context.publish('tx', 'transaction', heartbeat.value)
    }
  }
}

/** Returns the height of the block that a heartbeat refers to. */
const namedHeight = ({ payload }: Transaction): number => decodeTrusted(HeartbeatPayload, payload).height
