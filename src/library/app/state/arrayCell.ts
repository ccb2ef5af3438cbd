/** The cell of an array. It is the handler of its own proxy. */
import { fastMethod } from './arrayMethods'
import { Cell, exposed, isObject } from './cell'
import type { Tracker } from './cell'
import { checkArrayLength } from './plainData'

type Key = string | symbol

/** The length from which a new array is lent. A shorter one is fast enough through its proxy. */
const MIN_LENT_LENGTH = 64
/** The number of actions to which a new array is lent. Together they cost about as much as it did to create. */
const LOANS_PER_ARRAY = 8

/** Returns the index that a property's name stands for, or null. */
function indexOf(key: Key): number | null {
  if (typeof key !== 'string') return null
  const index = Number(key) >>> 0
  return String(index) === key ? index : null
}

/** Appends the elements with their holes. Spreading them as arguments would overflow the stack. */
function append(target: unknown[], elements: readonly unknown[]): void {
  const start = target.length
  target.length += elements.length
  elements.forEach((element, offset) => (target[start + offset] = element))
}

export class ArrayCell extends Cell implements ProxyHandler<unknown[]> {
  readonly handle: unknown[]
  readonly #elements: unknown[]
  #loansLeft: number

  constructor(tracker: Tracker, elements: unknown[]) {
    super(tracker)
    this.#elements = elements
    this.#loansLeft = elements.length >= MIN_LENT_LENGTH ? LOANS_PER_ARRAY : 0
    this.handle = this.register(new Proxy(elements, this))
  }

  contents(): unknown[] {
    return this.tracker.action?.loans.get(this) ?? this.#elements
  }

  /**
   * Gives the action a plain copy if the array is long and new. Such an array probably comes from
   * `[...list, item]`, which the next action will do again, and which is ten times slower on a proxy.
   */
  override lend(): unknown[] {
    const { action } = this.tracker
    const known = action?.loans.get(this)
    if (known !== undefined) return known
    if (action === null || this.#loansLeft === 0) return this.handle
    const loan = this.register(this.readAll().slice())
    action.loans.set(this, loan)
    return loan
  }

  override takeBack(loan: readonly unknown[]): void {
    // Only a property descriptor gives the handle away, but then the action has changed two arrays for one.
    if (this.tracker.action?.writes.has(this) === true) this.requirePlainObjects()
    const elements = this.#elements
    this.#resize(loan.length)
    for (let at = 0; at < loan.length; at++) {
      const value = loan[at]
      if (value === undefined && !(at in loan)) this.#delete(at)
      else if (value === undefined || !Object.is(value, elements[at])) this.#write(at, value)
    }
  }

  override spendLoans(count: number): void {
    const previous = this.#loansLeft
    if (previous === 0) return
    this.#loansLeft = Math.max(0, previous - count)
    this.tracker.log.record(() => (this.#loansLeft = previous))
  }

  /** Returns the elements for a built-in method that only reads them. */
  readAll(): unknown[] {
    const elements = this.#elements
    const { action } = this.tracker
    const longest = action?.longestRead?.elements.length ?? 0
    if (action !== null && elements.length > longest) action.longestRead = { cell: this, elements }
    this.exposeAll(elements)
    return elements
  }

  /** Does what `Array.prototype.splice` does, for a start that lies within the array. */
  splice(start: number, count: number, inserted: readonly unknown[]): unknown[] {
    const elements = this.#elements
    const indices = this.noteWrite() as Set<number>
    const removed = elements.splice(start, count, ...inserted)
    if (removed.length === 0 && inserted.length === 0) return removed
    const moved = [...indices].filter(index => index >= start)
    for (const index of moved) indices.delete(index)
    for (const index of moved)
      if (index >= start + removed.length) indices.add(index + inserted.length - removed.length)
    for (const [offset, value] of inserted.entries()) if (isObject(value)) indices.add(start + offset)
    for (const value of inserted) this.noteStored(value)
    for (const value of removed) this.noteRemoved(exposed(value))
    this.setSnapshot(null)
    this.tracker.log.record(() => {
      const tail = elements.splice(start + inserted.length)
      elements.length = start
      append(elements, removed)
      append(elements, tail)
    })
    return removed.slice()
  }

  override valuesAt(indices: ReadonlySet<unknown>): unknown[] {
    return Array.from(indices as ReadonlySet<number>, index => this.#elements[index])
  }

  override settle(indices: ReadonlySet<unknown>, handleOf: (value: unknown) => unknown): void {
    for (const index of indices as ReadonlySet<number>) {
      const value = this.#elements[index]
      if (isObject(value)) this.#write(index, handleOf(value))
    }
  }

  get(elements: unknown[], key: Key): unknown {
    const value: unknown = Reflect.get(elements, key)
    if (typeof value === 'function') return fastMethod(value)
    // Anyone can send this key, so it must never lead to the prototype.
    return key === '__proto__' ? undefined : exposed(value)
  }

  set(_: unknown[], key: Key, value: unknown): boolean {
    const index = indexOf(key)
    const { action } = this.tracker
    if (index !== null) this.#write(index, value)
    else if (key === 'length') this.#resize(Number(value))
    else if (action !== null) action.droppedKey = String(key)
    return true
  }

  deleteProperty(_: unknown[], key: Key): boolean {
    const index = indexOf(key)
    if (index !== null) this.#delete(index)
    return key !== 'length'
  }

  defineProperty(): boolean {
    return this.requirePlainObjects()
  }

  preventExtensions(): boolean {
    return this.requirePlainObjects()
  }

  setPrototypeOf(): boolean {
    return this.requirePlainObjects()
  }

  #write(index: number, value: unknown): void {
    checkArrayLength(index + 1)
    const indices = this.noteWrite()
    if (index in this.#elements && Object.is(this.#elements[index], value)) return
    if (isObject(value)) indices.add(index)
    this.noteStored(value)
    this.#prepareChange(index)
    this.#elements[index] = value
  }

  #delete(index: number): void {
    if (!(index in this.#elements)) return
    this.#prepareChange(index)
    Reflect.deleteProperty(this.#elements, index)
  }

  #prepareChange(index: number): void {
    const elements = this.#elements
    const { length } = elements
    const wasPresent = index in elements
    const previous = elements[index]
    this.noteWrite()
    this.noteRemoved(previous)
    this.setSnapshot(null)
    this.tracker.log.record(() => {
      if (wasPresent) elements[index] = previous
      else if (index < length) Reflect.deleteProperty(elements, index)
      else elements.length = length
    })
  }

  #resize(length: number): void {
    if (length !== length >>> 0) throw new RangeError('Invalid array length')
    checkArrayLength(length)
    const elements = this.#elements
    const previous = elements.length
    if (length < previous) this.splice(length, previous - length, [])
    if (length <= previous) return
    this.noteWrite()
    this.setSnapshot(null)
    this.tracker.log.record(() => (elements.length = previous))
    elements.length = length
  }
}
