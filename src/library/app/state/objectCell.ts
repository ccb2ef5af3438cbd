/** The cell of a plain object. It is the handler of its own proxy. */
import { handOut, handOutDescriptor } from './cell'
import type { Tracker } from './cell'
import { KeyedCell } from './keyedCell'
import { currentLens, shown } from './lens'

type Key = string | symbol
type Fields = Record<Key, unknown>

export class ObjectCell extends KeyedCell<Key> implements ProxyHandler<Fields> {
  readonly handle: Fields
  readonly #fields: Fields
  #hasDeleted = false

  constructor(tracker: Tracker, fields: object) {
    super(tracker)
    this.#fields = fields as Fields
    this.handle = this.register(new Proxy<Fields>(this.#fields, this))
  }

  contents(): object {
    this.restoreOrder()
    return this.#fields
  }

  get(fields: Fields, key: Key): unknown {
    // Anyone can send this key, so it must never lead to the prototype.
    if (key === '__proto__' && !this.hasEntry(key)) return undefined
    return handOut(fields[this.storedKey(key)])
  }

  set(fields: Fields, key: Key, value: unknown, receiver: unknown): boolean {
    // The receiver is another object if it has the handle as its prototype.
    if (receiver !== this.handle) return Reflect.set(fields, key, value, receiver)
    this.write(this.storedKey(key), value)
    return true
  }

  deleteProperty(_: Fields, key: Key): boolean {
    this.#hasDeleted = true
    this.remove(this.storedKey(key))
    return true
  }

  has(fields: Fields, key: Key): boolean {
    return this.storedKey(key) in fields
  }

  /** This trap slows down `{ ...object }`, so it exists only while it has something to do. */
  get ownKeys(): (() => Key[]) | undefined {
    if (!this.#hasDeleted && currentLens() === null) return undefined
    return () => {
      const keys = [...new Set(Reflect.ownKeys(this.contents()).map(shown))]
      currentLens()?.onKeys?.(keys)
      return keys
    }
  }

  /** So does this one. */
  get getOwnPropertyDescriptor(): ProxyHandler<Fields>['getOwnPropertyDescriptor'] {
    if (!this.holdsTypedArrays && currentLens()?.original === undefined) return undefined
    return (fields, key) => handOutDescriptor(fields, this.storedKey(key))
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

  protected hasEntry(key: Key): boolean {
    return Object.hasOwn(this.#fields, key)
  }

  protected getEntry(key: Key): unknown {
    return this.#fields[key]
  }

  protected setEntry(key: Key, value: unknown): void {
    if (key !== '__proto__') this.#fields[key] = value
    else Object.defineProperty(this.#fields, key, { value, writable: true, enumerable: true, configurable: true })
  }

  protected deleteEntry(key: Key): void {
    Reflect.deleteProperty(this.#fields, key)
  }

  protected entryKeys(): Key[] {
    return Reflect.ownKeys(this.#fields)
  }
}
