/**
 * Estimates the similarity of two byte strings from a 256-byte sketch of each.
 *
 * A sketch holds the 64 smallest hashes of all four-byte shingles (a bottom-k sketch, Broder 1997).
 * Among the 64 smallest hashes of the union, the fraction found in both sketches estimates |A ∩ B|
 * / |A ∪ B|. The result is an integer and is the same on every machine.
 */
import { SKETCH_BYTES } from '../limits.ts'

/** The number of bytes in a shingle, and the number of hashes in a sketch. */
const SHINGLE_BYTES = 4
const SKETCH_SIZE = SKETCH_BYTES / 4

/**
 * A permutation of 32-bit integers that separates similar inputs (the finaliser of Appleby's
 * MurmurHash3).
 */
function mix32(value: number): number {
  let mixed = value
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return (mixed ^ (mixed >>> 16)) >>> 0
}

/**
 * Computes the sketch of `content`. Content shorter than a shingle is padded with zeros.
 * @returns up to 64 distinct little-endian hashes, in ascending order
 */
export function sketchOf(content: Uint8Array): Uint8Array {
  const bytes =
    content.length >= SHINGLE_BYTES ? content : Uint8Array.from({ length: SHINGLE_BYTES }, (_, i) => content[i] ?? 0)
  const hashes = new Set<number>()
  for (let start = 0; start + SHINGLE_BYTES <= bytes.length; start++)
    hashes.add(mix32(bytes[start]! | (bytes[start + 1]! << 8) | (bytes[start + 2]! << 16) | (bytes[start + 3]! << 24)))
  const smallest = Uint32Array.from(hashes).sort().slice(0, SKETCH_SIZE)
  const sketch = new Uint8Array(smallest.length * 4)
  const view = new DataView(sketch.buffer)
  smallest.forEach((hash, i) => view.setUint32(4 * i, hash, true))
  return sketch
}

/** Returns the hash at a byte offset, or infinity after the last one. */
function hashAt(sketch: Uint8Array, at: number): number {
  if (at >= sketch.length) return Infinity
  return (sketch[at]! | (sketch[at + 1]! << 8) | (sketch[at + 2]! << 16) | (sketch[at + 3]! << 24)) >>> 0
}

/**
 * Returns the similarity of two sketches in permille: 1000 for equal content, and 0 if they share
 * no hash.
 */
export function overlap(one: Uint8Array, other: Uint8Array): number {
  let i = 0
  let j = 0
  let seen = 0
  let common = 0
  while (seen < SKETCH_SIZE && (i < one.length || j < other.length)) {
    const left = hashAt(one, i)
    const right = hashAt(other, j)
    if (left === right) common++
    if (left <= right) i += 4
    if (right <= left) j += 4
    seen++
  }
  return seen === 0 ? 0 : Math.floor((1000 * common) / seen)
}
