/**
 * Applies one commit batch. It writes the blocks, certificates, snapshot and final pointer, and
 * deletes the data that they replace.
 */
import { newerMark } from '../ports'
import type { CommitBatch, FinalMark } from '../ports'
import { closeUpTo } from './promises'
import { keepSnapshot } from './snapshots'
import { keepStateHeaders } from './stateHeaders'
import type { Step, Transaction } from './transaction'

export function* commit(tx: Transaction, { blocks, certificates, final, snapshot, stateHeaders, pruneBelow, removeBlocks }: CommitBatch): Step<void> {
  yield* remove(tx, removeBlocks)
  const newest = yield* raiseFinal(tx, final)
  if (stateHeaders.length > 0) yield* keepStateHeaders(tx, stateHeaders)
  const kept = snapshot === null && pruneBelow === 0 ? [] : yield* keepSnapshot(tx, snapshot)
  // Start-up replays from the newest snapshot. Without a snapshot it replays from genesis, so
  // nothing may be pruned.
  const pruned = prunedRanges(Math.min(pruneBelow, newest?.height ?? 0, kept.at(-1) ?? 0), kept)
  for (const { from, to } of pruned) {
    tx.drop('blocks', from, to)
    tx.drop('certificates', from, to)
  }
  const stays = ({ height }: { height: number }): boolean => !pruned.some(({ from, to }) => height >= from && height <= to)
  for (const block of blocks.filter(stays)) tx.put('blocks', block)
  for (const certificate of certificates.filter(stays)) tx.put('certificates', certificate)
}

/** Deletes blocks together with their certificates. */
function* remove(tx: Transaction, hashes: readonly string[]): Step<void> {
  for (const block of yield* tx.get('blocks', hashes)) {
    if (block === undefined) continue
    tx.delete('blocks', block)
    for (const kind of ['finalise', 'notarise'] as const) tx.delete('certificates', { ...block, kind })
  }
}

/** @returns the final pointer after the update */
function* raiseFinal(tx: Transaction, offered: FinalMark | null): Step<FinalMark | null> {
  const { final: stored = null, watermark = 0 } = yield* tx.meta('final', 'watermark')
  const final = newerMark(stored, offered)
  if (final === null || final === stored) return stored
  const { height, hash, anchor } = final
  tx.set({ final: { height, hash, ...(anchor === undefined ? {} : { anchor }) } })
  closeUpTo(tx, watermark, Math.max(watermark, height))
  return final
}

/**
 * Returns the inclusive height ranges to prune below `floor`. They exclude the heights of retained
 * snapshots, whose blocks and certificates prove those snapshots to peers.
 */
function prunedRanges(floor: number, kept: readonly number[]): { from: number; to: number }[] {
  const ranges: { from: number; to: number }[] = []
  let from = 0
  for (const height of [...kept.filter(each => each < floor), floor]) {
    if (height > from) ranges.push({ from, to: height - 1 })
    from = height + 1
  }
  return ranges
}
