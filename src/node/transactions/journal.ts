/**
 * Records the transactions that a full or light node has accepted from its user, and their outcomes.
 *
 * A node signs such a transaction once, so its id has the same outcome on every node. It is pending
 * until a final block uses its nonce. It is then final if that block contains it, and has failed
 * otherwise. The journal is stored, so a node that restarts neither forgets a transaction nor gives
 * its nonce to another.
 */
import { transactionId } from '#core/crypto/signing'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { GenerationMap } from '#core/generationMap'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import { AGENT_PENALISED } from '#core/schema'
import type { AgentRecord, Transaction } from '#core/schema'
import type { AdoptedTransaction, FinalBlock, JournalEffect } from '../base/messages.ts'
import { formatJournal, parseJournal } from './journalText.ts'
import type { JournalEntry, Outcome, Reason, Receipt } from './journalText.ts'

/** The number of its own finished transactions that a node lists and stores, for its user and again for its agent. */
const MAX_FINISHED_TRANSACTIONS = MAX_MEMPOOL_PER_SENDER
/**
 * The most outcomes of its user's older transactions that a node holds in memory, for look-ups by id. The more recent
 * half always stays.
 */
const MAX_REMEMBERED_OUTCOMES = 200_000
/** The most skipped blocks that a node fetches to find the outcome of one of its transactions. */
const MAX_SEARCHED_BLOCKS = 1024
/** The number of final blocks after which a node asks again for a block that no peer supplied. */
const SEARCH_RETRY_BLOCKS = 8

export const idOf = (transaction: Transaction): string => cachedHex(transactionId(transaction))

/** Whether an entry has been sent with a nonce that the final chain has not used yet. */
export const isInFlight = ({ outcome, isHeld, usedBy }: JournalEntry): boolean =>
  outcome === null && !isHeld && usedBy === null

export class TransactionJournal {
  readonly publicKey: Uint8Array
  #nextNonce = 0
  #scriptSpent = 0
  #entries: JournalEntry[] = []
  /** What is left of the user's entries that are no longer listed, by id. */
  readonly #receipts = new GenerationMap<string, Receipt>(MAX_REMEMBERED_OUTCOMES)
  #isChanged = false
  #finalHeight = 0
  /** For each entry whose block was skipped, the next height to fetch. The search runs downwards. */
  readonly #searches = new Map<JournalEntry, number>()
  /** The final height from which the next block may be requested, or Infinity while one is. */
  #searchAt = 0

  /** @param stored the text of the latest `keepJournal` effect */
  constructor(publicKey: Uint8Array, stored?: string) {
    this.publicKey = publicKey
    const data = stored === undefined ? null : parseJournal(stored)
    if (data === null) return
    this.#nextNonce = data.nextNonce
    this.#scriptSpent = data.scriptSpent
    this.#entries = data.entries
    for (const entry of data.entries)
      if (entry.outcome === null && entry.usedBy !== null) this.#searches.set(entry, entry.usedBy)
  }

  /** Oldest first. */
  get entries(): readonly Readonly<JournalEntry>[] {
    return this.#entries
  }

  /** The entries that wait for a final block to use their nonce, in nonce order. */
  get inFlight(): JournalEntry[] {
    return this.#entries.filter(isInFlight).sort((a, b) => a.transaction.nonce - b.transaction.nonce)
  }

  get held(): JournalEntry | undefined {
    return this.#entries.find(({ isHeld }) => isHeld)
  }

  /** The lowest nonce above all that this node has signed, so that no peer can hold a rival for it. */
  get nextNonce(): number {
    return this.#nextNonce
  }

  /** See `JournalData`. */
  get scriptSpent(): number {
    return this.#scriptSpent
  }

  set scriptSpent(total: number) {
    this.#isChanged ||= total !== this.#scriptSpent
    this.#scriptSpent = total
  }

