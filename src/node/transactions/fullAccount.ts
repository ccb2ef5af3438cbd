/**
 * A full node's side of its pending transactions (see pendingTransactions.ts). It judges them by the
 * state at its tip, and keeps those that a block could include in its mempool.
 */
import { equalBytes, cachedHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { repeatDelay } from '#core/consensus/roundBackoff'
import { epochOf } from '#core/consensus/validatorSet'
import { MAX_MEMPOOL_PER_SENDER, MAX_REQUESTS, MAX_SUBMIT_TRANSACTIONS } from '#core/limits'
import { assert, fail } from '#core/result'
import type { Failure, Result } from '#core/result'
import { AGENT_ACTIVE, VoteEvidencePayload } from '#core/schema'
import type { AgentRecord, Genesis, Transaction, Vote } from '#core/schema'
import { heartbeatWindow } from '#core/transactions/membership'
import { TX_EVIDENCE, TX_LEAVE, TX_VOTE_EVIDENCE } from '#core/transactions/dispatcher'
import type { NodeContext } from '../base/nodeContext.ts'
import type { AdoptedTransaction, Intent } from '../base/messages.ts'
import type { PeerId } from '../ports.ts'
import { DisplacedTransactions, ReturnWait } from './displacedTransactions.ts'
import { idOf } from './journal.ts'
import type { TransactionJournal } from './journal.ts'
import type { JournalEntry } from './journalText.ts'
import type { MempoolKeeper } from './mempoolKeeper.ts'
import { byNonce, PendingTransactions, RESEND_INTERVALS } from './pendingTransactions.ts'
import type { AccountView, Delivery } from './pendingTransactions.ts'
import { Rehearsal } from './rehearsal.ts'
import { rejoinHeight } from './rejoinHeight.ts'
import { evidencePayload, fillerFor, payloadOf } from './payloads.ts'
import type { ComposedIntent } from './payloads.ts'

/**
 * A backlog that needs several requests is sent only while fewer requests than this are in flight,
 * so that an unresponsive peer cannot tie up those that consensus needs.
 */
const MAX_REQUESTS_FOR_BACKLOG = MAX_REQUESTS / 2
/**
 * A heartbeat names a recent block, normally the final one. Returns how far the head may be above
 * the final block before heartbeats name an unfinalised block instead, which makes them invalid on
 * other branches. The limit is half of a heartbeat's validity window, which leaves time for its
 * inclusion.
 */
export const heartbeatLag = (genesis: Pick<Genesis, 'heartbeatTtl'>): number => Math.floor(heartbeatWindow(genesis) / 2)

export const RESTORED = fail('restored', 'this node’s data may be a backup, so it signs nothing')

type SignedIntent = Exclude<Intent, { kind: 'reanchor' }>

export class FullAccount implements AccountView, Delivery {
  readonly #context: NodeContext
  readonly #keeper: MempoolKeeper
  /** True from the time the user leaves the room until the user rejoins. */
  leaving = false
  /**
   * True if the user has opted out of proposing blocks, under rules where proposers must opt in. It
   * is reset on restart.
   */
  optedOutOfTurns = false
  /** True while routine transactions wait for the adoption of presigned ones. */
  isNonceReserved = false
  #sendToProposer = false
  readonly #pending: PendingTransactions
  readonly journal: TransactionJournal
  readonly #displaced: DisplacedTransactions
  /**
   * The transactions that were pending when the node started. It no longer knows what they depend
   * on, so it waits before it cancels one.
   */
  readonly #restored: { entries: ReadonlySet<JournalEntry>; wait: ReturnWait }
  /**
   * A closing tab sends its leave without waiting for the store, so a peer may hold a leave with the
   * next nonce that the store shows. This is the nonce after that one, or 0 outside a tab.
   */
  readonly #nonceAfterLeave: number
  /** The tip at the last call of `follow`. */
  #followedTip: BlockEntry | null = null
  #hasNewFinal = false

  /** @param storedJournal the text of the latest `keepJournal` effect before the node stopped */
  constructor(context: NodeContext, keeper: MempoolKeeper, storedJournal?: string, isTab = false) {
    this.#context = context
    this.#keeper = keeper
    this.#pending = new PendingTransactions(context.networkId, context.signer, this, storedJournal)
    this.journal = this.#pending.journal
    this.#displaced = new DisplacedTransactions(context)
    this.#restored = { entries: new Set(this.journal.inFlight), wait: new ReturnWait(context.now) }
    const nextNonce = Math.max(this.journal.nextNonce, this.known.record?.nonce ?? 0)
    this.#nonceAfterLeave = isTab && nextNonce > 0 ? nextNonce + 1 : 0
    this.#pending.settle()
    // A reload says goodbye. Sending that again would remove a member that has just returned.
    for (const entry of this.journal.inFlight)
      if (entry.transaction.kind === TX_LEAVE) this.journal.cancel(entry, fail('returned'))
  }

  /** Whether a meme is waiting for this agent's next block. */
  get memeAttached(): boolean {
    return this.journal.held !== undefined
  }

  // ------------------------------------------------------------------------------ New transactions

  /** Accepts a requested transaction if it is valid now, or will be once displaced ones are back. */
  submit(intent: SignedIntent, now: number, byAgent = false): Result<{ id: string }> {
    if (intent.kind === 'leave') this.leaving = true
    if (intent.kind === 'heartbeat' || intent.kind === 'register') this.leaving = false
    if (intent.kind === 'produce') this.optedOutOfTurns = !intent.on
    const composed = this.#compose(intent)
    if (!composed.ok) return composed
    const about = { submittedAt: this.#context.localNow, byAgent, isHeld: composed.value.attach === true }
    const result = this.#pending.submit(composed.value, now, about)
    if (result.ok) this.#fillGapBelow(this.journal.entries.at(-1)!.transaction)
    return result
  }

  presign(intent: Intent, unsent: readonly Transaction[], lowestNonce: number): Result<Transaction> {
    assert(intent.kind === 'compose', 'only a composed transaction can be signed in advance')
    return this.#context.isRestored ? RESTORED : this.#pending.presign(intent, unsent, lowestNonce)
  }

  adopt(adopted: readonly AdoptedTransaction[], now: number): void {
    this.#pending.adopt(adopted, now)
    const last = adopted.at(-1)
    if (last !== undefined) this.#fillGapBelow(last.transaction)
  }

  sendRoutine(intent: SignedIntent, now: number): void {
    if (this.#context.isRestored) return
    const composed = this.#compose(intent)
    if (composed.ok) this.#pending.send(this.#pending.sign(composed.value), now)
  }

  /**
   * Moves the held transaction into the mempool just before this agent builds a block. If that block
   * does not become final, the transaction is resent like any other.
   */
  releaseAttached(): void {
    const { held } = this.journal
    if (held === undefined || this.#context.isRestored) return
    const { kind, fee, payload } = held.transaction
    const nonce = this.#pending.freshNonce(kind)
    const transaction =
      nonce === held.transaction.nonce
        ? held.transaction
        : this.#pending.sign({ transaction: kind, fee, payload }, nonce)
    const failure = this.check(transaction, this.#pending.before(transaction))
    if (failure !== null && this.isValidLater(transaction)) return
    const refusal = failure ?? this.#keeper.add(transaction)
    if (refusal !== null) return this.journal.discard(held, refusal)
    this.journal.release(held, transaction)
    this.#fillGapBelow(transaction)
  }

  #fillGapBelow({ nonce }: Transaction): void {
    const { mempool, publicKey } = this.#context
    if (mempool.nextNonce(publicKey, this.nonce) < nonce) this.#review(false)
  }

  #compose(intent: SignedIntent): Result<ComposedIntent> {
    const { genesis, head } = this.#context
    const waitsFor = intent.kind === 'heartbeat' || intent.kind === 'register' ? rejoinHeight(this.#context) : null
    if (waitsFor !== null)
      return fail(
        'below-watermark',
        `this key may not sign blocks up to #${waitsFor}, so the node joins automatically once that block is final`
      )
    // A configuration change is scheduled one epoch later than required, because the transaction
    // may have to wait for inclusion.
    return payloadOf(
      intent,
      this.#heartbeatTarget(),
      epochOf(head.height + 1, genesis.epochLength) + genesis.lookahead + 2
    )
  }

  /**
   * Returns the block that a new heartbeat refers to. This is normally the final block. If finality
   * has stalled for so long that the heartbeat could expire before it is included, it is the block
   * two below the head.
   */
  #heartbeatTarget(): BlockEntry {
    const { genesis, head, tree } = this.#context
    if (head.height <= tree.final.height + heartbeatLag(genesis)) return tree.final
    const parent = tree.get(head.parent)
    return (parent === undefined ? undefined : tree.get(parent.parent)) ?? tree.final
  }

  // ----------------------------------------------------------------------- The view of the account

  get nonce(): number {
    return this.#context.tip.state?.agent(this.#context.publicKey)?.nonce ?? 0
  }

  get known(): NonNullable<AccountView['known']> {
    const { state, height } = this.#context.tree.final
    return { record: state!.agent(this.#context.publicKey), height }
  }

  get pooled(): Transaction[] {
    return this.#context.mempool.of(this.#context.publicKey)
  }

  /** A leave skips no nonce, because its rival would be the same transaction. */
  lowestNonce(kind: number): number {
    return kind === TX_LEAVE || this.#restored.wait.isOver ? 0 : this.#nonceAfterLeave
  }

  check(transaction: Transaction, earlier: readonly Transaction[]): Failure | null {
    return new Rehearsal(this.#context, earlier).try(transaction)
  }

  /** Whether a transaction that is invalid now will be valid once the displaced ones have returned. */
  isValidLater(transaction: Transaction): boolean {
    return this.#validAfterDisplaced([...this.#pending.before(transaction), transaction])(transaction)
  }

  /** Returns a test for which of this agent's transactions apply once the displaced ones have returned. */
  #validAfterDisplaced(own: readonly Transaction[]): (transaction: Transaction) => boolean {
    const displaced = this.#displaced.all
    if (displaced.length === 0) return () => false
    const rehearsal = new Rehearsal(this.#context)
    rehearsal.tryInAnyOrder([...displaced, ...own])
    return transaction => rehearsal.hasApplied(transaction)
  }

  // --------------------------------------------------------------------------- Following the chain

  /** @param finals the new final blocks, or none if the node has skipped to a downloaded state */
  noteFinalised(finals: readonly BlockEntry[], now: number): void {
    for (const { height, hash, transactions } of finals)
      this.journal.noteFinalBlock({ height, hash, transactions: transactions ?? [] })
    this.#pending.settle()
    this.#displaced.noteFinalised(finals, now)
    this.#restored.wait.count(finals, now)
    this.#hasNewFinal = true
  }

  /** Call this whenever the head may have changed, before any routine transaction is sent. */
  follow(now: number): void {
    const context = this.#context
    const hasNewFinal = this.#hasNewFinal
    if (context.tip === this.#followedTip && !hasNewFinal) return
    this.#followedTip = context.tip
    this.#hasNewFinal = false
    this.#displaced.followTip(now)
    // The mempool refuses or prunes a displaced transaction while another that it needs is missing,
    // and its sender may no longer be there to send it again.
    for (const transaction of hasNewFinal ? this.#displaced.all : [])
      if (!equalBytes(transaction.sender, context.publicKey)) this.#keeper.add(transaction)
    this.#review(hasNewFinal)
  }

  /**
   * Gives each outstanding nonce a transaction that a block can include. A requested transaction
   * returns to the mempool when it is valid, and keeps its nonce while it may become valid. Any other
   * nonce gets a filler, because it would block the later ones. A final filler is also what makes
   * the failure of a cancelled transaction certain.
   * @param mayCancel true after a new final block. In between, the tip can be a passing branch.
   */
  #review(mayCancel: boolean): void {
    const context = this.#context
    const { journal } = this
    const { mempool, publicKey } = context
    const first = this.nonce
    const entries = new Map(journal.inFlight.map(entry => [entry.transaction.nonce, entry]))
    const pooled = new Map(this.pooled.map(transaction => [transaction.nonce, transaction]))
    const wanted = [...entries].filter(([, { cancelled }]) => mayCancel || cancelled === null).map(([nonce]) => nonce)
    const last = Math.min(Math.max(...wanted, ...(mayCancel ? pooled.keys() : [])), first + MAX_MEMPOOL_PER_SENDER - 1)
    if (last < first || context.isRestored) return
    // A node that is catching up would judge by an old state.
    const isCurrent = context.blocksBehind <= 1
    const rehearsal = new Rehearsal(context)
    // A crowd can displace thousands of transactions, so they are tried once for all that wait.
    let isValidLater: ((transaction: Transaction) => boolean) | null = null
    for (let nonce = first; nonce <= last; nonce++) {
      const entry = entries.get(nonce)
      const transaction = pooled.get(nonce) ?? (entry?.cancelled === null ? entry.transaction : undefined)
      if (transaction !== undefined) {
        const failure = rehearsal.try(transaction)
        if (failure === null && !pooled.has(nonce)) this.#offer(transaction)
        if (failure === null || !mayCancel || !isCurrent) continue
        mempool.remove(idOf(transaction))
        if (entry?.cancelled === null) {
          if (idOf(entry.transaction) !== idOf(transaction) || this.#isRestoredLately(entry)) continue
          isValidLater ??= this.#validAfterDisplaced(this.#pending.waiting)
          if (isValidLater(transaction)) continue
          journal.cancel(entry, failure)
        }
      }
      isValidLater = null
      const record = rehearsal.agent(publicKey)
      if (!isCurrent || record === null) continue
      const filler = this.#pending.sign(this.#filler(record), nonce)
      if (rehearsal.try(filler) === null) this.#offer(filler)
    }
  }

  #isRestoredLately(entry: JournalEntry): boolean {
    return this.#restored.entries.has(entry) && !this.#restored.wait.isOver
  }

  /** A heartbeat is harmless, unless it would bring back an agent that must stay out of the set. */
  #filler(record: AgentRecord): ComposedIntent {
    const heartbeat = this.leaving || this.#context.isAside ? null : this.#compose({ kind: 'heartbeat' })
    return heartbeat?.ok === true ? heartbeat.value : fillerFor(record)
  }

  // -------------------------------------------------------------------------------------- Evidence

  /**
   * Reports a proposer that has signed two blocks on the same parent (equivocation). The offender
   * loses its place in the validator set. Every node that sees both blocks reports them, and the
   * chain accepts the first report.
   */
  reportBlocks(first: BlockEntry, second: BlockEntry): void {
    const { proposer } = first.header
    this.#context.event({ kind: 'evidence', height: first.height, hash: first.hash, proposer, what: 'blocks' })
    if (this.#mayReport(proposer)) this.#submitEvidence(TX_EVIDENCE, evidencePayload(first, second))
  }

  /** Reports two conflicting votes by one validator (R5). */
  reportVotes(first: Vote, second: Vote): void {
    this.#context.event({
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
    const context = this.#context
    if (context.isRestored) return false
    return context.agent(context.publicKey)?.status === AGENT_ACTIVE && !equalBytes(offender, context.publicKey)
  }

  #submitEvidence(kind: number, payload: Uint8Array): void {
    // Only one report is pending at a time. A second report against the same offender would be
    // invalid, and would block all later nonces.
    if (this.pooled.some(other => other.kind === TX_EVIDENCE || other.kind === TX_VOTE_EVIDENCE)) return
    this.#offer(this.#pending.sign({ transaction: kind, payload }))
  }

  // -------------------------------------------------------------------------------------- Delivery

  publish(transaction: Transaction): Failure | null {
    const failure = this.#keeper.add(transaction)
    if (failure === null) this.#context.publish('tx', 'transaction', transaction)
    return failure
  }

  /** Publishes a transaction without postponing the next resend. */
  #offer(transaction: Transaction): void {
    if (this.publish(transaction) === null) this.journal.noteSent(transaction)
  }

  get #resendMs(): number {
    return RESEND_INTERVALS * this.#context.rounds.intervalMs
  }

  /** Only the first pending transaction starts the timer, or a steady stream would postpone resending indefinitely. */
  resendTime(now: number, planned: number, isFirst: boolean): number {
    return isFirst ? now + this.#resendMs : planned
  }

  /** Call this when a new peer connects. */
  resendSoon(): void {
    this.#pending.resendSoon()
  }

  /**
   * Resends this agent's transactions in the mempool, if that is due.
   * @param checkpoint a recovery checkpoint that no final block includes yet. Every node resends it,
   *   because a node that has missed it or reloaded since still counts votes by the old validator
   *   set.
   * @returns the local time at which to call again
   */
  resend(now: number, checkpoint: Transaction | null): number {
    const context = this.#context
    // The lowest nonces go first, because no block can include the others without them.
    const own = this.pooled.sort(byNonce)
    const waiting = checkpoint === null ? own : [checkpoint, ...own]
    if (waiting.length === 0) return Infinity
    const usualMs = this.#resendMs
    // A transaction that waits because nothing becomes final has probably not been lost.
    const stalledMs = checkpoint === null ? now - context.tree.final.header.timestamp : 0
    // Hundreds may follow one server, however small the committee is.
    const delayMs = context.isFollowing
      ? repeatDelay(usualMs, stalledMs)
      : context.rounds.repeatDelay(usualMs, stalledMs)
    return this.#pending.resend(waiting, now, delayMs - usualMs)
  }

  deliver(backlog: Transaction[]): number {
    const context = this.#context
    const peer = this.#recipient()
    if (peer === null) return this.#resendMs
    do context.request(peer, 'submitRequest', { transactions: backlog.splice(0, MAX_SUBMIT_TRANSACTIONS) })
    while (backlog.length > 0 && context.requestCount < MAX_REQUESTS_FOR_BACKLOG)
    return this.#resendMs
  }

  /**
   * Chooses the peer to send pending transactions to. Every second call picks the proposer of the
   * latest final block. It may be the only node that can propose next, and it may have been offline
   * when the transactions were gossiped.
   */
  #recipient(): PeerId | null {
    const { peers, publicKey, tree } = this.#context
    this.#sendToProposer = !this.#sendToProposer
    const proposer = tree.final.header.proposer
    return (
      (this.#sendToProposer && !equalBytes(proposer, publicKey) ? peers.linkTo(cachedHex(proposer)) : null) ??
      peers.next()
    )
  }
}
