/**
 * Slashing protection (R5, R6). Decides from a validator's stored vote records whether it may sign
 * another message at a height.
 *
 * Every store (IndexedDB, disk, memory) calls the same function inside the transaction that writes
 * the new row. A reloaded tab, a second tab with the same key and a restored backup are therefore
 * all bound by the stored records.
 */

import { decodeAbstention } from './abstentionRow.ts'

/**
 * A vote record, persisted before the message is signed. The limits depend on its kind:
 * - `notarise`: several blocks per height are allowed.
 * - `finalise`: at most one block per height, and only if no other block was notarised.
 * - `propose`: at most one block per height and parent, since two would be equivocation.
 * - `rest`: an abstention, which is a commitment to stop voting (see abstention.ts).
 * - `fallback`: at most one block per height, view and phase (see fallbackMessages.ts).
 */
export interface VoteRow {
  kind: 'propose' | 'notarise' | 'finalise' | 'rest' | 'fallback'
  height: number
  /** The block hash in hex. */
  hash: string
  /**
   * The parent block's hash in hex. `propose` rows use it as part of their key, and `fallback` rows
   * put their view and phase here. The other rows carry it so that all rows have the same shape.
   */
  parent: string
}

export type VoteOutcome =
  | { ok: true }
  | { ok: false; code: 'below-watermark'; existing: null; closedUpTo: number }
  | {
      ok: false
      code: 'already-finalised' | 'notarised-another' | 'proposed-another' | 'key-in-use'
      existing: VoteRow | null
    }

/**
 * The outcome when another node, with its own database, has signed with the same key. This node has
 * already written its vote record when it finds out, but it must not sign the message.
 */
export const KEY_IN_USE: VoteOutcome = { ok: false, code: 'key-in-use', existing: null }

/**
 * Decides whether `row` may be stored and signed.
 * @param rows All of this identity's stored rows at `row.height`, in any order. For an abstention,
 *   they include those of greater heights.
 * @param watermark Heights at or below it are closed, because their rows may have been pruned.
 * @returns The outcome. A row that is already stored is admitted, since signing the same bytes
 *   again is harmless.
 */
export function admitVote(rows: readonly VoteRow[], watermark: number, row: VoteRow): VoteOutcome {
  if (row.kind === 'rest') return admitAbstention(rows, row, watermark)
  if (row.height <= watermark) return belowWatermark(watermark)
  for (const old of rows) {
    if (row.kind === 'propose' || row.kind === 'fallback') {
      if (old.kind === row.kind && old.parent === row.parent && old.hash !== row.hash)
        return { ok: false, code: 'proposed-another', existing: old }
    } else if (row.kind === 'notarise') {
      // After a commit vote at this height, the validator may only repeat a notarisation vote
      // that it has already cast (R5).
      if (old.kind === 'finalise' && !rows.some(r => r.kind === 'notarise' && r.hash === row.hash))
        return { ok: false, code: 'already-finalised', existing: old }
    } else {
      if (old.kind === 'finalise' && old.hash !== row.hash)
        return { ok: false, code: 'already-finalised', existing: old }
      if (old.kind === 'notarise' && old.hash !== row.hash)
        return { ok: false, code: 'notarised-another', existing: old }
    }
  }
  return { ok: true }
}

/**
 * Decides whether a commitment to stop voting (an abstention) may be stored. It is always admitted
 * if it starts above the watermark, the height up to which vote records may have been pruned. If it
 * starts lower, a pruned vote could contradict it. It is then admitted only if it continues the
 * abstention in force, with the same start height.
 */
function admitAbstention(rows: readonly VoteRow[], { hash }: VoteRow, watermark: number): VoteOutcome {
  const { from, until } = decodeAbstention(hash)
  if (until === 0 || from > watermark) return { ok: true }
  const abstentions = rows.flatMap(old => (old.kind === 'rest' ? [decodeAbstention(old.hash)] : []))
  const [newest] = abstentions.sort((a, b) => b.serial - a.serial)
  return newest !== undefined && newest.until > 0 && newest.from === from ? { ok: true } : belowWatermark(watermark)
}

function belowWatermark(closedUpTo: number): VoteOutcome {
  return { ok: false, code: 'below-watermark', existing: null, closedUpTo }
}
