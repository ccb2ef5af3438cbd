/**
 * A cell holds one object of an application's state. `apply` sees the cell's *handle*, which behaves like
 * the object and records each change. Cells hold each other's handles, so an object that is stored in
 * two places has one cell.
 *
 * An object that `apply` creates stays as it is until the action ends, so that `===` and later writes
 * to it work as usual. Only then does it get a cell.
 */
import type { UndoLog } from './undoLog'

/** What the running action has done. */
export interface ActionRecord {
  /** The cells that it has written to, each with the keys under which it has stored an object. */
  readonly writes: Map<Cell, Set<unknown>>
  /** The plain copies that it has got in place of arrays' handles. See `ArrayCell.lend`. */
  readonly loans: Map<Cell, unknown[]>
  /** The longest array that it has read as a whole, which any new array probably resembles. */
  longestRead: { cell: Cell; elements: readonly unknown[] } | null
  /** Whether it has removed or replaced an object, which may then no longer be part of the state. */
  hasDetached: boolean
  /** Whether it has tried what a handle cannot do. */
  needsPlainObjects: boolean
  /** The name of a property that it has set on an array, which keeps only its elements. */
  droppedKey: string | null
}

/** What the cells of one state share. */
export interface Tracker {
  readonly log: UndoLog
  /** Null while `apply` is not running. */
  action: ActionRecord | null
}

/** The frozen copy of a cell that readers have, and the cells that it held at that time. */
export interface CellSnapshot {
  readonly value: object
  readonly children: readonly Cell[]
}

const cellsByHandle = new WeakMap<object, Cell>()

export const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function'

export const cellOf = (value: unknown): Cell | undefined => (isObject(value) ? cellsByHandle.get(value) : undefined)

export abstract class Cell {
  /** Null if the cell has changed since its last snapshot. */
  snapshot: CellSnapshot | null = null
  /** Whether it has ever held a typed array, which `apply` can change without the cell's knowledge. */
  holdsTypedArrays = false

  /** Whether built-in methods can read its values without a call for each. */
  protected readonly isReadInBulk: boolean = true

  constructor(readonly tracker: Tracker) {}

  abstract readonly handle: object

  /** Returns the object, array, map or set behind the handle. The caller must not change it. */
  abstract contents(): object

  /** Returns the values that are now stored under these keys, and the keys themselves if they are objects. */
  valuesAt(_keys: ReadonlySet<unknown>): unknown[] {
    return []
  }

  /** Ends an accepted action, by replacing each new object under these keys with its handle. */
  settle(_keys: ReadonlySet<unknown>, _handleOf: (value: unknown) => unknown): void {}

  /** Is called before `apply` gets the handle of a typed array. */
  expose(): void {}

  /** Returns what `apply` gets when it reads this cell from an object's field. */
  lend(): object {
    return this.handle
  }

  /** Is called when `apply` has returned, with what `lend` has given it. */
  takeBack(_loan: readonly unknown[]): void {}

  /** Uses up that many of the loans that the cell may make. */
  spendLoans(_count: number): void {}

  /** Is called for each value that the cell comes to hold. */
  noteStored(value: unknown): void {
    if (ArrayBuffer.isView(value)) this.holdsTypedArrays = true
    // Built-in methods would hand out this array's handle, so `apply` must not have a copy of it as well.
    else if (Array.isArray(value) && this.isReadInBulk) cellOf(value)?.spendLoans(Infinity)
  }

  setSnapshot(snapshot: CellSnapshot | null): void {
    const previous = this.snapshot
    if (previous === snapshot) return
    this.snapshot = snapshot
    this.tracker.log.record(() => (this.snapshot = previous))
  }

  protected register<Handle extends object>(handle: Handle): Handle {
    cellsByHandle.set(handle, this)
    return handle
  }

  /** Notes that the running action writes to this cell, and returns the keys under which it has stored objects. */
  protected noteWrite(): Set<unknown> {
    const writes = this.tracker.action?.writes
    const keys = writes?.get(this) ?? new Set()
    writes?.set(this, keys)
    return keys
  }

  protected noteRemoved(value: unknown): void {
    const { action } = this.tracker
    if (action !== null && isObject(value)) action.hasDetached = true
  }

  /** Prepares for `apply` to read all of these values without a further call. */
  protected exposeAll(values: Iterable<unknown>): void {
    if (!this.holdsTypedArrays) return
    for (const value of values) exposed(value)
  }

  /** Stops the action, which then runs again on a plain copy of the state. */
  protected requirePlainObjects(): never {
    const { action } = this.tracker
    if (action !== null) action.needsPlainObjects = true
    throw new TypeError('The state’s objects cannot be frozen or redefined.')
  }
}

/** Returns a value of the state that `apply` is about to get. */
export function exposed<Value>(value: Value): Value {
  if (ArrayBuffer.isView(value)) cellOf(value.buffer)?.expose()
  return value
}

/** Returns what `apply` gets for the state itself, or for a field of one of its objects. */
export function exposedField<Value>(value: Value): Value {
  return Array.isArray(value) ? ((cellOf(value)?.lend() ?? value) as Value) : exposed(value)
}
