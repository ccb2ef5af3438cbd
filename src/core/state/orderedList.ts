/**
 * An indexed Merkle list: an append-order list whose records also form a linked list in key order.
 *
 * Each record points to the record with the next higher key. The tree can therefore prove that a
 * key is present, with its record, and that a key is absent, with the record whose pointer skips
 * it. Inserting needs no sorting: the record is appended and its predecessor's pointer is updated.
 *
 * A `KeyIndex` caches the positions of keys for all branches of the chain. It is never trusted;
 * every lookup is checked against the records.
 */
import { bisect } from '../bisect.ts'
import { compareBytes, equalBytes, flatHex, fromHex, cachedHex, toHex } from '../encoding/bytes.ts'
import { assert } from '../result.ts'

/**
 * The operations needed to maintain the key order. Positions start at 0. A pointer is a position
 * plus 1, and the pointer 0 ends the list.
 */
export interface OrderedList {
  readonly length: number
  /** Pointer to the record with the lowest key. */
  first: number
  keyAt(position: number): Uint8Array
  nextAt(position: number): number
  setNext(position: number, next: number): void
}

/** A cache of the positions at which each key has been seen, on any branch of the chain. */
export class KeyIndex {
  readonly #positions = new Map<string, number[]>()
  /** All keys in hex, in ascending order. Null until the first call to `below`. */
  #sorted: string[] | null = null
  #parent: { other: KeyIndex; onLookup: (position: number) => void } | null = null

  /**
   * Makes this index fall back to `other`, and calls `onLookup` with every position that `other`
   * returns. witness.ts uses this to record which positions a block looks up. Writes to this index
   * do not affect `other`.
   */
  follow(other: KeyIndex, onLookup: (position: number) => void): void {
    this.#parent = { other, onLookup }
  }

  note(key: Uint8Array, position: number): void {
    const hex = flatHex(key)
    const positions = this.#positions.get(hex)
    if (positions === undefined) {
      this.#positions.set(hex, [position])
      if (this.#sorted !== null) this.#sorted.splice(lowerBound(this.#sorted, hex), 0, hex)
    } else if (!positions.includes(position)) positions.push(position)
  }

  /**
   * Removes a key's position from the cache. A branch of the chain that still has the key at that
   * position finds it by walking the linked list.
   */
  forget(key: Uint8Array, position: number): void {
    const hex = toHex(key)
    const remaining = this.#positions.get(hex)?.filter(other => other !== position)
    if (remaining === undefined) return
    if (remaining.length > 0) {
      this.#positions.set(hex, remaining)
      return
    }
    this.#positions.delete(hex)
    if (this.#sorted !== null) this.#sorted.splice(lowerBound(this.#sorted, hex), 1)
  }

  /** Like `positions`, for a key in hex. It ignores an index that this one follows. */
  positionsOfHex(key: string): readonly number[] {
    return this.#positions.get(key) ?? []
  }

  positions(key: Uint8Array): readonly number[] {
    const own = this.#positions.get(cachedHex(key))
    if (this.#parent === null) return own ?? []
    const { other, onLookup } = this.#parent
    const known = other.positions(key)
    known.forEach(onLookup)
    return own === undefined ? known : [...own, ...known]
  }

  /**
   * Yields the cached keys that are less than `key`, in descending order.
   * @param length skips the keys that lie beyond a list of this length, as a crowd on an abandoned branch does
   */
  *below(key: Uint8Array, length: number): Iterable<Uint8Array> {
    if (this.#parent !== null) {
      yield* this.#parent.other.below(key, length)
      return
    }
    this.#sorted ??= [...this.#positions.keys()].sort()
    for (let i = lowerBound(this.#sorted, toHex(key)) - 1; i >= 0; i--) {
      const hex = this.#sorted[i]!
      if (this.#positions.get(hex)!.some(position => position < length)) yield fromHex(hex)!
    }
  }
}

/** Returns the number of sorted strings that are less than `hex`. */
function lowerBound(sorted: readonly string[], hex: string): number {
  return bisect(0, sorted.length, i => sorted[i]! >= hex)
}

function cachedPosition(list: OrderedList, index: KeyIndex, key: Uint8Array): number | null {
  for (const position of index.positions(key)) {
    if (position < list.length && equalBytes(list.keyAt(position), key)) return position
  }
  return null
}

/**
 * Returns the pointer to the record with the highest key below `key`, or 0 if there is none. The
 * result is verified by checking that its successor's key is not below `key`.
 */
function neighbourBelow(list: OrderedList, index: KeyIndex, key: Uint8Array): number {
  let below = 0
  for (const candidate of index.below(key, list.length)) {
    const position = cachedPosition(list, index, candidate)
    if (position === null) continue
    below = position + 1
    break
  }
  // The index may be incomplete, so follow the linked list the rest of the way.
  for (
    let next = nextPointer(list, below);
    next !== 0 && compareBytes(list.keyAt(next - 1), key) < 0;
    next = nextPointer(list, below)
  )
    below = next
  return below
}

function nextPointer(list: OrderedList, pointer: number): number {
  return pointer === 0 ? list.first : list.nextAt(pointer - 1)
}

/**
 * @returns the position of the record with this key, or null if the key order proves that it is
 *   absent
 */
export function findPosition(list: OrderedList, index: KeyIndex, key: Uint8Array): number | null {
  const known = cachedPosition(list, index, key)
  if (known !== null) return known
  const next = nextPointer(list, neighbourBelow(list, index, key))
  if (next === 0 || !equalBytes(list.keyAt(next - 1), key)) return null
  index.note(key, next - 1)
  return next - 1
}

/** Yields the positions of the records whose keys are not below `key`, in key order. */
export function* positionsFrom(list: OrderedList, index: KeyIndex, key: Uint8Array): Iterable<number> {
  for (let next = nextPointer(list, neighbourBelow(list, index, key)); next !== 0; next = nextPointer(list, next))
    yield next - 1
}

/**
 * Links a new record, to be stored at `position`, into the key order.
 * @returns the `next` pointer for the new record
 */
export function linkAt(list: OrderedList, index: KeyIndex, key: Uint8Array, position: number): number {
  const below = neighbourBelow(list, index, key)
  const next = nextPointer(list, below)
  if (below === 0) list.first = position + 1
  else list.setNext(below - 1, position + 1)
  index.note(key, position)
  return next
}

/** Removes the record at `position` from the key order, so that it can be overwritten. */
export function unlink(list: OrderedList, index: KeyIndex, position: number): void {
  const key = list.keyAt(position)
  const below = neighbourBelow(list, index, key)
  assert(nextPointer(list, below) === position + 1, 'every record must be linked into the key order')
  if (below === 0) list.first = list.nextAt(position)
  else list.setNext(below - 1, list.nextAt(position))
}

/**
 * Computes the `next` pointers and the pointer to the first record, given all keys in position
 * order.
 */
export function linkInKeyOrder(keys: readonly Uint8Array[]): { first: number; next: number[] } {
  const order = keys.map((key, position) => ({ key, place: position })).sort((a, b) => compareBytes(a.key, b.key))
  const next = Array.from({ length: keys.length }, () => 0)
  order.forEach(({ place: position }, i) => (next[position] = (order[i + 1]?.place ?? -1) + 1))
  return { first: (order[0]?.place ?? -1) + 1, next }
}
