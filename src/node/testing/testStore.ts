/** A synchronous store for tests. It runs the steps of every real store on tables in memory, and never fails. */
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type {
  CommitBatch,
  HeaderSelection,
  StoredBlock,
  StoredCertificate,
  StoredChain,
  StoredChunk
} from '../ports.ts'
import { finalBlocks, loadChain, storeGenesis, storeJournal } from '../storage/store/chainQueries.ts'
import { commit } from '../storage/store/commits.ts'
import { MemoryTables } from '../storage/store/memoryTables.ts'
import { storeChunks } from '../storage/store/snapshots.ts'
import type { Step, Transaction } from '../storage/store/transaction.ts'
import { castVote, readSigningWatermark } from '../storage/store/voteRecords.ts'

export class TestStore {
  /** Every vote record that was accepted, including those that finality has since deleted. */
  readonly rows: VoteRow[] = []
  readonly #tables = new MemoryTables()

  constructor(genesis: Uint8Array) {
    this.#run(tx => storeGenesis(tx, genesis))
  }

  #run<T>(step: (tx: Transaction) => Step<T>): T {
    const { result, changes } = this.#tables.run(step)
    this.#tables.apply(changes)
    return result
  }

  load(headers: HeaderSelection = 'newest'): StoredChain {
    return this.#run(tx => loadChain(tx, headers))
  }

  closedUpTo(): number {
    return this.#run(readSigningWatermark).watermark
  }

  commit(batch: CommitBatch): void {
    this.#run(tx => commit(tx, batch))
  }

  castVote(row: VoteRow, blocks: readonly StoredBlock[]): VoteOutcome {
    const { outcome } = this.#run(tx => castVote(tx, row, blocks))
    if (outcome.ok) this.rows.push(row)
    return outcome
  }

  keepJournal(text: string): void {
    this.#run(tx => storeJournal(tx, text))
  }

  keepChunks(chunks: readonly StoredChunk[]): void {
    this.#run(tx => storeChunks(tx, chunks))
  }

  /** Returns those of the chunks that are stored. */
  findChunks(roots: readonly string[]): StoredChunk[] {
    return this.#run(tx => tx.get('chunks', roots)).filter(chunk => chunk !== undefined)
  }

  /** Returns final blocks in ascending height. */
  range(from: number, count: number): StoredBlock[] {
    return this.#run(tx => finalBlocks(tx, count, { from }))
  }

  /** Returns the finalisation certificate of a height. */
  certificate(height: number): StoredCertificate | null {
    const found = this.#run(tx => tx.range('certificates', { from: height, to: height }))
    return found.find(({ kind }) => kind === 'finalise') ?? null
  }

  /** Every stored block by its hash, in ascending height. */
  get blocks(): ReadonlyMap<string, StoredBlock> {
    return new Map(this.#run(tx => tx.range('blocks')).map(block => [block.hash, block]))
  }

  get certificates(): StoredCertificate[] {
    return this.#run(tx => tx.range('certificates'))
  }
}
