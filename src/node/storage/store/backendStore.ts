/**
 * Implements NodeStore on top of any transactional storage backend, so that every backend reads and
 * writes the same data.
 */
import { KEY_IN_USE } from '#core/consensus/voteGuard'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import { EMPTY_BATCH } from '../../ports.ts'
import type {
  CommitBatch,
  HeaderSelection,
  Identity,
  NodeStore,
  SigningWatermark,
  SealedKey,
  Stored,
  StoredBlock,
  StoredCertificate,
  StoredChain,
  StoredChunk,
  StoredHistory,
  StoredSnapshot,
  StoredStateHeader,
  StoreFinding,
  StoreUsage
} from '../../ports.ts'
import { commit } from './commits.ts'
import { WatermarkGuard } from './watermarkGuard.ts'
import { isSealed, KeyAccess } from './keyAccess.ts'
import { castVote, closeAfterCheckpoint, readSigningWatermark, reopenHeights, replaceIdentity } from './voteRecords.ts'
import type { OpenWatermark } from './watermarkStore.ts'
import {
  finalBlocks,
  forgetTransactions,
  history,
  storeGenesis,
  storeJournal,
  load,
  loadChain,
  MAX_READ_BLOCKS
} from './chainQueries.ts'
import { checkStorable, validateRecord } from './records.ts'
import type { Meta } from './records.ts'
import { storeChunks } from './snapshots.ts'
import { indexTransactions } from './transactionIndex.ts'
import type { StorageBackend, StoreQuery, Step } from './transaction.ts'

/**
 * Runs a step against an asynchronous database. Rows are validated like input from a peer, because
 * a write may have been torn or made by another version.
 * @throws StoreError 'damaged'
 */
export async function runStep<T>(step: Step<T>, answer: (query: StoreQuery) => Promise<unknown[]>): Promise<T> {
  let next = step.next()
  while (next.done !== true) {
    const rows = await answer(next.value)
    validateRows(next.value, rows)
    next = step.next(rows)
  }
  return next.value
}

function validateRows(query: StoreQuery, rows: readonly unknown[]): void {
  if ('range' in query) for (const row of rows) validateRecord(query.range, row)
  if (!('get' in query)) return
  for (const [i, row] of rows.entries())
    if (row !== undefined) validateRecord(query.get === 'meta' ? (query.keys[i] as keyof Meta) : query.get, row)
}

/**
 * Records outside the database which agent created it, so that a lost database can be detected. It
 * is best effort, and no method rejects.
 */
export interface OwnerRecord {
  /** Returns the agent id in hex, or null if none is recorded or the record is unavailable. */
  read(): Promise<string | null>
  write(identity: Identity): Promise<void>
  remove(): Promise<void>
}

/**
 * An owner record that stores nothing, for platforms that have no storage outside the database. A
 * lost database goes undetected there.
 */
export const NO_OWNER_RECORD: OwnerRecord = {
  read: async () => null,
  write: async () => undefined,
  remove: async () => undefined
}

/** Data that is stored outside the database and survives its loss. */
export interface ExternalFiles {
  /**
   * Opens the file that records the key's highest signed height (its signing watermark). Null for a
   * store that deliberately has no such file.
   */
  openWatermark: OpenWatermark | null
  ownerRecord: OwnerRecord
}

export class BackendStore implements NodeStore {
  private readonly backend: StorageBackend
  private readonly external: ExternalFiles
  readonly #keyAccess = new KeyAccess()
  readonly #watermarkGuard: WatermarkGuard

  constructor(backend: StorageBackend, external: ExternalFiles) {
    this.backend = backend
    this.external = external
    this.#watermarkGuard = new WatermarkGuard(external.openWatermark, backend, this.#keyAccess)
  }

