/**
 * Stores the records of what a node has signed, and tracks which heights are closed to further
 * votes (R5, R6).
 */
import { equalBytes } from '#core/encoding/bytes'
import { admitVote } from '#core/consensus/voteGuard'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import { pendingCheckpoint } from '../../ports.ts'
import type { Identity, SigningWatermark, SealedKey, StoredBlock, StoredCertificate } from '../../ports.ts'
import type { KeyAccess } from './keyAccess.ts'
import type { LoadedWatermark } from './watermarkStore.ts'
import { storeJournal } from './chainQueries.ts'
import type { Step, Transaction } from './transaction.ts'

/**
 * Returns a summary of what the key has signed according to this database. The extra field
 * `watermark` is the height up to which the database allows no more votes.
 */
export function* readSigningWatermark(tx: Transaction): Step<SigningWatermark & { watermark: number }> {
  const { promises = 0, watermark = 0 } = yield* tx.meta('promises', 'watermark')
  const [highest] = yield* tx.range('votes', { from: watermark + 1, limit: 1, newestFirst: true })
  return { ...signingWatermarkOf(highest, promises, watermark), watermark }
}

/**
 * Returns the key's highest signed height and its vote record count. If the records have been
 * deleted, it uses the height up to which voting is forbidden (`watermark`) instead.
 */
const signingWatermarkOf = (highest: VoteRow | undefined, promises: number, watermark: number): SigningWatermark => ({
  height: Math.max(highest?.height ?? 0, promises === 0 ? 0 : watermark),
  promises
})

/**
 * Checks a vote record against the existing records of its height, and against the height up to
 * which voting is forbidden. If it is allowed, stores it with its blocks and certificates.
 * @param admit the rule that allows a vote; only the simulator replaces it, to plant deliberate
 *   bugs
 * @returns the outcome and the signing watermark after this step
 */
export function* castVote(
  tx: Transaction,
  row: VoteRow,
  blocks: readonly StoredBlock[],
  proofs: readonly StoredCertificate[] = [],
  admit: typeof admitVote = admitVote
): Step<{ outcome: VoteOutcome; known: SigningWatermark }> {
  const { promises: before = 0, watermark = 0 } = yield* tx.meta('promises', 'watermark')
  // One query returns both this height's records and the highest record, and there is usually
  // nothing above this height.
  const atOrAbove = yield* tx.range('votes', { from: row.height })
  // The record that confirms a checkpoint also ends an abstention, and may have a greater height.
  const rows = row.kind === 'rest' ? atOrAbove : atOrAbove.filter(({ height }) => height === row.height)
  const known = signingWatermarkOf(atOrAbove.at(-1), before, watermark)
  const outcome = admit(rows, watermark, row)
  if (!outcome.ok) return { outcome, known }
  for (const block of blocks) tx.put('blocks', block)
  for (const proof of proofs) tx.put('certificates', proof)
  // An abstention needs no record if it ends at a height where the key may no longer vote anyway.
  if (row.height <= watermark) return { outcome, known }
  if (rows.some(old => old.kind === row.kind && old.hash === row.hash && old.parent === row.parent))
    return { outcome, known }
  const promises = known.promises + 1
  tx.put('votes', row)
  tx.set({ promises })
  return { outcome, known: { height: Math.max(known.height, row.height), promises } }
}

/**
 * Forbids further votes up to a height, and deletes the vote records up to it. The deletion skips
 * heights that were deleted before, because databases would otherwise scan all their old
 * tombstones.
 */
export function closeUpTo(tx: Transaction, current: number, watermark: number, rowsUpTo = watermark): void {
  tx.set({ watermark })
  tx.drop('votes', current + 1, rowsUpTo)
}

/**
 * Prepares for the loss of the chain, and with it of a checkpoint that no block includes yet.
 *
 * The checkpoint may have ended this key's abstention while still relying on it. Without the
 * checkpoint, the key could then help the old validator set to notarise the next height (R14), so
 * that height is closed.
 * @param isFinalReadable false if the final pointer is damaged, and so may have held a checkpoint
 */
export function* closeAfterCheckpoint(tx: Transaction, isFinalReadable = true): Step<void> {
  const { watermark = 0 } = yield* tx.meta('watermark')
  if (isFinalReadable) {
    const { final } = yield* tx.meta('final')
    if (final === undefined || pendingCheckpoint(final) === undefined || final.height < watermark) return
  }
  const rows = yield* tx.range('votes', { from: watermark + 1 })
  if (rows.some(({ kind }) => kind === 'rest')) closeUpTo(tx, watermark, watermark + 1)
}

export function* reopenHeights(tx: Transaction): Step<void> {
  const { final } = yield* tx.meta('final')
  tx.set({ watermark: final?.height ?? 0 })
}

/**
 * Reconciles the database with the signing watermark that is stored outside it.
 *
 * The database lacks some votes if its record count is lower, or if another database wrote the
 * watermark. Voting is then forbidden up to the watermark's height. The higher count is stored, so
 * that the same gap is not reported again.
 *
 * If another database wrote the watermark, this database's records above it are deleted too. A vote
 * is signed only after it has raised the watermark, so those records were never signed.
 */
export function* reconcileWithWatermark(
  tx: Transaction,
  external: LoadedWatermark
): Step<{ known: SigningWatermark; older: boolean }> {
  const { watermark, ...known } = yield* readSigningWatermark(tx)
  const older = external.promises > known.promises
  if (!older && !external.foreign) return { known, older }
  const closed = Math.max(watermark, external.height)
  const promises = Math.max(known.promises, external.promises)
  closeUpTo(tx, watermark, closed, external.foreign ? Infinity : closed)
  tx.set({ promises })
  return { known: { height: external.foreign ? closed : Math.max(closed, known.height), promises }, older }
}

/**
 * Replaces the stored key, or imports the same key again with a watermark from elsewhere. If the
 * key changes, the old key's vote records are deleted.
 */
export function* replaceIdentity(
  tx: Transaction,
  keyAccess: KeyAccess,
  identity: Identity,
  imported: SigningWatermark,
  sealed: SealedKey | null
): Step<void> {
  const { identity: stored } = yield* tx.meta('identity')
  const isSame = stored !== undefined && equalBytes(keyAccess.open(stored).secretKey, identity.secretKey)
  const { height, promises, watermark } = yield* readSigningWatermark(tx)
  const closed = Math.max(watermark, imported.height, isSame ? 0 : height)
  closeUpTo(tx, watermark, closed, isSame ? closed : Infinity)
  if (!isSame) yield* storeJournal(tx, '')
  tx.set({
    promises: isSame ? Math.max(promises, imported.promises) : imported.promises,
    identity: keyAccess.toRecord(identity, sealed)
  })
}
