/**
 * Transactions that wait for a block. Bounded in all and per sender; the order is total (fee per byte descending, then id), so that nodes with
 * the same transactions build the same list.
 */
import { hexOf } from '../bytes'
import { MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS } from '../limits'
import { fail } from '../result'
import type { Failure } from '../result'
import { Transaction } from '../schema'
import { transactionId } from '../signing'

interface Waiting {
  readonly id: string
  readonly transaction: Transaction
  readonly sender: string
  /** Fee in milli-units per 1,000 bytes. */
  readonly feeRate: bigint
}

/** What of a transaction the order looks at, the same in every mempool that holds this very object. */
const known = new WeakMap<Transaction, Waiting>()

function waiting(transaction: Transaction): Waiting {
  let entry = known.get(transaction)
  if (entry !== undefined) return entry
  const feeRate = (transaction.fee * 1000n) / BigInt(Transaction.value_serializedSize(transaction))
  entry = { id: hexOf(transactionId(transaction)), transaction, sender: hexOf(transaction.sender), feeRate }
  known.set(transaction, entry)
  return entry
}

function before(a: Waiting, b: Waiting): number {
  if (a.feeRate !== b.feeRate) return a.feeRate > b.feeRate ? -1 : 1
  return a.id < b.id ? -1 : 1
}

/** A producer's own limit may make the pool smaller, but one sender's transactions always find room, the node's own among them. */
export const MIN_MEMPOOL_TRANSACTIONS = MAX_MEMPOOL_PER_SENDER

/** How many transactions wait at most: all together, and of one sender. */
export interface MempoolLimits {
  readonly transactions: number
  readonly perSender: number
}

const NOBODY: ReadonlySet<string> = new Set()
const NOTHING: readonly Waiting[] = []

export class Mempool {
  readonly #byId = new Map<string, Waiting>()
  /** Oldest first. */
  readonly #bySender = new Map<string, readonly Waiting[]>()
  #ordered: Waiting[] | null = null
  #capacity: number
  /** Null: to be counted anew. */
  #largestShare: number | null = null
  readonly #members: () => ReadonlySet<string>

  /** @param members public keys (hex) of those who have a seat; asked for only while the pool is full */
  constructor(
    readonly limits: MempoolLimits = { transactions: MAX_MEMPOOL_TRANSACTIONS, perSender: MAX_MEMPOOL_PER_SENDER },
    members: () => ReadonlySet<string> = () => NOBODY
  ) {
    this.#capacity = limits.transactions
    this.#members = members
  }

  get capacity(): number {
    return this.#capacity
  }

  /** How many may wait here; what is too much goes at once. Kept between MIN_MEMPOOL_TRANSACTIONS and the pool's own limit. */
  resize(capacity: number): void {
    this.#capacity = Math.min(this.limits.transactions, Math.max(MIN_MEMPOOL_TRANSACTIONS, capacity))
    const members = this.#members()
    for (const spares of [true, false])
      for (const { id, sender } of [...this.#sorted()].reverse()) if (this.size > this.#capacity && !(spares && this.#hasPart(sender, members))) this.remove(id)
  }

  /** Most transactions that wait of one sender. */
  get largestShare(): number {
    return (this.#largestShare ??= Math.max(0, ...Array.from(this.#bySender.values(), ({ length }) => length)))
  }

  get size(): number {
    return this.#byId.size
  }

  has(id: string): boolean {
    return this.#byId.has(id)
  }

  /** A second transaction with the same sender and nonce replaces the first only if it pays more per byte. */
  add(transaction: Transaction): Failure | null {
    const entry = waiting(transaction)
    const { id, sender } = entry
    if (this.#byId.has(id)) return fail('duplicate')
    const others = this.#lineOf(sender)
    const rival = others.find(other => other.transaction.nonce === transaction.nonce)
    if (rival !== undefined && rival.feeRate >= entry.feeRate) return fail('nonce-taken', 'another transaction with this nonce pays as much')
    if (rival === undefined && others.length >= this.limits.perSender) return fail('mempool-sender-full')
    if (rival === undefined && this.#byId.size >= this.#capacity && !this.#evictFor(entry)) return fail('mempool-full')
    if (rival !== undefined) this.remove(rival.id)
    this.#byId.set(id, entry)
    const line = this.#bySender.has(sender) ? [...this.#lineOf(sender), entry] : [entry]
    this.#bySender.set(sender, line)
    if (this.#largestShare !== null) this.#largestShare = Math.max(this.#largestShare, line.length)
    this.#ordered = null
    return null
  }

  remove(id: string): void {
    const entry = this.#byId.get(id)
    if (entry === undefined) return
    this.#byId.delete(id)
    const line = this.#lineOf(entry.sender)
    if (line.length === 1) this.#bySender.delete(entry.sender)
    else
      this.#bySender.set(
        entry.sender,
        line.filter(other => other !== entry)
      )
    this.#largestShare = null
    this.#ordered = null
  }

  /** Best first. */
  ordered(): Transaction[] {
    return this.#sorted().map(entry => entry.transaction)
  }

  /** Oldest first, as they came here. */
  arrived(): Transaction[] {
    return [...this.#byId.values()].map(entry => entry.transaction)
  }

  #sorted(): Waiting[] {
    return (this.#ordered ??= [...this.#byId.values()].sort(before))
  }

  /** The next free nonce of a sender whose nonce on chain is `onChain`. */
  nextNonce(sender: Uint8Array, onChain: number): number {
    const taken = new Set(this.of(sender).map(({ nonce }) => nonce))
    let nonce = onChain
    while (taken.has(nonce)) nonce++
    return nonce
  }

  of(sender: Uint8Array): Transaction[] {
    return this.#lineOf(hexOf(sender)).map(entry => entry.transaction)
  }

  #lineOf(sender: string): readonly Waiting[] {
    return this.#bySender.get(sender) ?? NOTHING
  }

  /** Drops what can never be included any more. */
  prune(isDead: (transaction: Transaction) => boolean): void {
    for (const entry of [...this.#byId.values()]) if (isDead(entry.transaction)) this.remove(entry.id)
  }

  /**
   * R9: a member of the sets keeps an equal part of the pool whatever others pay: the heartbeats that keep its seat pay nothing, and whoever has a few keys and some money could otherwise keep them out.
   * @param more transactions of this sender beside those that wait
   */
  #hasPart(sender: string, members: ReadonlySet<string>, more = 0): boolean {
    return members.has(sender) && this.#lineOf(sender).length + more <= Math.max(1, Math.floor(this.#capacity / members.size))
  }

  /** The worst-paying of those that are nobody's part. */
  #evictFor(entry: Waiting): boolean {
    const members = this.#members()
    const worst = this.#sorted().findLast(({ sender }) => !this.#hasPart(sender, members))
    if (worst === undefined || (!this.#hasPart(entry.sender, members, 1) && before(entry, worst) >= 0)) return false
    this.remove(worst.id)
    return true
  }
}