  async identity(
    create: () => Identity,
    protect: (made: Identity) => SealedKey | null = () => null
  ): Promise<Identity> {
    const identity = await this.backend.write(tx => this.#keyAccess.identity(tx, create, protect))
    await this.external.ownerRecord.write(identity)
    return identity
  }

  async sealedKey(): Promise<SealedKey | null> {
    const { identity } = await this.backend.read(tx => tx.meta('identity'))
    return identity !== undefined && isSealed(identity) ? identity : null
  }

  unlock(sealed: SealedKey, identity: Identity): void {
    this.#keyAccess.unlock(sealed, identity)
  }

  protectKey(identity: Identity, sealed: SealedKey | null): Promise<void> {
    return this.backend.write(tx => this.#keyAccess.protect(tx, identity, sealed))
  }

  async replaceIdentity(
    identity: Identity,
    imported: SigningWatermark,
    sealed: SealedKey | null = null
  ): Promise<void> {
    checkStorable('identity', identity)
    const { genesis = null } = await this.backend.read(tx => tx.meta('genesis'))
    const signingWatermark = await this.#watermarkGuard.mergeWithStored(genesis, identity, imported)
    await this.backend.write(tx => replaceIdentity(tx, this.#keyAccess, identity, signingWatermark, sealed))
    await this.#watermarkGuard.onKeyReplaced()
    await this.external.ownerRecord.write(identity)
  }

  async signingWatermark(): Promise<SigningWatermark> {
    await this.#watermarkGuard.ready()
    const { height, promises } = await this.backend.read(readSigningWatermark)
    return { height, promises }
  }

  async closedUpTo(): Promise<number> {
    await this.#watermarkGuard.ready()
    return (await this.backend.read(readSigningWatermark)).watermark
  }

  async reopenHeights(): Promise<void> {
    // Compare the database with the signing watermark first, because that can forbid voting at
    // further heights.
    await this.#watermarkGuard.ready()
    await this.backend.write(reopenHeights)
  }

  async load(): Promise<Stored | null> {
    await this.#watermarkGuard.ready()
    return this.backend.read(load)
  }

  async loadChain(headers: HeaderSelection): Promise<StoredChain> {
    await this.#watermarkGuard.ready()
    return this.backend.read(tx => loadChain(tx, headers))
  }

  init(genesis: Uint8Array): Promise<void> {
    return this.backend.write(tx => storeGenesis(tx, genesis))
  }

  async castVote(row: VoteRow, blocks: StoredBlock[], proofs: readonly StoredCertificate[] = []): Promise<VoteOutcome> {
    const watermark = await this.#watermarkGuard.forVote()
    const { outcome, known } = await this.backend.write(tx => castVote(tx, row, blocks, proofs))
    // The watermark is raised outside the transaction, so that it can be flushed in parallel with
    // the next vote's write.
    if (!outcome.ok || (await this.#watermarkGuard.raise(watermark, known))) return outcome
    // Another database has signed with this key in the meantime. Delete the unpublished proposal,
    // because publishing it after a restart could be an equivocation.
    if (row.kind === 'propose') await this.commit({ ...EMPTY_BATCH, removeBlocks: [row.hash] })
    return KEY_IN_USE
  }

  commit(batch: CommitBatch): Promise<void> {
    return this.backend.write(tx => commit(tx, batch))
  }

  keepJournal(text: string): Promise<void> {
    return this.backend.write(tx => storeJournal(tx, text))
  }

  keepChunks(chunks: StoredChunk[]): Promise<void> {
    return this.backend.write(tx => storeChunks(tx, chunks))
  }

  chunkRoots(): Promise<string[]> {
    return this.backend.read(tx => tx.roots('chunks'))
  }

  async chunk(root: string): Promise<Uint8Array | null> {
    const [chunk] = await this.backend.read(tx => tx.get('chunks', [root]))
    return chunk?.bytes ?? null
  }

  async snapshots(): Promise<StoredSnapshot[]> {
    return (await this.backend.read(tx => tx.range('snapshots'))).reverse()
  }

  async block(hash: string): Promise<StoredBlock | null> {
    const [block] = await this.backend.read(tx => tx.get('blocks', [hash]))
    return block ?? null
  }

  range(fromHeight: number, count: number): Promise<StoredBlock[]> {
    return this.backend.read(tx => finalBlocks(tx, count, { from: fromHeight }))
  }

  blocksOf(subject: string, beforeHeight: number, count: number): Promise<StoredBlock[]> {
    return this.backend.read(tx => finalBlocks(tx, count, { of: subject, to: beforeHeight - 1, newestFirst: true }))
  }

  indexTransactions(subjectsIn: (block: Uint8Array) => string[]): Promise<boolean> {
    return this.backend.write(tx => indexTransactions(tx, subjectsIn))
  }

  history(beforeHeight: number): Promise<StoredHistory> {
    return this.backend.read(tx => history(tx, beforeHeight))
  }

  async certificate(kind: 'notarise' | 'finalise', height: number): Promise<StoredCertificate | null> {
    const certificates = await this.backend.read(tx => tx.range('certificates', { from: height, to: height }))
    return certificates.find(certificate => certificate.kind === kind) ?? null
  }

  stateHeaders(fromHeight: number, count: number): Promise<StoredStateHeader[]> {
    return this.backend.read(tx =>
      tx.range('stateHeaders', { from: fromHeight, limit: Math.min(count, MAX_READ_BLOCKS) })
    )
  }

  usage(): Promise<StoreUsage> {
    return this.backend.usage()
  }

  findings(): readonly StoreFinding[] {
    return this.#watermarkGuard.findings
  }

  async forgetChain(): Promise<void> {
    await this.backend
      .write(tx => closeAfterCheckpoint(tx))
      .catch(() => this.backend.write(tx => closeAfterCheckpoint(tx, false)))
    await this.backend.write(forgetTransactions)
    await this.backend.forgetChain()
  }

  /**
   * Erases the database but not the signing watermark, because the key may be imported again later.
   */
  async erase(): Promise<void> {
    await this.#watermarkGuard.release()
    // Remove the owner record first, so that the empty database is not reported as lost.
    await this.external.ownerRecord.remove()
    await this.backend.erase()
  }

  async close(): Promise<void> {
    await this.backend.close()
    await this.#watermarkGuard.release()
  }
}
