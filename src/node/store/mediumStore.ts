/**
 * Implements NodeStore on top of any transactional storage backend, so that every backend reads and
 * writes the same data.
 */
import { KEY_IN_USE } from '../../core/consensus/voteGuard'
import type { VoteOutcome, VoteRow } from '../../core/consensus/voteGuard'
import { EMPTY_BATCH } from '../ports'
import type {
  CommitBatch,
  Identity,
  NodeStore,
  PromiseMark,
  SealedKey,
  Stored,
  StoredBlock,
  StoredCertificate,
  StoredChunk,
  StoredSnapshot,
  StoredStateHeader,
  StoreFinding,
  StoreUsage
} from '../ports'
import { commit } from './commits'
import { KeyMark } from './keyMark'
import { isSealed, KeySafe } from './keySafe'
import { castVote, promised, reopenHeights, replaceIdentity } from './promises'
import type { OpenMark } from './promiseMark'
import { finalBlocks, keepGenesis, load, RANGE_MAX_BLOCKS } from './reading'
import { checkKeepable, whole } from './records'
import type { Meta } from './records'
import { keepChunks } from './snapshots'
import type { Medium, Question, Step } from './transaction'

/**
 * Runs a step against an asynchronous database. Rows are validated like input from a peer, because
 * a write may have been torn or made by another version.
 * @throws StoreError 'damaged'
 */
export async function answered<T>(step: Step<T>, answer: (question: Question) => Promise<unknown[]>): Promise<T> {
  let next = step.next()
  while (next.done !== true) {
    const rows = await answer(next.value)
    checkAnswer(next.value, rows)
    next = step.next(rows)
  }
  return next.value
}

function checkAnswer(question: Question, rows: readonly unknown[]): void {
  if ('range' in question) for (const row of rows) whole(question.range, row)
  if (!('get' in question)) return
  for (const [i, row] of rows.entries()) if (row !== undefined) whole(question.get === 'meta' ? (question.keys[i] as keyof Meta) : question.get, row)
}

/**
 * Records outside the database which agent created it, so that a lost database can be detected. It
 * is best effort, and no method rejects.
 */
export interface MakersNote {
  /** Returns the agent id in hex, or null if none is recorded or the record is unavailable. */
  read(): Promise<string | null>
  write(identity: Identity): Promise<void>
  remove(): Promise<void>
}

/** For platforms without a place for an owner record. A lost database goes undetected there. */
export const NO_NOTE: MakersNote = { read: async () => null, write: async () => undefined, remove: async () => undefined }

/** Data that is stored outside the database and survives its loss. */
export interface Beside {
  /** Null for a store that deliberately has no signing watermark. */
  openMark: OpenMark | null
  maker: MakersNote
}

export class MediumStore implements NodeStore {
  readonly #safe = new KeySafe()
  readonly #mark: KeyMark

  /** @param findings the problems detected while the backend was opened */
  constructor(
    private readonly medium: Medium,
    private readonly beside: Beside,
    findings: StoreFinding[] = []
  ) {
    this.#mark = new KeyMark(beside.openMark, medium, this.#safe, findings)
  }

