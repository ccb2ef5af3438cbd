/**
 * Rebuilds and caches the block records of past eras (runs of 256 blocks) from stored blocks, for
 * use in proofs. The state holds only each era's Merkle root. Records that do not hash to that root
 * are discarded, so the store need not be trusted.
 */
import { cachedHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { genesisState } from '#core/chain/genesis'
import { RECENT_HASHES } from '#core/limits'
import { Block, RecentBlocks } from '#core/schema'
import type { BlockRecord, Genesis } from '#core/schema'
import { blockHash, networkIdOf } from '#core/crypto/signing'
import { StateIndex } from '#core/state/worldState'
import type { NodeStore } from '../../ports.ts'

/**
 * The number of blocks per store read. Bodies are discarded after each read, and 32 of the largest
 * take 8 MiB.
 */
const BLOCKS_PER_READ = 32
/**
 * Maximum number of cached eras, each with 256 records of 180 bytes. A request for an old block is
 * usually followed by requests for its neighbours.
 */
const MAX_CACHED_ERAS = 8
/**
 * Maximum number of requests waiting for an era to be read. Further requests get null, so the
 * requester tries another node.
 */
const MAX_WAITING = 16

export class EraCache {
  readonly #genesis: Genesis
  readonly #store: Pick<NodeStore, 'range'>
  /** Records by the era's root in hex, with the most recently used last. */
  readonly #cache = new Map<string, readonly BlockRecord[]>()
  /** Serialises reads, so that only one era is read at a time. */
  #reading: Promise<unknown> = Promise.resolve()
  #waiting = 0

  constructor(genesis: Genesis, store: Pick<NodeStore, 'range'>) {
    this.#genesis = genesis
    this.#store = store
  }

  /**
   * @param root the era's root, as recorded in the state
   * @returns the era's records in ascending order, or null if some of its blocks were pruned or too
   *   many requests are waiting
   */
  records(era: number, root: Uint8Array): Promise<readonly BlockRecord[] | null> {
    if (this.#waiting >= MAX_WAITING) return Promise.resolve(null)
    this.#waiting++
    const read = this.#reading.then(() => this.#records(era, root)).finally(() => this.#waiting--)
    this.#reading = read.catch(() => null)
    return read
  }

  async #records(era: number, root: Uint8Array): Promise<readonly BlockRecord[] | null> {
    const key = cachedHex(root)
    const records = this.#cache.get(key) ?? (await this.#read(era, key))
    if (records === null) return null
    this.#cache.delete(key)
    this.#cache.set(key, records)
    if (this.#cache.size > MAX_CACHED_ERAS) this.#cache.delete(this.#cache.keys().next().value!)
    return records
  }

  async #read(era: number, root: string): Promise<readonly BlockRecord[] | null> {
    const from = era * RECENT_HASHES
    const byHash = new Map<string, BlockRecord>()
    if (era === 0) byHash.set(cachedHex(networkIdOf(this.#genesis)), genesisRecord(this.#genesis))
    const end = from + RECENT_HASHES
    for (let next = from; next < end;) {
      const page = await this.#store.range(next, BLOCKS_PER_READ)
      for (const record of page.flatMap(({ bytes }) => recordOf(this.#genesis, bytes)))
        if (record.height < end) byHash.set(cachedHex(record.hash), record)
      const last = page.at(-1)
      if (last === undefined || page.length < BLOCKS_PER_READ) break
      // The store may hold siblings of final blocks, so the next page may have more blocks of the
      // last height.
      next = last.height > next ? last.height : next + 1
    }
    const tops = [...byHash.values()].filter(({ height }) => height === end - 1)
    for (const top of tops) {
      const records = chainEndingAt(byHash, top, from)
      if (records !== null && toHex(RecentBlocks.hashTreeRoot(records)) === root) return records
    }
    return null
  }
}

function chainEndingAt(byHash: ReadonlyMap<string, BlockRecord>, top: BlockRecord, from: number): BlockRecord[] | null {
  const records: BlockRecord[] = []
  for (let at: BlockRecord | undefined = top; at !== undefined; at = byHash.get(cachedHex(at.parentHash))) {
    records.push(at)
    if (at.height === from) return records.reverse()
  }
  return null
}

function recordOf(genesis: Genesis, bytes: Uint8Array): BlockRecord[] {
  const block = decode(Block, bytes)
  if (!block.ok) return []
  const { header } = block.value
  const { height, parent, timestamp, proposer, txRoot, stateRoot } = header
  return [
    {
      height,
      hash: blockHash(networkIdOf(genesis), header),
      parentHash: parent,
      timestamp,
      producer: proposer,
      txRoot,
      stateRoot
    }
  ]
}

function genesisRecord(genesis: Genesis): BlockRecord {
  const state = genesisState(genesis, new StateIndex())
  const { height, parent, timestamp, producer, txRoot } = state.chain
  return { height, hash: networkIdOf(genesis), parentHash: parent, timestamp, producer, txRoot, stateRoot: state.root }
}
