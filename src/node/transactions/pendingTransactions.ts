/**
 * Signs an agent's transactions and sees each one through to its outcome, on a full or a light node.
 *
 * A *requested* transaction comes from the user or the user's agent. It is signed once, keeps its
 * nonce, and has an entry in the journal. A *routine* transaction, such as a heartbeat or a filler,
 * comes from the node itself, which sends a new one for as long as the chain shows the need.
 */
import { firstUnusedNonce } from '#core/chain/mempool'
import type { Signer } from '#core/crypto/ed25519'
import { signTransaction } from '#core/crypto/signing'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import type { AgentRecord, Transaction } from '#core/schema'
import type { AdoptedTransaction } from '../base/messages.ts'
import { TransactionJournal } from './journal.ts'
import type { JournalEntry } from './journalText.ts'
import type { ComposedIntent } from './payloads.ts'

/** The number of block intervals after which pending transactions are sent directly to a peer. */
export const RESEND_INTERVALS = 2

export const byNonce = (a: Transaction, b: Transaction): number => a.nonce - b.nonce

/** What a node knows of its agent's account. A full node answers from its state, and a light node from proofs. */
export interface AccountView {
  /** The lowest nonce that the node has not seen in a block. */
  readonly nonce: number
  /** The agent's record in the newest final state that the node knows, or null if it knows none. */
  readonly known: { record: AgentRecord | null; height: number } | null
  /** The agent's transactions that the node holds outside the journal. Each hides an entry with its nonce. */
  readonly pooled: readonly Transaction[]
  /** Returns why the chain would reject a transaction after the earlier ones, as far as the node can tell. */
  check(transaction: Transaction, earlier: readonly Transaction[]): Failure | null
  /** Whether a transaction that fails the check only waits for others that the node expects. */
  isValidLater?(transaction: Transaction): boolean
  /** Returns the nonce below which a peer may hold a transaction that the journal never recorded. */
  lowestNonce?(kind: number): number
}

/** How a node's transactions reach its peers. */
export interface Delivery {
  /** Gossips a transaction, unless the node's own mempool refuses it. */
  publish(transaction: Transaction): Failure | null
  /**
   * Returns when to resend, now that a new transaction has been published.
   * @param planned the time that was set before
   * @param isFirst whether nothing was pooled before
   */
  resendTime(now: number, planned: number, isFirst: boolean): number
  /**
   * Sends transactions directly to a peer.
   * @returns the delay until the next attempt, or null if this one stays due
   */
  deliver(backlog: Transaction[]): number | null
}

export class PendingTransactions {
  readonly journal: TransactionJournal
  readonly #networkId: Uint8Array
  readonly #signer: Signer
  readonly #account: AccountView & Delivery
  #resendAt = 0

  /** @param storedJournal the text of the latest `keepJournal` effect, which either kind of node may have written */
  constructor(networkId: Uint8Array, signer: Signer, account: AccountView & Delivery, storedJournal?: string) {
    this.#networkId = networkId
    this.#signer = signer
    this.#account = account
    this.journal = new TransactionJournal(signer.publicKey, storedJournal)
  }

  /** The transactions that the agent still wants in a block, in nonce order. */
  get waiting(): Transaction[] {
    const { pooled } = this.#account
    const nonces = new Set(pooled.map(({ nonce }) => nonce))
    const requested = this.journal.inFlight.flatMap(({ transaction, cancelled }) =>
      cancelled === null && !nonces.has(transaction.nonce) ? [transaction] : []
    )
    return [...pooled, ...requested].sort(byNonce)
  }

  before({ nonce }: Transaction): Transaction[] {
    return this.waiting.filter(other => other.nonce < nonce)
  }

  // ------------------------------------------------------------------------------------- Signing

  /** Returns a nonce that this node has never signed, so that a requested transaction has no rival. */
  freshNonce(kind: number): number {
    const account = this.#account
    const lowest = Math.max(account.nonce, this.journal.nextNonce, account.lowestNonce?.(kind) ?? 0)
    return firstUnusedNonce(lowest, account.pooled)
  }

