/** The cell of a plain object. It is the handler of its own proxy. */
import { handOut } from './cell'
import type { Tracker } from './cell'
import { KeyedCell } from './keyedCell'

type Key = string | symbol
type Fields = Record<Key, unknown>

export class ObjectCell extends KeyedCell<Key> implements ProxyHandler<Fields> {
  readonly handle: Fields
  /** This trap slows down `{ ...object }`, so it exists only from the first deletion on. */
  ownKeys?: () => Key[]
  readonly #fields: Fields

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
    return handOut(fields[key])
  }

  set(fields: Fields, key: Key, value: unknown, receiver: unknown): boolean {
    // The receiver is another object if it has the handle as its prototype.
    if (receiver !== this.handle) return Reflect.set(fields, key, value, receiver)
    this.write(key, value)
    return true
  }

  deleteProperty(_: Fields, key: Key): boolean {
    this.ownKeys ??= () => Reflect.ownKeys(this.contents())
    this.remove(key)
    return true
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
