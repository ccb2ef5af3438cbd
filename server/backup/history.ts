/**
 * The history in a backup: the blocks and certificates before the newest snapshot, and the state headers
 * by which light nodes follow the validators from the genesis.
 *
 * Blocks come newest first. Each is then verified by the parent hash of the one before it, back from the
 * snapshot's block, without any state. A server that joined late or was away has gaps, and a block below a gap is
 * trusted as the snapshot is. Only the file's checksums cover the signatures, which peers verify when they get them.
 */
import { bodyRoot } from '#core/chain/bodyRoot'
import { blockHash } from '#core/crypto/signing'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '#core/encoding/ssz'
import { Block } from '#core/schema'
import { CERTIFICATE_KINDS, EMPTY_BATCH } from '#node/ports'
import type { CommitBatch, NodeStore, StoredBlock } from '#node/ports'
import { MAX_NODE_FILE_BYTES } from '#node/runtime/storage/nodeFile'
import { subjectsOf } from '#node/storage/blockSubjects'
import { MAX_READ_BLOCKS } from '#node/storage/store/chainQueries'
import { StartError } from '../startError.ts'

/** The most records of one kind in a page. A page covers a few hundred heights. */
const MAX_RECORDS = 65_536

const U32 = new UintNumberType(4)
const Bytes = new ByteListType(MAX_NODE_FILE_BYTES)
const Page = new ContainerType({
  blocks: new ListCompositeType(Bytes, MAX_RECORDS),
  /** `kind` is an index in CERTIFICATE_KINDS. */
  certificates: new ListCompositeType(
    new ContainerType({ kind: new UintNumberType(1), height: U32, hash: new ByteVectorType(32), bytes: Bytes }),
    MAX_RECORDS
  ),
  stateHeaders: new ListCompositeType(new ContainerType({ height: U32, epoch: U32, bytes: Bytes }), MAX_RECORDS)
})

/** Follows a chain downwards from the snapshot's block, and counts the blocks that belong to it. */
export class HistoryWalk {
  readonly networkId: Uint8Array
  count = 0
  /** The lowest and the highest height that are missing above the oldest block, or null if none is. */
  gaps: { from: number; to: number } | null = null
  /** The number of heights between the genesis and the snapshot. */
  readonly heights: number
  /** The parent of the lowest block so far. */
  #next = { height: 0, hash: '' }

  /** @param first the snapshot's block, or undefined if there is no snapshot */
  constructor(networkId: Uint8Array, first: StoredBlock | undefined) {
    this.networkId = networkId
    const block = first === undefined ? null : decode(Block, first.bytes)
    if (block?.ok === true) this.#moveBelow(block.value)
    this.heights = this.#next.height
  }

  /** The height of the oldest block so far. */
  get lowestHeight(): number {
    return this.#next.height + 1
  }

  /** @returns the block's row, or null if the block is damaged or does not continue the chain */
  accept(bytes: Uint8Array): StoredBlock | null {
    const block = decode(Block, bytes)
    if (!block.ok) return null
    const { header, transactions } = block.value
    const { height } = header
    const hash = toHex(blockHash(this.networkId, header))
    const isBelowGap = height < this.#next.height && height > 0
    if (!isBelowGap && hash !== this.#next.hash) return null
    if (!equalBytes(bodyRoot(transactions), header.txRoot)) return null
    if (isBelowGap) this.gaps = { from: height + 1, to: this.gaps?.to ?? this.#next.height }
    this.#moveBelow(block.value)
    this.count++
    return { hash, height, bytes, subjects: subjectsOf(block.value) }
  }

  #moveBelow({ header }: Block): void {
    this.#next = { height: header.height - 1, hash: toHex(header.parent) }
  }
}

export type HistorySource = Pick<NodeStore, 'history' | 'stateHeaders'>

/**
 * Yields the store's history as encoded pages.
 * @param finalHeight that of the backup, which a running node may have passed
 */
export async function* historyPages(
  store: HistorySource,
  walk: HistoryWalk,
  finalHeight: number
): AsyncGenerator<Uint8Array> {
  for (let below = walk.lowestHeight; below > 1;) {
    const stored = await store.history(below)
    if (stored.blocks.length === 0) break
    below = stored.blocks[0]!.height
    const blocks = stored.blocks.toReversed().filter(({ bytes }) => walk.accept(bytes) !== null)
    const hashes = new Set(blocks.map(({ hash }) => hash))
    const certificates = stored.certificates
      .filter(({ hash }) => hashes.has(hash))
      .map(({ kind, hash, ...rest }) => ({ ...rest, kind: CERTIFICATE_KINDS.indexOf(kind), hash: fromHex(hash)! }))
    yield encode(Page, { blocks: blocks.map(({ bytes }) => bytes), certificates, stateHeaders: [] })
  }
  for (let from = 0; ;) {
    const stateHeaders = (await store.stateHeaders(from, MAX_READ_BLOCKS)).filter(({ height }) => height <= finalHeight)
    if (stateHeaders.length === 0) return
    from = stateHeaders.at(-1)!.height + 1
    yield encode(Page, { blocks: [], certificates: [], stateHeaders })
  }
}

/**
 * Verifies a page, and returns the write that restores it.
 * @throws StartError if the page does not continue the walk
 */
export function readHistoryPage(bytes: Uint8Array, walk: HistoryWalk): CommitBatch {
  const invalid = (): never => {
    throw new StartError(`The history in this file is invalid below block ${walk.lowestHeight}. Export the node again.`)
  }
  const page = decode(Page, bytes, MAX_NODE_FILE_BYTES)
  if (!page.ok) return invalid()
  const blocks = page.value.blocks.map(block => walk.accept(block) ?? invalid())
  const heightOf = new Map(blocks.map(({ hash, height }) => [hash, height]))
  const certificates = page.value.certificates.map(certificate => {
    const hash = toHex(certificate.hash)
    if (heightOf.get(hash) !== certificate.height) invalid()
    return { ...certificate, kind: CERTIFICATE_KINDS[certificate.kind] ?? invalid(), hash }
  })
  return { ...EMPTY_BATCH, blocks, certificates, stateHeaders: page.value.stateHeaders }
}
