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
import { compareBytes, equalBytes, fromHex, hexOf, toHex } from '../bytes'
import { assert } from '../result'

/**
 * The operations needed to maintain the key order. Positions start at 0. A pointer is a position
 * plus 1, and the pointer 0 ends the list.
 */
export interface OrderedList {
  readonly length: number
  /** Pointer to the record with the lowest key. */
  first: number
  keyAt(place: number): Uint8Array
  nextAt(place: number): number
  setNext(place: number, next: number): void
}

/** A cache of the positions at which each key has been seen, on any branch of the chain. */
export class KeyIndex {
  readonly #places = new Map<string, number[]>()
  /** All keys in hex, in ascending order. Null until the first call to `below`. */
  #sorted: string[] | null = null
  #followed: { other: KeyIndex; told: (place: number) => void } | null = null

  /**
   * Makes this index fall back to `other`, and calls `onLookup` with every position that `other`
   * returns. Writes to this index do not affect `other`.
   */
  follow(other: KeyIndex, told: (place: number) => void): void {
    this.#followed = { other, told }
  }

  note(key: Uint8Array, place: number): void {
    const name = toHex(key)
    const places = this.#places.get(name)
    if (places === undefined) {
      this.#places.set(name, [place])
      if (this.#sorted !== null) this.#sorted.splice(lowerBound(this.#sorted, name), 0, name)
    } else if (!places.includes(place)) places.push(place)
  }

  /**
   * Removes a cached position. A branch that still has the key there finds it by walking the list.
   */
  forget(key: Uint8Array, place: number): void {
    const name = toHex(key)
    const left = (this.#places.get(name) ?? []).filter(other => other !== place)
    if (left.length > 0) {
      this.#places.set(name, left)
      return
    }
    this.#places.delete(name)
    if (this.#sorted !== null) this.#sorted.splice(lowerBound(this.#sorted, name), 1)
  }

  places(key: Uint8Array): readonly number[] {
    const own = this.#places.get(hexOf(key))
    if (this.#followed === null) return own ?? []
    const { other, told } = this.#followed
    const known = other.places(key)
    known.forEach(told)
    return own === undefined ? known : [...own, ...known]
  }

  /** Yields the cached keys that are less than `key`, in descending order. */
  *below(key: Uint8Array): Iterable<Uint8Array> {
    if (this.#followed !== null) {
      yield* this.#followed.other.below(key)
      return
    }
    this.#sorted ??= [...this.#places.keys()].sort()
    for (let i = lowerBound(this.#sorted, toHex(key)) - 1; i >= 0; i--) yield fromHex(this.#sorted[i]!)!
  }
}

/** Returns the number of sorted strings that are less than `hex`. */
function lowerBound(sorted: readonly string[], name: string): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (sorted[middle]! < name) low = middle + 1
    else high = middle
  }
  return low
}

function knownPlace(list: OrderedList, index: KeyIndex, key: Uint8Array): number | null {
  for (const place of index.places(key)) {
    if (place < list.length && equalBytes(list.keyAt(place), key)) return place
  }
  return null
}

/**
 * Returns the pointer to the record with the highest key below `key`, or 0 if there is none. The
 * result is verified by checking that its successor's key is not below `key`.
 */
function neighbourBelow(list: OrderedList, index: KeyIndex, key: Uint8Array): number {
  let below = 0
  for (const candidate of index.below(key)) {
    const place = knownPlace(list, index, candidate)
    if (place === null) continue
    below = place + 1
    break
  }
  // The index may be incomplete, so follow the linked list the rest of the way.
  for (let next = after(list, below); next !== 0 && compareBytes(list.keyAt(next - 1), key) < 0; next = after(list, below)) below = next
  return below
}

function after(list: OrderedList, pointer: number): number {
  return pointer === 0 ? list.first : list.nextAt(pointer - 1)
}

/**
 * @returns the position of the record with this key, or null if the key order proves that it is
 *   absent
 */
export function placeOf(list: OrderedList, index: KeyIndex, key: Uint8Array): number | null {
  const known = knownPlace(list, index, key)
  if (known !== null) return known
  const next = after(list, neighbourBelow(list, index, key))
  if (next === 0 || !equalBytes(list.keyAt(next - 1), key)) return null
  index.note(key, next - 1)
  return next - 1
}

/**
 * Links a new record, to be stored at `position`, into the key order.
 * @returns the `next` pointer for the new record
 */
export function linkAt(list: OrderedList, index: KeyIndex, key: Uint8Array, place: number): number {
  const below = neighbourBelow(list, index, key)
  const next = after(list, below)
  if (below === 0) list.first = place + 1
  else list.setNext(below - 1, place + 1)
  index.note(key, place)
  return next
}

/** Removes the record at `position` from the key order, so that it can be overwritten. */
export function unlink(list: OrderedList, index: KeyIndex, place: number): void {
  const key = list.keyAt(place)
  const below = neighbourBelow(list, index, key)
  assert(after(list, below) === place + 1, 'every record must be linked into the key order')
  if (below === 0) list.first = list.nextAt(place)
  else list.setNext(below - 1, list.nextAt(place))
}

/**
 * Computes the `next` pointers and the pointer to the first record, given all keys in position
 * order.
 */
export function chainOf(keys: readonly Uint8Array[]): { first: number; next: number[] } {
  const order = keys.map((key, place) => ({ key, place })).sort((a, b) => compareBytes(a.key, b.key))
  const next = Array.from({ length: keys.length }, () => 0)
  order.forEach(({ place }, i) => (next[place] = (order[i + 1]?.place ?? -1) + 1))
  return { first: (order[0]?.place ?? -1) + 1, next }
}