  /** Without a nonce, it takes the lowest that nothing pending has. Only a routine transaction can afford to lose that. */
  sign(
    { transaction: kind, fee = 0n, payload, noise }: Omit<ComposedIntent, 'kind'>,
    nonce = firstUnusedNonce(this.#account.nonce, this.waiting)
  ): Transaction {
    const signer = this.#signer
    return signTransaction(this.#networkId, { kind, sender: signer.publicKey, nonce, fee, payload }, signer, noise)
  }

  /**
   * Checks and signs a requested transaction for `adopt`. Nothing is sent or recorded.
   * @param unsent the transactions that were signed before it, and have not been adopted yet
   */
  presign(intent: ComposedIntent, unsent: readonly Transaction[], lowestNonce: number): Result<Transaction> {
    const signed = this.#signRequested(intent, unsent, lowestNonce)
    return signed.ok ? ok(signed.value.transaction) : signed
  }

  #signRequested(
    intent: ComposedIntent,
    unsent: readonly Transaction[],
    lowestNonce: number
  ): Result<{ transaction: Transaction; isValidNow: boolean }> {
    if (this.journal.inFlight.length + unsent.length >= MAX_MEMPOOL_PER_SENDER) return fail('mempool-sender-full')
    const transaction = this.sign(intent, Math.max(lowestNonce, this.freshNonce(intent.transaction)))
    // The earlier transactions may already spend the same funds.
    const failure = this.#account.check(transaction, [...this.before(transaction), ...unsent])
    if (failure !== null && this.#account.isValidLater?.(transaction) !== true) return failure
    return ok({ transaction, isValidNow: failure === null })
  }

  // ------------------------------------------------------------------------------------ Accepting

  /** Checks, signs and records a requested transaction. It is sent unless it is held, or valid only later. */
  submit(
    intent: ComposedIntent,
    now: number,
    about: Pick<JournalEntry, 'submittedAt' | 'byAgent' | 'isHeld'>
  ): Result<{ id: string }> {
    const { journal } = this
    const signed = this.#signRequested(intent, [], 0)
    if (!signed.ok) return signed
    const { transaction, isValidNow } = signed.value
    const refusal = isValidNow && !about.isHeld ? this.send(transaction, now) : null
    if (refusal !== null) return refusal
    if (about.isHeld && journal.held !== undefined) journal.discard(journal.held, fail('replaced'))
    return ok({ id: journal.add(transaction, about) })
  }

  /** Takes over transactions that `presign` has returned, here or on another node with this key. */
  adopt(adopted: readonly AdoptedTransaction[], now: number): void {
    for (const each of adopted) {
      const isNew = this.journal.adopt(each)
      // If the mempool refuses it, the next review sends or cancels it.
      if (isNew && each.transaction.nonce >= this.#account.nonce) this.send(each.transaction, now)
    }
    this.settle()
  }

  /** Compares the journal with the account's final record. Call it whenever either has news. */
  settle(): void {
    const { known } = this.#account
    if (known !== null) this.journal.noteFinalRecord(known.record, known.height)
  }

  // -------------------------------------------------------------------------------------- Sending

  /** Publishes a new transaction, and plans its resending. */
  send(transaction: Transaction, now: number): Failure | null {
    const account = this.#account
    const isFirst = account.pooled.length === 0
    const failure = account.publish(transaction)
    if (failure !== null) return failure
    this.journal.noteSent(transaction)
    this.#resendAt = account.resendTime(now, this.#resendAt, isFirst)
    return null
  }

  /** Makes the next call of `resend` send immediately. */
  resendSoon(): void {
    this.#resendAt = 0
  }

  /**
   * Periodically sends a backlog directly to a peer, so that delivery never depends on gossip alone.
   * @param backoffMs how much longer than planned to wait
   * @returns the time at which to call again
   */
  resend(backlog: Transaction[], now: number, backoffMs = 0): number {
    if (backlog.length === 0) return Infinity
    const dueAt = this.#resendAt + backoffMs
    if (now < dueAt) return dueAt
    const delayMs = this.#account.deliver(backlog)
    if (delayMs === null) return Infinity
    this.#resendAt = now + delayMs
    return this.#resendAt
  }
}
