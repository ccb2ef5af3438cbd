/**
 * Reads the voters of a stored certificate directly from its bytes, without the codec under test.
 * Every node stores three certificates per height, and decoding them into objects would produce
 * most of a run's garbage.
 */
import { cachedHex, toHex } from '#core/encoding/bytes'

/**
 * The certificate layout: kind, height, hash and the offset of the voter list, followed by a key
 * and a signature for each voter.
 */
const [HEIGHT_AT, HASH_AT, OFFSET_AT, LIST_AT, KEY_BYTES, ENTRY_BYTES] = [1, 5, 37, 41, 32, 96]

const wordAt = (bytes: Uint8Array, at: number): number =>
  bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)

/** Returns 30 bits of a key, which every JavaScript engine can hold as a small integer. */
const keyPrefixAt = (bytes: Uint8Array, at: number): number => wordAt(bytes, at) >> 2

function hasKeyAt(key: Uint8Array, bytes: Uint8Array, at: number): boolean {
  for (let i = 0; i < KEY_BYTES; i++) if (key[i] !== bytes[at + i]) return false
  return true
}

export class StoredVoters {
  readonly #expected: ReadonlyMap<number, Uint8Array>

  /** @param keys the expected voters. Other keys are also read, but more slowly. */
  constructor(keys: readonly Uint8Array[]) {
    this.#expected = new Map(keys.map(key => [keyPrefixAt(key, 0), key]))
  }

  /**
   * @returns the certificate's fields with hash and voters in hex, or null if the bytes are not a
   *   certificate
   */
  read(bytes: Uint8Array): { kind: number; height: number; hash: string; voters: string[] } | null {
    if (bytes.length % ENTRY_BYTES !== LIST_AT || wordAt(bytes, OFFSET_AT) !== LIST_AT) return null
    const voters: string[] = []
    for (let at = LIST_AT; at < bytes.length; at += ENTRY_BYTES) {
      const key = this.#expected.get(keyPrefixAt(bytes, at))
      voters.push(
        key !== undefined && hasKeyAt(key, bytes, at) ? cachedHex(key) : toHex(bytes.slice(at, at + KEY_BYTES))
      )
    }
    return {
      kind: bytes[0]!,
      height: wordAt(bytes, HEIGHT_AT) >>> 0,
      hash: toHex(bytes.slice(HASH_AT, OFFSET_AT)),
      voters
    }
  }
}
