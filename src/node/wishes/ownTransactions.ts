/**
 * Manages this agent's transactions. It signs intents, adds them to the mempool, and resends them
 * until a block includes them.
 */
import { equalBytes, hexOf, toHex } from '../../core/bytes'
import type { BlockEntry } from '../../core/chain/blockTree'
import { decode, decodeChecked, encode } from '../../core/codec'
import { nextContext, transactionRules } from '../../core/chain/execute'
import { epochOf } from '../../core/consensus/validatorSet'
import { MAX_SUBMIT_TRANSACTIONS } from '../../core/limits'
import { fail, ok } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import { AGENT_ACTIVE, HeartbeatPayload, VoteEvidencePayload } from '../../core/schema'
import type { Genesis, Transaction, Vote } from '../../core/schema'
import { signTransaction, transactionId } from '../../core/signing'
import { heartbeatWindow } from '../../core/state/rules/membership'
import { beginBlock } from '../../core/state/blockStart'
import type { TransactionContext } from '../../core/state/rule'
import { TX_EVIDENCE, TX_HEARTBEAT, TX_VOTE_EVIDENCE } from '../../core/state/transactions'
import type { WorldState } from '../../core/state/worldState'
import type { Desk } from '../desk'
import type { Intent } from '../messages'
import type { PeerId } from '../ports'
import { evidencePayload, payloadOf } from './payloads'
import type { Composed } from './payloads'

/** The number of block intervals after which pending transactions are sent directly to a peer. */
const RESUBMIT_INTERVALS = 2
/**
 * The maximum number of own transactions tracked until their nonce is used in a final block. It
 * exceeds a mempool's limit for one sender.
 */
const MAX_ASKED = 64
/**
 * The maximum number of orphaned block hashes retained, twice the length of a tentative chain
 * during an inactivity leak.
 */
const MAX_LOST = 512
/** The intents that the node repeats by itself when necessary, so they need no tracking. */
const UPKEEP: ReadonlySet<Intent['kind']> = new Set(['register', 'heartbeat', 'produce', 'shares'])
/**
 * The distance between the head and the final block beyond which a heartbeat names a tentative
 * block, which makes it invalid on other branches. It is half of the allowed window, because the
 * heartbeat also has to wait for inclusion.
 */
export const heartbeatLag = (genesis: Pick<Genesis, 'heartbeatTtl'>): number => Math.floor(heartbeatWindow(genesis) / 2)

export class OwnTransactions {
  /** True from the time the user leaves the room until the user rejoins. */
  leaving = false
  /**
   * True if the user has opted out of proposing, in a family where producers must opt in. It is
   * reset on restart.
   */
  resting = false
  #resubmitAt = 0
  #toMaker = false
  /** The hashes of blocks on abandoned branches, oldest first. */
  readonly #lost = new Set<string>()
  /** The transactions requested by the user or an agent policy that are not final yet, by id. */
  readonly #asked = new Map<string, Pick<Transaction, 'kind' | 'fee' | 'payload' | 'nonce'>>()
  /** An intent that is held back for this agent's own next block. */
  #attached: Composed | null = null

  constructor(readonly desk: Desk) {}

  /** Whether a meme is waiting for this agent's next block. */
  get memeAttached(): boolean {
    return this.#attached !== null
  }

  /**
   * Validates a transaction from any sender and adds it to the mempool.
   * @returns the reason for rejection, or null if it was added
   */
  take(transaction: Transaction): Failure | null {
    return this.#refusal(transaction) ?? this.desk.mempool.add(transaction)
  }

  #refusal(transaction: Transaction): Failure | null {
    const { desk } = this
    const failure = transactionRules(desk.rules).check(this.#contextOnTip(), transaction)
    const waitsForOthers = failure?.code === 'nonce-gap' || (failure?.code === 'unknown-sender' && desk.mempool.of(transaction.sender).length > 0)
    if (failure !== null && !waitsForOthers) return failure
    // A heartbeat that names an orphaned block is invalid at any nonce. Peers that have not seen
    // the branch lose still relay it.
    return this.#namesLost(transaction) ? fail('foreign-heartbeat', 'the heartbeat names a block on an abandoned branch') : null
  }

