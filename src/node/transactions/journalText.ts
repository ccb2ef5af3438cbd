/** The entries of the transaction journal, and the text in which a store holds them. */
import { fromHex, toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { memo } from '#core/memo'
import { Transaction } from '#core/schema'
import type { Outcome, Reason } from '../base/transactionOutcome.ts'

export type { Outcome, Reason }

/** The version of the stored text. A node starts with an empty journal if it finds another. */
const VERSION = 1

export interface JournalEntry {
  /** The id that the sender was given. It differs from the transaction's only if that was held. */
  readonly id: string
  /** Unix time in ms on this device's clock. */
  readonly submittedAt: number
  /** True if the user's agent requested it, and false if the user did. */
  readonly byAgent: boolean
  transaction: Transaction
  /** True while it is held for this node's next block. It has not been sent and has no nonce yet. */
  isHeld: boolean
  /** Why the node has stopped sending it. It stays pending, because a peer may still include it. */
  cancelled: Reason | null
  /** Set if a block that this node skipped has used its nonce: the greatest height that it may have. */
  usedBy: number | null
  /** Null while it is pending. */
  outcome: Outcome | null
}

/** The outcome of an entry, or else the block by which that was decided. */
export type Receipt = Pick<JournalEntry, 'outcome' | 'usedBy'>

export interface JournalData {
  /** Above every nonce that this node has signed. */
  nextNonce: number
  entries: JournalEntry[]
  /** What the agent's scripts have spent since the owner last renewed their limit, in thousandths. */
  scriptSpent: number
}

// A journal is written far more often than one of its entries changes.
const hexOf = memo((transaction: Transaction) => toHex(encode(Transaction, transaction)))
const formatted = new WeakMap<JournalEntry, { values: unknown[]; text: string }>()

function textOf(entry: JournalEntry): string {
  const values = Object.values(entry)
  const known = formatted.get(entry)
  if (known !== undefined && values.every((value, i) => value === known.values[i])) return known.text
  const text = JSON.stringify({ ...entry, transaction: hexOf(entry.transaction) })
  formatted.set(entry, { values, text })
  return text
}

export function formatJournal({ nextNonce, entries, scriptSpent }: JournalData): string {
  const spent = scriptSpent > 0 ? `,"scriptSpent":${scriptSpent}` : ''
  return `{"version":${VERSION},"nextNonce":${nextNonce},"entries":[${entries.map(textOf).join()}]${spent}}`
}

/** @returns null if the text is damaged or of another version, which must not stop a node */
export function parseJournal(text: string): JournalData | null {
  try {
    const {
      version,
      nextNonce,
      entries,
      scriptSpent = 0
    } = JSON.parse(text) as {
      version: unknown
      nextNonce: number
      scriptSpent?: number
      entries: (Omit<JournalEntry, 'transaction'> & { transaction: string })[]
    }
    if (version !== VERSION || !Number.isSafeInteger(nextNonce)) return null
    const decoded = entries.flatMap(entry => {
      const transaction = decode(Transaction, fromHex(entry.transaction)!)
      return transaction.ok ? [{ ...entry, transaction: transaction.value }] : []
    })
    return { nextNonce, entries: decoded, scriptSpent }
  } catch {
    return null
  }
}
