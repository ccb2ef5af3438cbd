/**
 * Stores state headers, retaining the first of each epoch and the newest overall. Block pruning
 * never deletes them.
 */
import type { HeaderSelection, StoredStateHeader } from '../../ports.ts'
import type { Step, Transaction } from './transaction.ts'

/**
 * The most state headers that a full node holds in memory, after which the oldest is dropped. They take
 * 20 MB, and cover five days of a rotating committee at 2 s per block.
 */
export const MAX_RETAINED_HEADERS = 4096

/** Returns the encoded headers in ascending height. */
export function* loadStateHeaders(tx: Transaction, selection: HeaderSelection): Step<Uint8Array[]> {
  const limit = selection === 'newest' ? MAX_RETAINED_HEADERS : Infinity
  const newestFirst = yield* tx.range('stateHeaders', { limit, newestFirst: true })
  return newestFirst.map(({ bytes }) => bytes).reverse()
}

export function* storeStateHeaders(tx: Transaction, offered: readonly StoredStateHeader[]): Step<void> {
  const [newest] = yield* tx.range('stateHeaders', { limit: 1, newestFirst: true })
  const stored = byHeight(newest === undefined ? [] : [newest])
  // Only the epochs of the offered headers and of the newest stored header can change. Other epochs
  // were handled when their headers were stored.
  for (const epoch of new Set([...stored.values(), ...offered].map(header => header.epoch))) {
    for (const first of yield* tx.range('stateHeaders', { of: epoch, limit: 1 })) stored.set(first.height, first)
  }
  const all = new Map([...stored, ...byHeight(offered)])
  const highest = Math.max(...all.keys())
  const first = new Map<number, number>()
  for (const { height, epoch } of all.values()) first.set(epoch, Math.min(first.get(epoch) ?? height, height))
  const isRetained = ({ height, epoch }: StoredStateHeader): boolean =>
    height === highest || height === first.get(epoch)
  for (const header of stored.values())
    if (!isRetained(header) || all.get(header.height) !== header) tx.delete('stateHeaders', header)
  for (const header of all.values())
    if (isRetained(header) && stored.get(header.height) !== header) tx.put('stateHeaders', header)
}

const byHeight = (headers: readonly StoredStateHeader[]): Map<number, StoredStateHeader> =>
  new Map(headers.map(header => [header.height, header]))
