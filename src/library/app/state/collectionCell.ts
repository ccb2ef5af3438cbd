/**
 * The cell of a map or a set. Its handle is the collection itself, with a prototype whose methods record
 * changes. A proxy would not do, because libraries such as lodash do not take it for a map.
 */
import { cellOf } from './cell.ts'
import type { Tracker } from './cell.ts'
import { standInFor } from './inheritance.ts'
import type { Method } from './inheritance.ts'
import { KeyedCell } from './keyedCell.ts'
import { isObject } from './plainData.ts'

type Collection = Map<unknown, unknown> | Set<unknown>
type Override = (cell: CollectionCell, key: unknown, value: unknown) => unknown

/** The keys that an action has added to a collection, in order. They are found by that cell's entry in the action's record. */
const addedKeys = new WeakMap<ReadonlySet<unknown>, Set<unknown>>()

export class CollectionCell extends KeyedCell<unknown> {
  readonly handle: Collection
  /** The built-in methods, which bypass the cell. */
  readonly #builtIn: Collection

  constructor(tracker: Tracker, collection: Collection) {
    super(tracker)
    const isMap = collection instanceof Map
    tracker.hasCollections = true
    this.#builtIn = isMap ? Map.prototype : Set.prototype
    Object.setPrototypeOf(collection, isMap ? MAP_PROTOTYPE : SET_PROTOTYPE)
    this.handle = this.register(Object.preventExtensions(collection))
  }

  contents(): Collection {
    this.restoreOrder()
    return this.handle
  }

  /** Prepares for a built-in method that has no override, and may use all entries. */
  prepareCall(onlyReads: boolean): void {
    if (!onlyReads && this.tracker.action !== null) this.requirePlainObjects()
    this.restoreOrder()
    this.handOutAll(this.entryKeys())
    this.handOutAll(this.#builtIn.values.call(this.handle))
  }

  /** Returns the value under a key, which it first stores if there is none. */
  readOrInsert(key: unknown, makeValue: () => unknown): unknown {
    if (!this.hasEntry(key)) this.write(key, makeValue())
    return this.read(key)
  }

  read(key: unknown): unknown {
    return this.handOutValue(this.getEntry(key))
  }

  clear(): void {
    for (const key of [...this.entryKeys()]) this.remove(key)
  }

  override write(key: unknown, value: unknown): void {
    if (!this.hasEntry(key)) this.#noteAdded(key)
    super.write(key, value)
  }

  override finishAction(keys: ReadonlySet<unknown>, handleOf: (value: unknown) => unknown): void {
    super.finishAction(keys, handleOf)
    const added = [...(addedKeys.get(keys) ?? [])].filter(key => this.hasEntry(key))
    if (added.every(key => !isObject(key) || handleOf(key) === key)) return
    // A key cannot be replaced in place, so all new keys are added again in their order.
    for (const key of added) {
      const value = this.getEntry(key)
      this.remove(key)
      this.write(handleOf(key), value)
    }
  }

  #noteAdded(key: unknown): void {
    const keys = this.noteWrite()
    const added = addedKeys.get(keys) ?? new Set()
    addedKeys.set(keys, added)
    added.delete(key)
    added.add(key)
  }

  hasEntry(key: unknown): boolean {
    return this.#builtIn.has.call(this.handle, key)
  }

  protected getEntry(key: unknown): unknown {
    return this.#builtIn === Map.prototype ? Map.prototype.get.call(this.handle, key) : undefined
  }

  protected setEntry(key: unknown, value: unknown): void {
    if (this.#builtIn === Map.prototype) Map.prototype.set.call(this.handle, key, value)
    else Set.prototype.add.call(this.handle, key)
  }

  protected deleteEntry(key: unknown): void {
    this.#builtIn.delete.call(this.handle, key)
  }

  protected entryKeys(): Iterable<unknown> {
    return this.#builtIn.keys.call(this.handle)
  }
}

/** The methods that only read. Any other without an override, such as a polyfill's `addAll`, may write past the cell. */
const READERS: readonly PropertyKey[] = [
  ...['keys', 'values', 'entries', 'forEach', Symbol.iterator, 'union', 'intersection', 'difference'],
  ...['symmetricDifference', 'isSubsetOf', 'isSupersetOf', 'isDisjointFrom']
]

/** Gives `prototype` a tracking version of each built-in method that it lacks. */
function trackMethods(prototype: object, builtIn: Collection, overrides: Record<string, Override>): void {
  for (const name of Reflect.ownKeys(builtIn)) {
    if (Object.hasOwn(prototype, name) || name === 'constructor') continue
    const original: unknown = Object.getOwnPropertyDescriptor(builtIn, name)?.value
    if (typeof original !== 'function') continue
    const override = typeof name === 'string' ? overrides[name] : undefined
    const method: Method = function (...args) {
      const cell = cellOf(this)
      if (!(cell instanceof CollectionCell)) return (original as Method).apply(this, args)
      if (override !== undefined) return override(cell, args[0], args[1])
      cell.prepareCall(READERS.includes(name))
      return (original as Method).apply(cell.handle, args)
    }
    Object.defineProperty(prototype, name, { value: standInFor(method), writable: true, configurable: true })
  }
}

const SHARED_OVERRIDES: Record<string, Override> = {
  has: (cell, key) => cell.hasEntry(key),
  delete: (cell, key) => cell.remove(key),
  clear: cell => cell.clear()
}

const MAP_OVERRIDES: Record<string, Override> = {
  ...SHARED_OVERRIDES,
  get: (cell, key) => cell.read(key),
  set(cell, key, value) {
    cell.write(key, value)
    return cell.handle
  },
  getOrInsert: (cell, key, value) => cell.readOrInsert(key, () => value),
  getOrInsertComputed: (cell, key, compute) => cell.readOrInsert(key, () => (compute as Method)(key))
}

const SET_OVERRIDES: Record<string, Override> = {
  ...SHARED_OVERRIDES,
  add(cell, key) {
    cell.write(key, undefined)
    return cell.handle
  }
}

const MAP_PROTOTYPE = Object.create(Map.prototype) as object
const SET_PROTOTYPE = Object.create(Set.prototype) as object
let trackedCount = 0

/** Call it before each action on a state with a map or a set, because a polyfill can add methods at any time. */
export function trackNewMethods(): void {
  const count = Object.getOwnPropertyNames(Map.prototype).length + Object.getOwnPropertyNames(Set.prototype).length
  if (count === trackedCount) return
  trackedCount = count
  trackMethods(MAP_PROTOTYPE, Map.prototype, MAP_OVERRIDES)
  trackMethods(SET_PROTOTYPE, Set.prototype, SET_OVERRIDES)
}
trackNewMethods()
