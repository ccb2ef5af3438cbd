/**
 * SHA-256 with domain separation. Block hashes, beacon values, ranks and ids all use `taggedHash`,
 * so a hash computed for one purpose can never be presented as a hash for another.
 */
import { digest } from '@chainsafe/as-sha256'
import { concat, utf8 } from '../encoding/bytes.ts'

/** Length of a SHA-256 digest, in bytes. */
export const HASH_BYTES = 32

/** Maximum tag length, because the length is encoded in one byte. */
const MAX_TAG_BYTES = 255

/**
 * Maximum number of distinct tags. The source has a few dozen constant tags, so exceeding this
 * means that a caller builds tags from data.
 */
const MAX_TAGS = 256

/**
 * Computes SHA-256 (FIPS 180-4) synchronously for input of any length. It uses WebAssembly that is
 * compiled when the module loads, which is about four times as fast as JavaScript for short inputs.
 *
 * The digest is copied into its own buffer. In Node, the library returns a view into the shared 8
 * KiB buffer pool, and cloning or transferring such a view (structured clone, IndexedDB) would also
 * expose the neighbouring bytes.
 */
export function sha256(bytes: Uint8Array): Uint8Array {
  return digest(bytes).slice()
}

/**
 * The size in bytes of the shared buffer in which hash inputs are concatenated. Block headers and
 * most transactions fit. Longer inputs get their own buffer.
 */
const SCRATCH_BYTES = 1024
const scratch = new Uint8Array(SCRATCH_BYTES)

const tagPrefixes = new Map<string, Uint8Array>()

/** Returns the tag's length as one byte, followed by the tag in UTF-8. */
function tagPrefix(tag: string): Uint8Array {
  const cached = tagPrefixes.get(tag)
  if (cached) return cached
  const text = utf8(tag)
  if (text.length > MAX_TAG_BYTES)
    throw new RangeError(`A hash tag must have at most ${MAX_TAG_BYTES} bytes (got ${text.length}).`)
  if (tagPrefixes.size >= MAX_TAGS)
    throw new RangeError(
      `More than ${MAX_TAGS} hash tags are in use. Use a constant tag and pass variable data as parts.`
    )
  const prefix = concat(Uint8Array.of(text.length), text)
  tagPrefixes.set(tag, prefix)
  return prefix
}

/**
 * Computes `sha256(tag length in one byte ‖ tag ‖ parts…)`. The length-prefixed tag separates the
 * domains.
 *
 * The parts are NOT length-prefixed. Each tag must fix the number of its parts and the length of
 * all but the last, so that equal input bytes imply equal parts. Combine two variable-length parts
 * into one canonical (SSZ) encoding first.
 * @throws RangeError if the tag exceeds 255 bytes or too many distinct tags are in use; both are
 *   bugs in the caller
 */
export function taggedHash(tag: string, ...parts: Uint8Array[]): Uint8Array {
  const prefix = tagPrefix(tag)
  let length = prefix.length
  for (const part of parts) length += part.length
  if (length > SCRATCH_BYTES) return sha256(concat(prefix, ...parts))
  scratch.set(prefix)
  let at = prefix.length
  for (const part of parts) {
    scratch.set(part, at)
    at += part.length
  }
  return sha256(scratch.subarray(0, length))
}
