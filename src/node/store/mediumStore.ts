/**
 * A node's store on any medium that can run transactions: what it reads and writes is the same on
 * all of them.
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
 * Runs a step on a database. What is read back is checked like what comes from a peer: disks tear,
 * and other versions wrote.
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
 * Says that a database was made, and by whom, for the day when it is found empty. Best effort: no
 * method rejects.
 */
export interface MakersNote {
  /** Agent id, hex; null when there is none, or no place for it. */
  read(): Promise<string | null>
  write(identity: Identity): Promise<void>
  remove(): Promise<void>
}

/** Where nothing can be noted, nothing is missed. */
export const NO_NOTE: MakersNote = { read: async () => null, write: async () => undefined, remove: async () => undefined }

/** What lies outside the database and does not share its fate. */
export interface Beside {
  /** Null: this store has no mark, by design. */
  openMark: OpenMark | null
  maker: MakersNote
}

export class MediumStore implements NodeStore {
  readonly #safe = new KeySafe()
  readonly #mark: KeyMark

  /** @param findings what was found amiss when the medium was opened */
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
    // The comparison with the mark closes heights, so it must come first.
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
    // Not within the step: the next vote's write and this one's mark may be flushed at the same
    // time.
    if (!outcome.ok || (await this.#mark.raise(mark, known))) return outcome
    // The key has promised elsewhere meanwhile. A block of one's own that was never shown must not
    // come back at the next start: beside the one shown elsewhere it would convict its maker.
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

  /** The key's mark stays: the key may be imported later. */
  async erase(): Promise<void> {
    await this.#mark.release()
    // From here on an empty database is what was asked for.
    await this.beside.maker.remove()
    await this.medium.erase()
  }

  async close(): Promise<void> {
    await this.medium.close()
    await this.#mark.release()
  }
}
