/** What a node has promised to sign, and which heights are closed for it (R5, R6). */
import { equalBytes } from '../../core/bytes'
import { admitVote } from '../../core/consensus/voteGuard'
import type { VoteOutcome, VoteRow } from '../../core/consensus/voteGuard'
import type { Identity, PromiseMark, SealedKey, StoredBlock, StoredCertificate } from '../ports'
import type { KeySafe } from './keySafe'
import type { ForeignMark } from './promiseMark'
import type { Step, Transaction } from './transaction'

/**
 * What was ever promised with the key kept here, and the watermark: heights at or below it are
 * closed.
 */
export function* promised(tx: Transaction): Step<PromiseMark & { watermark: number }> {
  const { promises = 0, watermark = 0 } = yield* tx.meta('promises', 'watermark')
  const [highest] = yield* tx.range('votes', { from: watermark + 1, limit: 1, newestFirst: true })
  return { ...markOf(highest, promises, watermark), watermark }
}

/** Where all rows are gone the watermark covers them. */
const markOf = (highest: VoteRow | undefined, promises: number, watermark: number): PromiseMark => ({
  height: Math.max(highest?.height ?? 0, promises === 0 ? 0 : watermark),
  promises
})

/**
 * Reads the rows of the height and the watermark, decides, and keeps the promise with its blocks and proofs.
 * @param admit the rule; only mutants of the simulator have another
 * @returns the outcome, and where that is yes what was ever promised by then
 */
export function* castVote(
  tx: Transaction,
  row: VoteRow,
  blocks: readonly StoredBlock[],
  proofs: readonly StoredCertificate[] = [],
  admit: typeof admitVote = admitVote
): Step<{ outcome: VoteOutcome; known: PromiseMark }> {
  const { promises: before = 0, watermark = 0 } = yield* tx.meta('promises', 'watermark')
  // One question for both: as a rule there is nothing above this height.
  const fromHere = yield* tx.range('votes', { from: row.height })
  const rows = fromHere.filter(({ height }) => height === row.height)
  const known = markOf(fromHere.at(-1), before, watermark)
  const outcome = admit(rows, watermark, row)
  if (!outcome.ok) return { outcome, known }
  for (const block of blocks) tx.put('blocks', block)
  for (const proof of proofs) tx.put('certificates', proof)
  // A rest that ends below the watermark is forgotten already.
  if (row.height <= watermark) return { outcome, known }
  if (rows.some(old => old.kind === row.kind && old.hash === row.hash && old.parent === row.parent)) return { outcome, known }
  const promises = known.promises + 1
  tx.put('votes', row)
  tx.set({ promises })
  return { outcome, known: { height: Math.max(known.height, row.height), promises } }
}

/**
 * The watermark is moved up, and the rows that it covers go. No rows are looked for below the
 * present one: a database remembers for long what was deleted there, and would go through all of
 * it.
 */
export function closeUpTo(tx: Transaction, present: number, watermark: number, rowsUpTo = watermark): void {
  tx.set({ watermark })
  tx.drop('votes', present + 1, rowsUpTo)
}

export function* reopenHeights(tx: Transaction): Step<void> {
  const { final } = yield* tx.meta('final')
  tx.set({ watermark: final?.height ?? 0 })
}

/**
 * Compares the database with its key's mark. One that knows of fewer promises is an old one, and
 * what another database has promised is not known here at all: either is closed up to the mark, and
 * takes over its count, so that the doubt is over once it has been answered. After another database
 * all rows go: those above the mark never counted.
 */
export function* compareWithMark(tx: Transaction, mark: ForeignMark): Step<{ known: PromiseMark; older: boolean }> {
  const { watermark, ...known } = yield* promised(tx)
  const older = mark.promises > known.promises
  if (!older && !mark.foreign) return { known, older }
  const closed = Math.max(watermark, mark.height)
  const promises = Math.max(known.promises, mark.promises)
  closeUpTo(tx, watermark, closed, mark.foreign ? Infinity : closed)
  tx.set({ promises })
  return { known: { height: mark.foreign ? closed : Math.max(closed, known.height), promises }, older }
}

/**
 * Another key takes over, or the same one with what it has promised elsewhere. The rows of another
 * one are its own promises, and go.
 */
export function* replaceIdentity(tx: Transaction, safe: KeySafe, identity: Identity, told: PromiseMark, sealed: SealedKey | null): Step<void> {
  const { identity: kept } = yield* tx.meta('identity')
  const isSame = kept !== undefined && equalBytes(safe.open(kept).secretKey, identity.secretKey)
  const { height, promises, watermark } = yield* promised(tx)
  const closed = Math.max(watermark, told.height, isSame ? 0 : height)
  closeUpTo(tx, watermark, closed, isSame ? closed : Infinity)
  tx.set({ promises: isSame ? Math.max(promises, told.promises) : told.promises, identity: safe.written(identity, sealed) })
}
