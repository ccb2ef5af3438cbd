/** Who has signed a stored certificate, read off its bytes without the codec under test. Every node stores three a height, and as values they would be most of a run's garbage. */
import { hexOf, toHex } from '../core/bytes'

/** Kind, height, hash and the offset of the list; then a key and a signature for each voter. */
const [HEIGHT_AT, HASH_AT, OFFSET_AT, LIST_AT, KEY_BYTES, ENTRY_BYTES] = [1, 5, 37, 41, 32, 96]

const wordAt = (bytes: Uint8Array, at: number): number => bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)

/** Short enough to be a small integer in every engine. */
const hintAt = (bytes: Uint8Array, at: number): number => wordAt(bytes, at) >> 2

function standsAt(key: Uint8Array, bytes: Uint8Array, at: number): boolean {
  for (let i = 0; i < KEY_BYTES; i++) if (key[i] !== bytes[at + i]) return false
  return true
}

export class StoredVoters {
  readonly #expected: ReadonlyMap<number, Uint8Array>

  /** @param keys that are likely to have signed; others are read as well, more slowly */
  constructor(keys: readonly Uint8Array[]) {
    this.#expected = new Map(keys.map(key => [hintAt(key, 0), key]))
  }

  /** @returns hash and voters in hex; null for bytes that are no certificate */
  read(bytes: Uint8Array): { kind: number; height: number; hash: string; voters: string[] } | null {
    if (bytes.length % ENTRY_BYTES !== LIST_AT || wordAt(bytes, OFFSET_AT) !== LIST_AT) return null
    const voters: string[] = []
    for (let at = LIST_AT; at < bytes.length; at += ENTRY_BYTES) {
      const key = this.#expected.get(hintAt(bytes, at))
      voters.push(key !== undefined && standsAt(key, bytes, at) ? hexOf(key) : toHex(bytes.slice(at, at + KEY_BYTES)))
    }
    return { kind: bytes[0]!, height: wordAt(bytes, HEIGHT_AT) >>> 0, hash: toHex(bytes.slice(HASH_AT, OFFSET_AT)), voters }
  }
}
