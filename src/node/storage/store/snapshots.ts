/**
 * Store steps for snapshots, which share their chunks. The newest RETAINED_SNAPSHOTS snapshots are
 * retained, and unreferenced chunks are deleted in the same transaction.
 */
import { RETAINED_SNAPSHOTS, StoreError } from '../../ports.ts'
import type { CommitBatch, LoadedSnapshot, StoredChunk } from '../../ports.ts'
import { validateRecord } from './records.ts'
import type { Step, Transaction } from './transaction.ts'

/**
 * Stores a snapshot and deletes the old snapshots and chunks that it replaces.
 * @param offered ignored if it is null or not newer than the newest stored snapshot
 * @returns the heights of the retained snapshots in ascending order
 */
export function* storeSnapshot(tx: Transaction, offered: CommitBatch['snapshot']): Step<number[]> {
  const before = yield* tx.range('snapshots')
  if (offered === null || offered.snapshot.height <= (before.at(-1)?.height ?? -1))
    return before.map(({ height }) => height)
  const { snapshot, chunks } = offered
  const present = yield* tx.roots('chunks')
  const available = new Set([...present, ...chunks.map(({ root }) => root)])
  // A missing chunk would make the next start-up fail.
  const absent = snapshot.chunkRoots.find(root => !available.has(root))
  if (absent !== undefined)
    throw new StoreError(
      'unavailable',
      `The snapshot at height ${snapshot.height} refers to a missing chunk: ${absent}.`
    )
  const retained = [...before, snapshot].slice(-RETAINED_SNAPSHOTS)
  tx.drop('snapshots', 0, retained[0]!.height - 1)
  tx.put('snapshots', snapshot)
  const needed = new Set(retained.flatMap(({ chunkRoots }) => chunkRoots))
  // Chunks stored ahead of their snapshot are protected from deletion until a snapshot references
  // one of them.
  const ahead = new Set(yield* tx.roots('ahead'))
  const completesDownload = snapshot.chunkRoots.some(root => ahead.has(root))
  for (const root of ahead) {
    if (completesDownload) tx.delete('ahead', { root })
    else needed.add(root)
  }
  for (const root of present) if (!needed.has(root)) tx.delete('chunks', { root })
  for (const chunk of chunks) if (needed.has(chunk.root)) tx.put('chunks', chunk)
  return retained.map(({ height }) => height)
}

/** Stores chunks of a snapshot that is still being downloaded. */
export function* storeChunks(tx: Transaction, chunks: readonly StoredChunk[]): Step<void> {
  const roots = chunks.map(({ root }) => root)
  for (const [i, present] of (yield* tx.get('chunks', roots)).entries()) {
    if (present !== undefined) continue
    tx.put('chunks', chunks[i]!)
    tx.put('ahead', { root: roots[i]! })
  }
}

/**
 * Loads the newest snapshot with all its chunks.
 * @throws StoreError 'damaged' if a chunk is missing
 */
export function* newestSnapshot(tx: Transaction): Step<LoadedSnapshot | null> {
  const [snapshot] = yield* tx.range('snapshots', { limit: 1, newestFirst: true })
  if (snapshot === undefined) return null
  const chunks = (yield* tx.get('chunks', snapshot.chunkRoots)).map(chunk => validateRecord('chunks', chunk))
  return { ...snapshot, chunks: new Map(chunks.map(({ root, bytes }) => [root, bytes])) }
}
