/**
 * Computes the basic leaves of a plot (`LEAF_FUNCTION`). Each is one SHA-256 over the owner's key,
 * the plot seed and the leaf index. Plot pages are derived from these leaves.
 */
import { digest } from '@chainsafe/as-sha256'
import { concat, utf8 } from '../encoding/bytes.ts'
import { HASH_BYTES, sha256 } from '../crypto/hash.ts'

const TAG_LEAF = 'plot-leaf'

/**
 * Returns the hash input of a leaf and a view of its last four bytes, which hold the leaf index.
 * The other bytes are the same for the whole plot.
 */
function messageOf(owner: Uint8Array, seed: Uint8Array): { message: Uint8Array; number: DataView } {
  const message = concat(Uint8Array.of(TAG_LEAF.length), utf8(TAG_LEAF), owner, seed, new Uint8Array(4))
  return { message, number: new DataView(message.buffer, message.byteOffset + message.length - 4) }
}

export function leafReader(owner: Uint8Array, seed: Uint8Array): (index: number) => Uint8Array {
  const { message, number } = messageOf(owner, seed)
  return index => {
    number.setUint32(0, index, true)
    return sha256(message)
  }
}

/**
 * Computes one leaf.
 * @param seed 32 bytes chosen by the owner
 * @param index the zero-based leaf index
 */
export function plotLeaf(owner: Uint8Array, seed: Uint8Array, index: number): Uint8Array {
  return leafReader(owner, seed)(index)
}

/** Returns `count` consecutive leaves starting at index `first`, concatenated. */
export function leafRange(owner: Uint8Array, seed: Uint8Array, first: number, count: number): Uint8Array {
  const { message, number } = messageOf(owner, seed)
  const leaves = new Uint8Array(count * HASH_BYTES)
  for (let index = 0; index < count; index++) {
    number.setUint32(0, first + index, true)
    leaves.set(digest(message), index * HASH_BYTES)
  }
  return leaves
}
