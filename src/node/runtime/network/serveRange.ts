/**
 * Serves ranges of final blocks from the store to peers that are catching up. Each range ends at a
 * block that has a finalisation certificate.
 */
import { toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { MAX_BLOCK_BYTES, MAX_RANGE_BLOCKS } from '#core/limits'
import { Block, Certificate } from '#core/schema'
import type { MessageOf } from '#core/encoding/wire'
import type { NodeStore, StoredBlock, StoredCertificate } from '../../ports.ts'

/** The space for blocks in one reply. It is below the size limit of the message. */
const MAX_REPLY_BYTES = 7 * MAX_BLOCK_BYTES

/**
 * A synchronous source of final blocks and certificates, which the simulator's storage can
 * implement directly.
 */
export interface RangeSource {
  range(fromHeight: number, count: number): StoredBlock[]
  certificate(height: number): StoredCertificate | null
}

/**
 * Consecutive final blocks in ascending height, with the certificate that finalises the last one.
 */
interface FinalRange {
  blocks: Block[]
  certificate: Certificate
}

/**
 * Finds a range by following parent links down from a certified block. The store may also hold
 * siblings of final blocks, left by a vote that was being written while its height was finalised.
 * @returns null if no chain from height `from` reaches a certificate
 */
function finalRange(source: RangeSource, from: number, count: number): FinalRange | null {
  const stored = source.range(from, count)
  const byHash = new Map(stored.map(block => [block.hash, block]))
  for (const last of candidateEnds(stored)) {
    const proof = source.certificate(last.height)
    const certificate = proof?.hash === last.hash ? decode(Certificate, proof.bytes) : null
    if (certificate?.ok !== true) continue
    const blocks = chainEndingAt(byHash, last, from)
    if (blocks !== null) return { blocks, certificate: certificate.value }
  }
  return null
}

/**
 * Lists the blocks at which a reply could end, in order of preference. Blocks within the normal
 * range length come first, highest first. Blocks beyond it follow, lowest first, because the
 * further away a certificate is, the less likely the requester knows its validator set.
 */
function candidateEnds(stored: readonly StoredBlock[]): StoredBlock[] {
  const near = stored.findIndex(({ height }) => height >= stored[0]!.height + MAX_RANGE_BLOCKS)
  return near < 0 ? stored.toReversed() : [...stored.slice(0, near).reverse(), ...stored.slice(near)]
}

/**
 * Returns the chain from height `from` to `last` in ascending order, or null if a block is missing
 * or the chain does not fit into one reply.
 */
function chainEndingAt(byHash: ReadonlyMap<string, StoredBlock>, last: StoredBlock, from: number): Block[] | null {
  const blocks: Block[] = []
  let bytesLeft = MAX_REPLY_BYTES
  for (let at: StoredBlock | undefined = last; at !== undefined;) {
    const block = decode(Block, at.bytes)
    if (!block.ok || (bytesLeft -= at.bytes.length + 4) < 0) return null
    blocks.push(block.value)
    if (at.height === from) return blocks.reverse()
    at = byHash.get(toHex(block.value.header.parent))
  }
  return null
}

/** Builds a range reply, which is empty if the range contains no certificate. */
export function rangeReply(source: RangeSource, from: number, count: number): MessageOf<'rangeReply'> {
  const found = finalRange(source, from, count)
  return {
    kind: 'rangeReply',
    value: found === null ? { blocks: [], certificate: [] } : { blocks: found.blocks, certificate: [found.certificate] }
  }
}

/** Builds a range reply from an asynchronous store. */
export async function serveRange(
  store: Pick<NodeStore, 'range' | 'certificate'>,
  from: number,
  count: number
): Promise<MessageOf<'rangeReply'>> {
  return rangeReply(await readRange(store, from, count), from, count)
}

/**
 * Returns the final block at a height, or null if it is not stored or no certificate proves it
 * within the next `MAX_RANGE_BLOCKS` blocks.
 */
export async function finalBlockAt(
  store: Pick<NodeStore, 'range' | 'certificate'>,
  height: number
): Promise<Block | null> {
  // Most blocks have their own certificate, which saves reading and decoding their successors.
  for (const count of [1, MAX_RANGE_BLOCKS]) {
    const found = finalRange(await readRange(store, height, count), height, count)
    if (found !== null) return found.blocks[0]!
  }
  return null
}

async function readRange(
  store: Pick<NodeStore, 'range' | 'certificate'>,
  from: number,
  count: number
): Promise<RangeSource> {
  const stored = await store.range(from, count)
  const certificates = new Map<number, StoredCertificate>()
  for (const last of candidateEnds(stored)) {
    const { height, hash } = last
    const proof = await store.certificate('finalise', height)
    if (proof?.hash !== hash) continue
    certificates.set(height, proof)
    // Stop at the most preferred certificate, unless the blocks up to it do not fit into one reply.
    if (
      stored.slice(0, stored.indexOf(last) + 1).reduce((sum, block) => sum + block.bytes.length + 4, 0) <
      MAX_REPLY_BYTES
    )
      break
  }
  return { range: () => stored, certificate: height => certificates.get(height) ?? null }
}
