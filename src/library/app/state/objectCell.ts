/** The cell of a plain object, which has no prototype. It is the handler of its own proxy. */
import { handOutDescriptor } from './cell.ts'
import type { Tracker } from './cell.ts'
import { missingValue } from './inheritance.ts'
import { KeyedCell } from './keyedCell.ts'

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
    const value = fields[key]
    return value === undefined ? missingValue(key) : this.handOutValue(value)
  }

  set(fields: Fields, key: Key, value: unknown, receiver: unknown): boolean {
    // The receiver is another object if it has the handle as its prototype.
    if (receiver !== this.handle) return Reflect.set(fields, key, value, receiver)
    this.write(key, value)
    return true
  }

  deleteProperty(_: Fields, key: Key): boolean {
    this.#hasDeleted = true
    this.remove(key)
    return true
  }

  /** This trap slows down `{ ...object }`, so it exists only while it has something to do. */
  get ownKeys(): (() => Key[]) | undefined {
    return this.#hasDeleted ? () => Reflect.ownKeys(this.contents()) : undefined
  }

  /** So does this one. */
  get getOwnPropertyDescriptor(): ProxyHandler<Fields>['getOwnPropertyDescriptor'] {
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

  protected hasEntry(key: Key): boolean {
    return Object.hasOwn(this.#fields, key)
  }

  protected getEntry(key: Key): unknown {
    return this.#fields[key]
  }

  protected setEntry(key: Key, value: unknown): void {
    this.#fields[key] = value
  }

  protected deleteEntry(key: Key): void {
    Reflect.deleteProperty(this.#fields, key)
  }

  protected entryKeys(): Key[] {
    return Reflect.ownKeys(this.#fields)
  }
}
