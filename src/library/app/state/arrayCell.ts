/** The cell of an array. It is the handler of its own proxy. */
import { methodOfArray } from './arrayMethods.ts'
import { Cell, handOut, handOutDescriptor } from './cell.ts'
import type { Tracker } from './cell.ts'
import type { Method } from './inheritance.ts'
import { checkArrayLength, isObject, refuseProperty } from './plainData.ts'
import { append, copyArray, forEachElement, indexOf, lengthen } from './sparseArrays.ts'

type Key = string | symbol

export class ArrayCell extends Cell implements ProxyHandler<unknown[]> {
  readonly handle: unknown[]
  readonly #elements: unknown[]

  constructor(tracker: Tracker, elements: unknown[]) {
    super(tracker)
    this.#elements = elements
    this.handle = this.register(new Proxy<unknown[]>(elements, this))
  }

  contents(): unknown[] {
    return this.#elements
  }

  /** Returns the elements for a built-in method that only reads them. */
  readAll(): unknown[] {
    const elements = this.#elements
    const { action } = this.tracker
    const longest = action?.longestRead?.elements.length ?? 0
    if (action !== null && elements.length > longest) action.longestRead = { cell: this, elements }
    this.handOutAll(elements)
    return elements
  }

  /** Does what `Array.prototype.splice` does, for a start that lies within the array. */
  splice(start: number, count: number, inserted: readonly unknown[]): unknown[] {
    const elements = this.#elements
    const indices = this.noteWrite() as Set<number>
    const removed = elements.slice(start, start + Math.max(0, count))
    if (removed.length === 0 && inserted.length === 0) return removed
    const tailLength = elements.length - start - removed.length
    checkArrayLength(start + inserted.length + tailLength)
    this.tracker.log.record(() => {
      const tail = elements.splice(elements.length - tailLength)
      elements.length = start
      append(elements, removed)
      append(elements, tail)
    })
    elements.splice(start, count, ...inserted)
    const moved = [...indices].filter(index => index >= start)
    for (const index of moved) indices.delete(index)
    for (const index of moved)
      if (index >= start + removed.length) indices.add(index + inserted.length - removed.length)
    for (const [offset, value] of inserted.entries()) if (isObject(value)) indices.add(start + offset)
    for (const value of inserted) this.noteStored(value)
    forEachElement(removed, value => this.noteRemoved(handOut(value)))
    this.outdate()
    return copyArray(removed)
  }

  override valuesAt(indices: ReadonlySet<unknown>): unknown[] {
    return Array.from(indices as ReadonlySet<number>, index => this.#elements[index])
  }

  override finishAction(indices: ReadonlySet<unknown>, handleOf: (value: unknown) => unknown): void {
    for (const index of indices as ReadonlySet<number>) {
      const value = this.#elements[index]
      if (isObject(value)) this.#write(index, handleOf(value))
    }
  }

  get(elements: unknown[], key: Key): unknown {
    const value: unknown = Reflect.get(elements, key)
    if (typeof value === 'function') return methodOfArray(value as Method)
    // Anyone can send this key, so it must never lead to the prototype.
    return key === '__proto__' ? undefined : this.handOutValue(value)
  }

  set(_: unknown[], key: Key, value: unknown): boolean {
    const index = indexOf(key)
    if (index !== null) this.#write(index, value)
    else if (key === 'length') this.#resize(Number(value))
    else refuseProperty('array', key)
    return true
  }

  deleteProperty(_: unknown[], key: Key): boolean {
    const index = indexOf(key)
    if (index !== null) this.#delete(index)
    return key !== 'length'
  }

  /** This trap slows down `Object.keys`, so it exists only while it has something to do. */
  get getOwnPropertyDescriptor(): typeof handOutDescriptor | undefined {
    return this.holdsTypedArrays ? handOutDescriptor : undefined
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
    this.outdate(index)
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
    this.outdate(length - 1)
    this.tracker.log.record(() => (elements.length = previous))
    lengthen(elements, length)
  }
}
