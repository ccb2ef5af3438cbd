/** Finds a final transaction by its id in any block of the store, through the store's index of subjects. */
import type { FinalTransaction } from '#shared/chain/lookups'
import { toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { NodeStore, StoredBlock } from '../../ports.ts'
import { subjectsInBytes, transactionSubject } from '../../storage/blockSubjects.ts'
import { idOf } from '../../transactions/journal.ts'

/** The most blocks that are read for one id or one height. A crash or a partition leaves only a few rivals of a final block. */
const MAX_RIVALS = 16

type IndexedStore = Pick<NodeStore, 'blocksOf' | 'range' | 'certificate' | 'indexTransactions'>

export class StoredTransactions {
  private readonly store: IndexedStore
  #isComplete = false
  #indexing: Promise<void> | null = null

  constructor(store: IndexedStore) {
    this.store = store
  }

  /**
   * Indexes the blocks that an earlier release has stored, once. Concurrent callers share the work.
   * It never rejects: if the store fails, the next call continues from there.
   */
  completeIndex(): Promise<void> {
    return (this.#indexing ??= this.#index().finally(() => (this.#indexing = null)))
  }

  async find(id: string): Promise<FinalTransaction | null> {
    const found = await this.#findIndexed(id)
    if (found !== null || this.#isComplete) return found
    await this.completeIndex()
    return this.#findIndexed(id)
  }

  /** Whether `find` covers every block since the genesis, as far as the oldest stored block shows. */
  async reachesGenesis(): Promise<boolean> {
    const [oldest] = await this.store.range(1, 1)
    return this.#isComplete && (oldest?.height ?? 1) === 1
  }

  async #index(): Promise<void> {
    try {
      while (!this.#isComplete) this.#isComplete = await this.store.indexTransactions(subjectsInBytes)
    } catch {
      // The store's writer reports a store that fails.
    }
  }

  async #findIndexed(id: string): Promise<FinalTransaction | null> {
    for (const stored of await this.store.blocksOf(transactionSubject(id), Infinity, MAX_RIVALS)) {
      const index = decoded(stored)?.transactions.findIndex(transaction => idOf(transaction) === id) ?? -1
      if (index !== -1 && (await this.#isFinal(stored)))
        return { id, status: 'final', height: stored.height, blockHash: stored.hash, index }
    }
    return null
  }

  /** The store also holds abandoned blocks, so this follows the block's descendants to the next certificate. */
  async #isFinal(block: StoredBlock): Promise<boolean> {
    let hashes = [block.hash]
    for (let { height } = block; hashes.length > 0; height++) {
      const certificate = await this.store.certificate('finalise', height)
      if (certificate !== null) return hashes.includes(certificate.hash)
      const next = (await this.store.range(height + 1, MAX_RIVALS)).filter(row => row.height === height + 1)
      hashes = next.filter(row => hashes.includes(parentOf(row))).map(({ hash }) => hash)
    }
    return false
  }
}

function decoded({ bytes }: StoredBlock): Block | null {
  const block = decode(Block, bytes)
  return block.ok ? block.value : null
}

const parentOf = (row: StoredBlock): string => toHex(decoded(row)?.header.parent ?? new Uint8Array(0))