  /** Returns the context in which the next block would check a transaction. */
  #contextOnTip(): TransactionContext {
    const { rules, tip } = this.desk
    return nextContext(rules, tip.state!, tip.hashBytes)
  }

  #namesLost({ kind, payload }: Transaction): boolean {
    const named = kind === TX_HEARTBEAT && this.#lost.size > 0 ? decode(HeartbeatPayload, payload) : null
    return named?.ok === true && this.#lost.has(toHex(named.value.hash))
  }

  submit(intent: Exclude<Intent, { kind: 'reanchor' }>, now: number): Result<{ id: string }> {
    if (intent.kind === 'leave') this.leaving = true
    if (intent.kind === 'heartbeat' || intent.kind === 'register') this.leaving = false
    if (intent.kind === 'produce') this.resting = !intent.on
    const transaction = this.#compose(intent)
    if (!transaction.ok) return transaction
    if (intent.kind === 'compose' && intent.attach) return this.#attach(intent, transaction.value)
    const isFirst = this.desk.mempool.of(this.desk.publicKey).length === 0
    const failure = (UPKEEP.has(intent.kind) ? null : this.#refusedInLine(transaction.value)) ?? this.take(transaction.value)
    if (failure !== null) return failure
    this.desk.publish('tx', 'transaction', transaction.value)
    // Only the first pending transaction starts the timer. Otherwise a steady stream of submissions
    // would postpone resending indefinitely.
    if (isFirst) this.#resubmitAt = now + RESUBMIT_INTERVALS * this.desk.rounds.intervalMs
    const id = toHex(transactionId(transaction.value))
    if (!UPKEEP.has(intent.kind)) this.#asked.set(id, transaction.value)
    for (const oldest of this.#asked.keys()) if (this.#asked.size > MAX_ASKED) this.#asked.delete(oldest)
    return ok({ id })
  }

  /**
   * Checks a transaction against the state after the sender's pending transactions, which may
   * already spend the same funds.
   */
  #refusedInLine(transaction: Transaction): Failure | null {
    const failure = transactionRules(this.desk.rules).check(this.#walkLine(transaction.sender), transaction)
    // Nonce errors are left to the mempool.
    return failure?.code.startsWith('nonce') === true ? null : failure
  }

  /**
   * Holds an intent for this agent's next block, replacing any earlier one. It is signed again when
   * the block is built, because other transactions may take its nonce before then.
   */
  #attach(intent: Composed, transaction: Transaction): Result<{ id: string }> {
    const failure = this.#refusal(transaction)
    if (failure !== null) return failure
    this.#attached = intent
    return ok({ id: toHex(transactionId(transaction)) })
  }

  /**
   * Moves the attached intent into the mempool just before this agent builds a block. If that block
   * loses, the transaction is resent like any other.
   */
  releaseAttached(): void {
    const intent = this.#attached
    this.#attached = null
    const transaction = intent === null ? null : this.#compose(intent)
    if (transaction?.ok) this.take(transaction.value)
  }

  #compose(intent: Exclude<Intent, { kind: 'reanchor' }>): Result<Transaction> {
    const { genesis, head } = this.desk
    // A configuration change is scheduled one epoch later than required, because the transaction
    // may have to wait for inclusion.
    const payload = payloadOf(intent, this.#vouchedFor(), epochOf(head.height + 1, genesis.epochLength) + genesis.lookahead + 2)
    if (!payload.ok) return payload
    const { transaction, fee = 0n, payload: bytes } = payload.value
    return ok(this.#sign(transaction, fee, bytes))
  }

  /**
   * Returns the block that a heartbeat names. This is the final block, unless a long tentative
   * chain makes it too old, in which case it is the block two below the head.
   */
  #vouchedFor(): BlockEntry {
    const { genesis, head, tree } = this.desk
    if (head.height <= tree.final.height + heartbeatLag(genesis)) return tree.final
    const parent = tree.get(head.parent)
    return (parent === undefined ? undefined : tree.get(parent.parent)) ?? tree.final
  }

  /** This agent's next nonce in the state at the tip, or null if it is not registered. */
  get #nonce(): number | null {
    return this.desk.tip.state?.agent(this.desk.publicKey)?.nonce ?? null
  }

  #sign(kind: number, fee: bigint, payload: Uint8Array): Transaction {
    const { desk } = this
    const nonce = desk.mempool.nextNonce(desk.publicKey, this.#nonce ?? 0)
    return signTransaction(desk.networkId, { kind, sender: desk.publicKey, nonce, fee, payload }, desk.signer)
  }

  // -------------------------------------------------------------------------------------- Evidence

  /**
   * Reports equivocation: two blocks by one proposer on the same parent, which costs the proposer
   * its validator slot. Every node that sees both reports them, and the chain accepts the first
   * report.
   */
  reportBlocks(first: BlockEntry, second: BlockEntry): void {
    const { proposer } = first.header
    this.desk.event({ kind: 'evidence', height: first.height, hash: first.hash, proposer, what: 'blocks' })
    if (this.#mayAccuse(proposer)) this.#accuse(TX_EVIDENCE, evidencePayload(first, second))
  }

  /** Reports two conflicting votes by one validator (R5). */
  reportVotes(first: Vote, second: Vote): void {
    this.desk.event({ kind: 'evidence', height: first.height, hash: toHex(first.hash), proposer: first.voter, what: 'votes' })
    if (this.#mayAccuse(first.voter)) this.#accuse(TX_VOTE_EVIDENCE, encode(VoteEvidencePayload, { first, second }))
  }

  #mayAccuse(liar: Uint8Array): boolean {
    const { desk } = this
    return desk.agent(desk.publicKey)?.status === AGENT_ACTIVE && !equalBytes(liar, desk.publicKey)
  }

  #accuse(kind: number, payload: Uint8Array): void {
    const { desk } = this
    // Only one report is pending at a time. A second report against the same offender would be
    // invalid, and would block all later nonces.
    if (desk.mempool.of(desk.publicKey).some(other => other.kind === TX_EVIDENCE || other.kind === TX_VOTE_EVIDENCE)) return
    const transaction = this.#sign(kind, 0n, payload)
    if (this.take(transaction) === null) desk.publish('tx', 'transaction', transaction)
  }

  // ---------------------------------------------------------------------------------------- Upkeep

  /** Makes the next `resubmit` call send immediately. Call this when a new peer connects. */
  resubmitSoon(): void {
    this.#resubmitAt = 0
  }

  /**
   * Periodically sends this agent's pending transactions directly to a peer, so that delivery never
   * depends on gossip alone.
   * @param anchor a recovery checkpoint that no final block includes yet. Every node resends it,
   *   because a node that has missed it or reloaded since still counts votes by the old validator
   *   set.
   * @returns the local time at which to call again
   */
  resubmit(now: number, anchor: Transaction | null): number {
    const { desk } = this
    const waiting = [...(anchor === null ? [] : [anchor]), ...desk.mempool.of(desk.publicKey)]
    if (waiting.length === 0) return Infinity
    if (this.#resubmitAt > now) return this.#resubmitAt
    this.#resubmitAt = now + RESUBMIT_INTERVALS * desk.rounds.intervalMs
    const peer = this.#recipient()
    if (peer !== null) desk.request(peer, 'submitRequest', { transactions: waiting.slice(0, MAX_SUBMIT_TRANSACTIONS) })
    return this.#resubmitAt
  }

  /**
   * Picks the proposer of the latest final block on every other call. It may be the only node that
   * can propose next, and it may have been offline when the transactions were gossiped.
   */
  #recipient(): PeerId | null {
    const { peers, publicKey, tree } = this.desk
    this.#toMaker = !this.#toMaker
    const maker = tree.final.header.proposer
    return (this.#toMaker && !equalBytes(maker, publicKey) ? peers.linkTo(hexOf(maker)) : null) ?? peers.next()
  }

  /**
   * Removes transactions that are final or can never become valid:
   * - A transaction with the sender's next nonce that the chain rejects, because it would block all
   *   later nonces.
   * - A heartbeat that names an orphaned or expired block, because it is invalid at any nonce.
   * @param orphaned the blocks that have just been orphaned
   */
  prune({ state, hashBytes }: BlockEntry, lost: readonly BlockEntry[]): void {
    const { mempool, rules } = this.desk
    const { check } = transactionRules(rules)
    const context = nextContext(rules, state!, hashBytes)
    for (const { hash } of lost) this.#lost.add(hash)
    for (const oldest of this.#lost) {
      if (this.#lost.size <= MAX_LOST) break
      this.#lost.delete(oldest)
    }
    const blocked: Uint8Array[] = []
    mempool.prune(transaction => {
      const next = state!.agent(transaction.sender)?.nonce ?? 0
      if (next > transaction.nonce) return true
      if (next === transaction.nonce && check(context, transaction) !== null) blocked.push(transaction.sender)
      if (next === transaction.nonce || transaction.kind !== TX_HEARTBEAT) return false
      const code = check(context, { ...transaction, nonce: next })?.code
      if (code !== 'stale-heartbeat') return code === 'foreign-heartbeat'
      return this.#namesLost(transaction) || namedHeight(transaction) < context.height
    })
    // Remove all of a sender's invalid transactions together, because finding them one at a time
    // would cost a block each. They are checked on the tip, since a transaction that is invalid in
    // the final state may refer to something newer.
    for (const sender of blocked) this.#walkLine(sender, id => mempool.remove(id))
    this.#signOvertaken(state!)
    this.#fillGaps()
  }

  /**
   * Applies a sender's pending transactions to a copy of the tip state in nonce order, skipping
   * over nonce gaps.
   * @param onInvalid called with the id of each transaction that is invalid there
   * @returns the context in which the sender's next transaction would run
   */
  #walkLine(sender: Uint8Array, dropped?: (id: string) => void): TransactionContext {
    const { mempool, rules, tip } = this.desk
    const { check, apply } = transactionRules(rules)
    // This needs its own writable state, because the state of the tip context is shared.
    const context = { ...this.#contextOnTip(), state: beginBlock(tip.state!, tip.hashBytes) }
    for (const transaction of mempool.of(sender).sort((a, b) => a.nonce - b.nonce)) {
      const expected = context.state.agent(sender)?.nonce ?? transaction.nonce
      // The transaction is already in a tentative block on the tip's branch.
      if (transaction.nonce < expected) continue
      if (transaction.nonce > expected) context.state.update(sender, { nonce: transaction.nonce })
      if (check(context, transaction) === null) apply(context, transaction)
      else dropped?.(toHex(transactionId(transaction)))
    }
    return context
  }

  /**
   * Signs a tracked transaction again if a different transaction has taken its nonce in a final
   * block. This happens when a node is closed with a transaction in flight and reuses the nonce
   * after a restart. Signing again is safe, because the superseded transaction can never be
   * included.
   */
  #signOvertaken(state: WorldState): void {
    const { desk } = this
    const next = state.agent(desk.publicKey)?.nonce ?? 0
    for (const [id, { kind, fee, payload, nonce }] of this.#asked) {
      if (nonce >= next) continue
      this.#asked.delete(id)
      const there = this.#finalWith(nonce)
      if (there === id || there === null) continue
      const anew = this.#sign(kind, fee, payload)
      if (this.take(anew) !== null) continue
      this.#asked.set(toHex(transactionId(anew)), anew)
      desk.publish('tx', 'transaction', anew)
    }
  }

  /**
   * @returns the id of this agent's transaction with that nonce, or null if no final block in
   *   memory contains it
   */
  #finalWith(nonce: number): string | null {
    const { publicKey, tree } = this.desk
    for (let entry: BlockEntry | undefined = tree.final; entry !== undefined; entry = tree.get(entry.parent)) {
      const own = entry.transactions?.find(transaction => transaction.nonce === nonce && equalBytes(transaction.sender, publicKey))
      if (own !== undefined) return toHex(transactionId(own))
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
  #fillGaps(): void {
    const { desk } = this
    const next = this.#nonce
    if (next === null) return
    const last = Math.max(...desk.mempool.of(desk.publicKey).map(({ nonce }) => nonce))
    while (desk.mempool.nextNonce(desk.publicKey, next) < last) {
      const heartbeat = this.#compose({ kind: 'heartbeat' })
      if (!heartbeat.ok || this.take(heartbeat.value) !== null) return
      desk.publish('tx', 'transaction', heartbeat.value)
    }
  }
}

/** Returns the height of the block that a heartbeat names. */
const namedHeight = ({ payload }: Transaction): number => decodeChecked(HeartbeatPayload, payload).height