  /** The text that a store holds. */
  get text(): string {
    return formatJournal({ nextNonce: this.#nextNonce, entries: this.#entries, scriptSpent: this.#scriptSpent })
  }

  find(id: string): Readonly<JournalEntry> | undefined {
    return this.#entries.find(entry => entry.id === id || idOf(entry.transaction) === id)
  }

  /** Returns what is known of a transaction of the user's that `find` no longer has. */
  receiptOf(id: string): Receipt | undefined {
    return this.#receipts.get(id)
  }

  /** Whether the user's agent requested this transaction. False if the journal does not have it. */
  isByAgent(transaction: Transaction): boolean {
    return this.find(idOf(transaction))?.byAgent === true
  }

  /** Call this for every transaction that leaves the node, including those that have no entry. */
  noteSent({ nonce }: Transaction): void {
    if (nonce < this.#nextNonce) return
    this.#nextNonce = nonce + 1
    this.#isChanged = true
  }

  add(transaction: Transaction, about: Pick<JournalEntry, 'submittedAt' | 'byAgent' | 'isHeld'>): string {
    const id = idOf(transaction)
    // Only a held transaction can have had the same id, because it did not use up its nonce.
    this.#entries = this.#entries.filter(entry => entry.id !== id)
    const progress = { cancelled: null, usedBy: null, outcome: null }
    this.#entries.push({ id, transaction, ...about, ...progress })
    if (!about.isHeld) this.noteSent(transaction)
    this.#isChanged = true
    return id
  }

  /**
   * Adds a transaction that was signed outside the journal, or takes the outcome of one that it has.
   * @returns whether the transaction is new and pending, so that the node must send it
   */
  adopt({ transaction, submittedAt, outcome: given }: AdoptedTransaction): boolean {
    const id = idOf(transaction)
    const outcome = given ?? this.receiptOf(id)?.outcome ?? null
    const isNew = this.find(id) === undefined
    if (isNew) this.add(transaction, { submittedAt, byAgent: false, isHeld: false })
    const entry = this.find(id)
    if (outcome !== null && entry?.outcome === null) this.#finish(entry, outcome)
    return isNew && outcome === null
  }

  /** Gives a held entry the transaction that is really sent. */
  release(entry: JournalEntry, transaction: Transaction): void {
    Object.assign(entry, { transaction, isHeld: false })
    this.noteSent(transaction)
    this.#isChanged = true
  }

  /** Fails a held entry. That is certain, because its transaction never left the node. */
  discard(entry: JournalEntry, { code, detail }: Reason): void {
    this.#finish(entry, { status: 'failed', reason: { code, detail }, replacedBy: null })
  }

  /** Records why the node stops sending an entry. The node must then use its nonce for another transaction. */
  cancel(entry: JournalEntry, { code, detail }: Reason): void {
    entry.cancelled = { code, detail }
    this.#isChanged = true
  }

  /** Finishes the entries whose nonces this final block has used. */
  noteFinalBlock({ height, hash, transactions }: FinalBlock): void {
    this.#reopenDiscarded(height, hash)
    const pending = this.#entries.filter(({ outcome, isHeld }) => outcome === null && !isHeld)
    if (pending.length === 0) return
    for (const [index, included] of transactions.entries()) {
      if (!equalBytes(included.sender, this.publicKey)) continue
      const entry = pending.find(({ transaction }) => transaction.nonce === included.nonce)
      if (entry === undefined) continue
      const reason = entry.cancelled ?? { code: 'nonce-used', detail: '' }
      this.#finish(
        entry,
        idOf(included) === idOf(entry.transaction)
          ? { status: 'final', height, blockHash: hash, index }
          : { status: 'failed', reason, replacedBy: idOf(included) }
      )
    }
  }

  /** After a forced restart, another block can take the height of an entry's. The new chain then decides again. */
  #reopenDiscarded(height: number, hash: string): void {
    for (const [i, entry] of this.#entries.entries()) {
      const { outcome } = entry
      if (outcome?.status !== 'final' || outcome.height !== height || outcome.blockHash === hash) continue
      this.#entries[i] = { ...entry, outcome: null, usedBy: null }
      this.#isChanged = true
    }
  }

  /** Finishes an entry that is known to be in a final block, although the node has not seen that block. */
  noteIncluded(entry: Readonly<JournalEntry>, place: { height: number; blockHash: string; index: number }): void {
    this.#finish(entry, { status: 'final', ...place })
  }

  /**
   * Takes this agent's record in a final state. Call it after `noteFinalBlock` for the blocks that
   * the node has seen, because any other used nonce starts a search.
   */
  noteFinalRecord(record: AgentRecord | null, height: number): void {
    this.#finalHeight = height
    for (const entry of this.inFlight) {
      if (record !== null && entry.transaction.nonce < record.nonce) {
        entry.usedBy = record.lastActivity
        this.#searches.set(entry, entry.usedBy)
        this.#isChanged = true
      } else if (record?.status === AGENT_PENALISED)
        this.#finish(entry, { status: 'failed', reason: { code: 'penalised', detail: '' }, replacedBy: null })
    }
  }

  /** Takes the answer to a `findFinalBlock` effect. */
  takeSkippedBlock(block: FinalBlock | null): void {
    this.#searchAt = block === null ? this.#finalHeight + SEARCH_RETRY_BLOCKS : 0
    if (block === null) return
    this.noteFinalBlock(block)
    for (const [entry, height] of this.#searches) {
      if (height !== block.height) continue
      if (height <= 1 || entry.usedBy! - height >= MAX_SEARCHED_BLOCKS) this.#searches.delete(entry)
      else this.#searches.set(entry, height - 1)
    }
  }

  /** Emits what the journal needs from the driver. Call this at the end of every input. */
  emitEffects(outbox: { effect(effect: JournalEffect): void }): void {
    if (this.#isChanged) outbox.effect({ type: 'keepJournal', text: this.text })
    this.#isChanged = false
    if (this.#searches.size === 0 || this.#finalHeight < this.#searchAt) return
    this.#searchAt = Infinity
    outbox.effect({ type: 'findFinalBlock', height: Math.max(...this.#searches.values()) })
  }

  #finish(entry: JournalEntry, outcome: Outcome): void {
    Object.assign(entry, { outcome, isHeld: false })
    this.#searches.delete(entry)
    // An entry whose block was never found counts as finished here, or it would stay permanently.
    const others = this.#entries.filter(
      other => other !== entry && other.byAgent === entry.byAgent && !isInFlight(other) && !other.isHeld
    )
    const forgotten = others.filter(other => !this.#searches.has(other)).slice(0, 1 - MAX_FINISHED_TRANSACTIONS)
    this.#entries = this.#entries.filter(other => !forgotten.includes(other))
    for (const { id, usedBy, outcome } of entry.byAgent ? [] : forgotten) this.#receipts.set(id, { usedBy, outcome })
    this.#isChanged = true
  }
}
