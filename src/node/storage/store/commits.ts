/**
 * Applies one commit batch. It writes the blocks, certificates, snapshot and final pointer, and
 * deletes the data that they replace.
 */
import { CERTIFICATE_KINDS, finalPointer, newerFinalPointer, pendingCheckpoint } from '../../ports.ts'
import type { CommitBatch, FinalPointer } from '../../ports.ts'
import { closeUpTo } from './voteRecords.ts'
import { storeSnapshot } from './snapshots.ts'
import { storeStateHeaders } from './stateHeaders.ts'
import type { Step, Transaction } from './transaction.ts'

export function* commit(
  tx: Transaction,
  { blocks, certificates, final, snapshot, stateHeaders, pruneBelow, removeBlocks }: CommitBatch
): Step<void> {
  yield* remove(tx, removeBlocks)
  const newest = yield* advanceFinalPointer(tx, final)
  if (stateHeaders.length > 0) yield* storeStateHeaders(tx, stateHeaders)
  const snapshotHeights = snapshot === null && pruneBelow === 0 ? [] : yield* storeSnapshot(tx, snapshot)
  // Start-up replays from the newest snapshot. Without a snapshot it replays from genesis, so
  // nothing may be pruned.
  const pruned = prunedRanges(Math.min(pruneBelow, newest?.height ?? 0, snapshotHeights.at(-1) ?? 0), snapshotHeights)
  for (const { from, to } of pruned) {
    tx.drop('blocks', from, to)
    tx.drop('certificates', from, to)
  }
  const isRetained = ({ height }: { height: number }): boolean =>
    !pruned.some(({ from, to }) => height >= from && height <= to)
  for (const block of blocks.filter(isRetained)) tx.put('blocks', block)
  for (const certificate of certificates.filter(isRetained)) tx.put('certificates', certificate)
}

/** Deletes blocks together with their certificates. */
function* remove(tx: Transaction, hashes: readonly string[]): Step<void> {
  for (const block of yield* tx.get('blocks', hashes)) {
    if (block === undefined) continue
    tx.delete('blocks', block)
    for (const kind of CERTIFICATE_KINDS) tx.delete('certificates', { ...block, kind })
  }
}

/** @returns the final pointer after the update */
function* advanceFinalPointer(tx: Transaction, offered: FinalPointer | null): Step<FinalPointer | null> {
  const { final: stored = null, watermark = 0 } = yield* tx.meta('final', 'watermark')
  const final = newerFinalPointer(stored, offered)
  if (final === null || final === stored) return stored
  const { height, hash } = final
  tx.set({ final: finalPointer(height, hash, pendingCheckpoint(final)) })
  closeUpTo(tx, watermark, Math.max(watermark, height))
  return final
}

/**
 * Returns the inclusive height ranges to prune below `floor`. They exclude the heights of retained
 * snapshots, whose blocks and certificates prove those snapshots to peers.
 */
function prunedRanges(floor: number, snapshotHeights: readonly number[]): { from: number; to: number }[] {
  const ranges: { from: number; to: number }[] = []
  let from = 0
  for (const height of [...snapshotHeights.filter(each => each < floor), floor]) {
    if (height > from) ranges.push({ from, to: height - 1 })
    from = height + 1
  }
  return ranges
}