  async identity(create: () => Identity, protect: (made: Identity) => SealedKey | null = () => null): Promise<Identity> {
    const identity = await this.medium.write(tx => this.#safe.identity(tx, create, protect))
    await this.beside.maker.write(identity)
    return identity
  }

  async sealedKey(): Promise<SealedKey | null> {
    const { identity } = await this.medium.read(tx => tx.meta('identity'))
    return identity !== undefined && isSealed(identity) ? identity : null
  }

  unlock(sealed: SealedKey, identity: Identity): void {
    this.#safe.unlock(sealed, identity)
  }

  protectKey(identity: Identity, sealed: SealedKey | null): Promise<void> {
    return this.medium.write(tx => this.#safe.protect(tx, identity, sealed))
  }

  async replaceIdentity(identity: Identity, told: PromiseMark, sealed: SealedKey | null = null): Promise<void> {
    checkKeepable('identity', identity)
    const { genesis = null } = await this.medium.read(tx => tx.meta('genesis'))
    const promised = await this.#mark.merged(genesis, identity, told)
    await this.medium.write(tx => replaceIdentity(tx, this.#safe, identity, promised, sealed))
    await this.#mark.replaced()
    await this.beside.maker.write(identity)
  }

  async promised(): Promise<PromiseMark> {
    await this.#mark.ready()
    const { height, promises } = await this.medium.read(promised)
    return { height, promises }
  }

  async closedUpTo(): Promise<number> {
    await this.#mark.ready()
    return (await this.medium.read(promised)).watermark
  }

  async reopenHeights(): Promise<void> {
    // Reconciling with the signing watermark closes heights, so it must happen first.
    await this.#mark.ready()
    await this.medium.write(reopenHeights)
  }

  async load(): Promise<Stored | null> {
    await this.#mark.ready()
    return this.medium.read(load)
  }

  init(genesis: Uint8Array): Promise<void> {
    return this.medium.write(tx => keepGenesis(tx, genesis))
  }

  async castVote(row: VoteRow, blocks: StoredBlock[], proofs: readonly StoredCertificate[] = []): Promise<VoteOutcome> {
    const mark = await this.#mark.forVote()
    const { outcome, known } = await this.medium.write(tx => castVote(tx, row, blocks, proofs))
    // The watermark is raised outside the transaction, so that it can be flushed in parallel with
    // the next vote's write.
    if (!outcome.ok || (await this.#mark.raise(mark, known))) return outcome
    // Another database has signed with this key in the meantime. Delete the unpublished proposal,
    // because publishing it after a restart could be an equivocation.
    if (row.kind === 'propose') await this.commit({ ...EMPTY_BATCH, removeBlocks: [row.hash] })
    return KEY_IN_USE
  }

  commit(batch: CommitBatch): Promise<void> {
    return this.medium.write(tx => commit(tx, batch))
  }

  keepChunks(chunks: StoredChunk[]): Promise<void> {
    return this.medium.write(tx => keepChunks(tx, chunks))
  }

  chunkRoots(): Promise<string[]> {
    return this.medium.read(tx => tx.roots('chunks'))
  }

  async chunk(root: string): Promise<Uint8Array | null> {
    const [chunk] = await this.medium.read(tx => tx.get('chunks', [root]))
    return chunk?.bytes ?? null
  }

  async snapshots(): Promise<StoredSnapshot[]> {
    return (await this.medium.read(tx => tx.range('snapshots'))).reverse()
  }

  async block(hash: string): Promise<StoredBlock | null> {
    const [block] = await this.medium.read(tx => tx.get('blocks', [hash]))
    return block ?? null
  }

  range(fromHeight: number, count: number): Promise<StoredBlock[]> {
    return this.medium.read(tx => finalBlocks(tx, count, { from: fromHeight }))
  }

  blocksOf(subject: string, beforeHeight: number, count: number): Promise<StoredBlock[]> {
    return this.medium.read(tx => finalBlocks(tx, count, { of: subject, to: beforeHeight - 1, newestFirst: true }))
  }

  async certificate(kind: 'notarise' | 'finalise', height: number): Promise<StoredCertificate | null> {
    const certificates = await this.medium.read(tx => tx.range('certificates', { from: height, to: height }))
    return certificates.find(certificate => certificate.kind === kind) ?? null
  }

  stateHeaders(fromHeight: number, count: number): Promise<StoredStateHeader[]> {
    return this.medium.read(tx => tx.range('stateHeaders', { from: fromHeight, limit: Math.min(count, RANGE_MAX_BLOCKS) }))
  }

  usage(): Promise<StoreUsage> {
    return this.medium.usage()
  }

  findings(): readonly StoreFinding[] {
    return this.#mark.findings
  }

  forgetChain(): Promise<void> {
    return this.medium.forgetChain()
  }

  /**
   * Erases the database but not the signing watermark, because the key may be imported again later.
   */
  async erase(): Promise<void> {
    await this.#mark.release()
    // Remove the owner record first, so that the empty database is not reported as lost.
    await this.beside.maker.remove()
    await this.medium.erase()
  }

  async close(): Promise<void> {
    await this.medium.close()
    await this.#mark.release()
  }
}
