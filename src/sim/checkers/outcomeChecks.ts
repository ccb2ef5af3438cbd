/**
 * Compares what honest nodes report about their users' transactions with the reference chain. A
 * reported outcome must be true (T1), and every accepted transaction must get one (T2). A light
 * node must not give one up that it could not send (T3).
 */
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { TX_HEARTBEAT, TX_LEAVE, TX_PRODUCER } from '#core/transactions/dispatcher'
import { idOf } from '#node/transactions/journal'
import type { TransactionJournal } from '#node/transactions/journal'
import type { JournalEntry } from '#node/transactions/journalText'
import { Violation } from './violation.ts'

/**
 * The number of blocks within which a running node must know a transaction's outcome (T2). It allows
 * for a wait for displaced transactions, and then for a filler that is as slow as L2 permits.
 */
export const OUTCOME_HEIGHTS = 48
/** A node sends these kinds by itself as well, so a second one with the same content is no copy. */
const ROUTINE_KINDS: ReadonlySet<number> = new Set([TX_HEARTBEAT, TX_LEAVE, TX_PRODUCER])

type Journal = Pick<TransactionJournal, 'entries'>

interface Accepted {
  sender: string
  transaction: Transaction
  outcome: JournalEntry['outcome']
  mayBeRevoked?: true
}

export class OutcomeChecks {
  readonly hashAt: (height: number) => string | null
  readonly counts = { final: 0, failed: 0 }
  /** Every transaction that has been in a journal, by the id that it has on the chain. */
  readonly #accepted = new Map<string, Accepted>()
  /** The same, by the sender's public key. */
  readonly #acceptedFrom = new Map<string, Accepted[]>()
  /** Where each transaction is on the reference chain. */
  readonly #executed = new Map<string, { height: number; index: number }>()
  /** For each journal, its pending transactions and how many blocks each has waited. */
  readonly #pending = new WeakMap<Journal, Map<string, number>>()
  /** The ids of light nodes' transactions that have reached a full node. */
  readonly #delivered = new Set<string>()
  #height = 0

  constructor(hashAt: (height: number) => string | null) {
    this.hashAt = hashAt
  }

  /** Takes the next block of the reference chain. */
  checkFinalBlock(height: number, transactions: readonly Transaction[]): void {
    if (height <= this.#height) this.#rewind(height)
    this.#height = height
    for (const [index, transaction] of transactions.entries()) {
      const id = idOf(transaction)
      this.#executed.set(id, { height, index })
      const accepted = this.#accepted.get(id)
      if (accepted === undefined) this.#checkIsNoCopy(transaction)
      else this.#compare(id, accepted)
    }
  }

  /** A forced restart has replaced the final blocks from this height on, and with them their outcomes. */
  #rewind(from: number): void {
    for (const [id, { height }] of this.#executed) if (height >= from) this.#executed.delete(id)
    for (const accepted of this.#accepted.values()) accepted.mayBeRevoked = true
  }

  #checkIsNoCopy({ kind, sender, nonce, payload }: Transaction): void {
    if (ROUTINE_KINDS.has(kind)) return
    const original = this.#acceptedFrom
      .get(cachedHex(sender))
      ?.find(({ transaction }) => transaction.kind === kind && equalBytes(transaction.payload, payload))
    if (original !== undefined)
      throw new Violation(
        'T1',
        `${original.sender} signed transaction ${idOf(original.transaction).slice(0, 8)} again with nonce ${nonce}`
      )
  }

  /**
   * Call this whenever a journal changes.
   * @param sender names the node in a violation
   */
  checkJournal(sender: string, journal: Journal): void {
    const before = this.#pending.get(journal)
    const pending = new Map<string, number>()
    this.#pending.set(journal, pending)
    for (const { transaction, outcome, isHeld } of journal.entries) {
      if (isHeld) continue
      const id = idOf(transaction)
      if (outcome === null) pending.set(id, before?.get(id) ?? 0)
      const isReported = before?.delete(id) === true || before === undefined
      // A finished entry is compared once, and once more after each restart.
      if (outcome !== null && !isReported) continue
      const accepted = this.#accepted.get(id) ?? this.#accept(sender, transaction)
      if (outcome === null) continue
      if (accepted.outcome === null) this.counts[outcome.status]++
      accepted.outcome = outcome
      this.#compare(id, accepted)
    }
  }

  noteDelivered(transactions: readonly Transaction[]): void {
    for (const transaction of transactions) this.#delivered.add(idOf(transaction))
  }

  /** A light node cannot check a transaction, so it may give one up only after a full node has had it (T3). */
  checkCancelled(sender: string, journal: Journal): void {
    for (const { id, cancelled } of journal.entries)
      if (cancelled !== null && !this.#delivered.has(id))
        throw new Violation('T3', `${sender} gave up transaction ${id.slice(0, 8)}, which no full node has received`)
  }

  #accept(sender: string, transaction: Transaction): Accepted {
    const accepted = { sender, transaction, outcome: null }
    const key = cachedHex(transaction.sender)
    this.#accepted.set(idOf(transaction), accepted)
    if (!this.#acceptedFrom.has(key)) this.#acceptedFrom.set(key, [])
    this.#acceptedFrom.get(key)!.push(accepted)
    return accepted
  }

  #compare(id: string, { sender, outcome, mayBeRevoked }: Accepted): void {
    const executed = this.#executed.get(id)
    const claim = `${sender} reported transaction ${id.slice(0, 8)} as`
    if (outcome?.status === 'failed' && executed !== undefined && !mayBeRevoked)
      throw new Violation('T1', `${claim} failed, but block ${executed.height} executed it`)
    // If the node has another final block there, S1 reports that.
    if (outcome?.status !== 'final' || this.hashAt(outcome.height) !== outcome.blockHash) return
    if (executed?.height !== outcome.height || executed.index !== outcome.index)
      throw new Violation('T1', `${claim} number ${outcome.index} of block ${outcome.height}, where it is not`)
  }

  /** Call this for each final block that a node sees, if it was proposed after the last fault. */
  checkProgress(sender: string, journal: Journal): void {
    const pending = this.#pending.get(journal)
    for (const [id, waited] of pending ?? []) {
      pending!.set(id, waited + 1)
      if (waited === OUTCOME_HEIGHTS)
        throw new Violation('T2', `${sender} has no outcome for transaction ${id.slice(0, 8)} after ${waited} blocks`)
    }
  }
}
