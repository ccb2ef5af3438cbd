/** The store step that indexes by transaction id the blocks which releases up to 0.10.0 stored without those subjects. */
import type { Step, Transaction } from './transaction.ts'

/** The heights that one step indexes. They are few, because votes wait for the store meanwhile. */
const HEIGHTS_PER_STEP = 32
/** The value of `unindexedFrom` once no block is left. Every later block is indexed when it is written. */
const NONE = Number.MAX_SAFE_INTEGER

/** @returns whether all blocks are indexed */
export function* indexTransactions(tx: Transaction, subjectsIn: (block: Uint8Array) => string[]): Step<boolean> {
  const { unindexedFrom = 0 } = yield* tx.meta('unindexedFrom')
  if (unindexedFrom === NONE) return true
  const [first] = yield* tx.range('blocks', { from: unindexedFrom, limit: 1 })
  if (first === undefined) {
    tx.set({ unindexedFrom: NONE })
    return true
  }
  const end = first.height + HEIGHTS_PER_STEP
  for (const row of yield* tx.range('blocks', { from: first.height, to: end - 1 })) {
    // A row keeps the subjects that it has, because their index entries are deleted by this list.
    const subjects = new Set([...row.subjects, ...subjectsIn(row.bytes)])
    if (subjects.size > row.subjects.length) tx.put('blocks', { ...row, subjects: [...subjects].sort() })
  }
  tx.set({ unindexedFrom: end })
  return false
}
