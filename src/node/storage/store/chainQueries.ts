/**
 * Store steps that load the chain at start-up, write the genesis and read final blocks for peers.
 */
import { equalBytes } from '#core/encoding/bytes'
import { StoreError } from '../../ports.ts'
import type { HeaderSelection, Stored, StoredBlock, StoredChain, StoredHistory } from '../../ports.ts'
import { newestSnapshot } from './snapshots.ts'
import { loadStateHeaders } from './stateHeaders.ts'
import type { Range, Step, Transaction } from './transaction.ts'

/**
 * The maximum number of blocks in one read. Many such results must fit in memory, and a peer that
 * is catching up can request more.
 */
export const MAX_READ_BLOCKS = 256

/** Loads the data that a node needs at start-up. Returns null if the store has no genesis. */
export function* load(tx: Transaction): Step<Stored | null> {
  const { genesis, final = { height: 0, hash: '' }, watermark = 0 } = yield* tx.meta('genesis', 'final', 'watermark')
  if (genesis === undefined) return null
  const snapshot = yield* newestSnapshot(tx)
  const from = snapshot?.height ?? 0
  const { journal } = yield* tx.meta('journal')
  return {
    genesis,
    final,
    snapshot,
    blocks: yield* tx.range('blocks', { from }),
    certificates: yield* tx.range('certificates', { from }),
    votes: yield* tx.range('votes', { from: watermark + 1 }),
    ...(typeof journal === 'string' && journal !== '' && { journal })
  }
}

/** The one read with which every node starts, whether it runs for real, in the simulator or in a test. */
export function* loadChain(tx: Transaction, headers: HeaderSelection): Step<StoredChain> {
  return { stored: yield* load(tx), stateHeaders: yield* loadStateHeaders(tx, headers) }
}

/** @param text an empty text discards the journal */
export function* storeJournal(tx: Transaction, text: string): Step<void> {
  const { journal = '' } = yield* tx.meta('journal')
  if (journal !== text) tx.set({ journal: text })
}

/** Empties the journal, except for what scripts have spent, because a discarded chain must not renew their limit. */
export function* forgetTransactions(tx: Transaction): Step<void> {
  const { journal = '' } = yield* tx.meta('journal')
  yield* storeJournal(tx, withoutTransactions(journal))
}

function withoutTransactions(text: string): string {
  try {
    const journal = JSON.parse(text) as object
    return 'scriptSpent' in journal ? JSON.stringify({ ...journal, nextNonce: 0, entries: [] }) : ''
  } catch {
    return ''
  }
}

/** Writes the genesis to an empty database. A database never changes its network. */
export function* storeGenesis(tx: Transaction, genesis: Uint8Array): Step<void> {
  const { genesis: stored } = yield* tx.meta('genesis')
  if (stored === undefined) tx.set({ genesis })
  else if (!equalBytes(stored, genesis))
    throw new StoreError(
      'damaged',
      'This database belongs to another network and has not been changed. Use a separate database for this network.'
    )
}

/** Returns at most `count` blocks from this range, none above the final height. */
export function* finalBlocks(tx: Transaction, count: number, { to = Infinity, ...range }: Range): Step<StoredBlock[]> {
  const { final } = yield* tx.meta('final')
  return yield* tx.range('blocks', {
    ...range,
    to: Math.min(to, final?.height ?? 0),
    limit: Math.min(count, MAX_READ_BLOCKS)
  })
}

/** Returns the blocks and certificates of MAX_READ_BLOCKS heights, down from the newest block below `beforeHeight`. */
export function* history(tx: Transaction, beforeHeight: number): Step<StoredHistory> {
  const [newest] = yield* tx.range('blocks', { to: beforeHeight - 1, limit: 1, newestFirst: true })
  if (newest === undefined) return { blocks: [], certificates: [] }
  const heights = { from: Math.max(0, newest.height - MAX_READ_BLOCKS + 1), to: newest.height }
  return { blocks: yield* tx.range('blocks', heights), certificates: yield* tx.range('certificates', heights) }
}
