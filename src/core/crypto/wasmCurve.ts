/**
 * Implements `PublicCurve` with our own WebAssembly field arithmetic. It caches a table of
 * precomputed multiples for each known key.
 */
import { toHex } from '../encoding/bytes.ts'
import {
  clearCofactor,
  decodeBasePoint,
  decodePoint,
  encodePoint,
  MultiplesTable,
  newPoint,
  subtractPoint
} from './points.ts'
import type { PublicCurve } from './publicCurve.ts'

/**
 * The maximum number of public keys whose precomputed tables are cached. It is twice the size of
 * the largest validator set. A cache miss costs about as much as three signature verifications.
 */
export const MAX_KEY_TABLES = 256
/**
 * The number of rows in a key's table of precomputed multiples. Such a table takes 23 kB. Twice as
 * many rows would save only 5% of the time.
 */
const KEY_ROWS = 16
/**
 * The number of rows in the table of precomputed multiples of the base point. Every verification
 * uses this table.
 */
const BASE_ROWS = 32

/**
 * Creates the WebAssembly curve implementation. Call it only once, because its tables occupy the
 * WebAssembly memory permanently. `HAS_WASM_FIELD` must be true.
 */
export function createWasmCurve(): PublicCurve {
  const left = newPoint()
  const right = newPoint()
  const base = new MultiplesTable(BASE_ROWS).fill(decodeBasePoint(left))
  const first = new MultiplesTable(1)
  const second = new MultiplesTable(1)
  /** The precomputed table of each public key, ordered from least to most recently used. */
  const keyTables = new Map<string, MultiplesTable>()

  const isAcceptableKey = (publicKey: Uint8Array): boolean => decodePoint(left, publicKey) && clearCofactor(left)

  function freeTable(): MultiplesTable {
    if (keyTables.size < MAX_KEY_TABLES) return new MultiplesTable(KEY_ROWS)
    const [name, table] = keyTables.entries().next().value!
    keyTables.delete(name)
    return table
  }

  function tableOfKey(publicKey: Uint8Array): MultiplesTable | null {
    const name = toHex(publicKey)
    let table = keyTables.get(name)
    if (table === undefined) {
      if (!isAcceptableKey(publicKey)) return null
      decodePoint(left, publicKey)
      table = freeTable().fill(left)
    }
    keyTables.delete(name)
    keyTables.set(name, table)
    return table
  }

  function difference(s: Uint8Array, p: MultiplesTable, c: Uint8Array, q: MultiplesTable): Uint8Array {
    subtractPoint(p.times(left, s), q.times(right, c))
    return encodePoint(left)
  }

  return {
    isAcceptableKey,
    clearCofactor(p) {
      if (!decodePoint(left, p)) return null
      clearCofactor(left)
      return encodePoint(left)
    },
    keyCommitment(s, c, publicKey) {
      const key = tableOfKey(publicKey)
      return key && difference(s, base, c, key)
    },
    commitment: (s, p, c, q) =>
      decodePoint(left, p) && decodePoint(right, q) ? difference(s, first.fill(left), c, second.fill(right)) : null
  }
}
