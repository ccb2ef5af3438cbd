/** A cell holds one object of an application's state, and records each change to it. See `TrackedState`. */
import { isObject } from './plainData.ts'
import type { UndoLog } from './undoLog.ts'

/** See `NewObjects`, which needs this module. */
interface PrototypeRemover {
  readonly isEmpty: boolean
  removePrototypes(root: object, action: ActionRecord): void
  restorePrototypes(): void
}

/** What the running action has done. */
export interface ActionRecord {
  /** The cells that it has written to, each with the keys under which it has stored an object. */
  readonly writes: Map<Cell, Set<unknown>>
  readonly newObjects: PrototypeRemover
  /** The longest array that it has read as a whole, which any new array probably resembles. */
  longestRead: { cell: Cell; elements: readonly unknown[] } | null
  /** Whether it has removed or replaced an object, which may then no longer be part of the state. */
  hasDetached: boolean
  /** Whether it has tried what a handle cannot do. */
  needsPlainObjects: boolean
  /** The elements that its latest `splice` has returned. */
  spliced: unknown
  /** Whether it has stored an array that repeats a new object, as `fill` makes one. */
  hasFilledArray: boolean
}

/** What the cells of one state share. */
export interface Tracker {
  readonly log: UndoLog
  /** Null while `apply` is not running. */
  action: ActionRecord | null
  /** Whether the state has ever held a map or a set. */
  hasCollections: boolean
}

/** Says that the last published snapshot of `holder` has that of `child` at this position. */
export interface Link {
  readonly holder: Cell
  /** An array's index. The other cells number the objects that they hold. */
  readonly at: number
  readonly child: Cell
  readonly handle: object
}

/** Stands for all positions of a cell, after a change that may have moved its entries. */
export const EVERY_POSITION = -1

const cellsByHandle = new WeakMap<object, Cell>()

export const cellOf = (value: unknown): Cell | undefined => (isObject(value) ? cellsByHandle.get(value) : undefined)

export abstract class Cell {
  readonly tracker: Tracker
  /** The frozen copy that readers have, or null if there is none yet. */
  snapshot: object | null = null
  /** The positions at which it, or anything in it, has changed since that snapshot. Null if there are none. */
  outdated: Set<number> | null = null
  /** The links to the cells that it holds, by position. */
  readonly links: (Link | undefined)[] = []
  /** The links from the cells that hold it. */
  holders: Set<Link> | null = null
  /** Whether it has ever held a typed array, which `apply` can change without the cell's knowledge. */
  holdsTypedArrays = false

  constructor(tracker: Tracker) {
    this.tracker = tracker
  }

  abstract readonly handle: object

  /** Returns the object, array, map or set behind the handle. The caller must not change it. */
  abstract contents(): object

  /** Returns the values that are now stored under these keys, and the keys themselves if they are objects. */
  valuesAt(_keys: ReadonlySet<unknown>): unknown[] {
    return []
  }

  /** Ends an accepted action, by replacing each new object under these keys with its handle. */
  finishAction(_keys: ReadonlySet<unknown>, _handleOf: (value: unknown) => unknown): void {}

  /** Is called on a buffer before `apply` gets a typed array that can change it. */
  backUpBytes(): void {}

  noteTypedArray(): void {
    this.holdsTypedArrays = true
  }

  /** Notes that the snapshot no longer shows this position, and so neither do those of the cell's holders. */
  protected outdate(position = EVERY_POSITION): void {
    const places: Pick<Link, 'holder' | 'at'>[] = [{ holder: this, at: position }]
    // The loop also visits the places that it adds.
    for (const { holder, at } of places) {
      const { snapshot, outdated } = holder
      if (snapshot === null || outdated?.has(at) === true) continue
      if (outdated !== null) {
        this.tracker.log.record(() => outdated.delete(at))
        outdated.add(at)
        continue
      }
      this.tracker.log.record(() => (holder.outdated = null))
      holder.outdated = new Set([at])
      for (const link of holder.holders ?? []) places.push(link)
    }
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

  protected noteStored(value: unknown): void {
    const { action } = this.tracker
    if (ArrayBuffer.isView(value)) this.noteTypedArray()
    else if (isObject(value)) action?.newObjects.removePrototypes(value, action)
  }

  /** Returns one of the cell's values that `apply` is about to get. */
  protected handOutValue(value: unknown): unknown {
    if (!isObject(value)) return value
    const { action } = this.tracker
    if (action?.newObjects.isEmpty === false) action.newObjects.removePrototypes(value, action)
    return handOut(value)
  }

  protected noteRemoved(value: unknown): void {
    const { action } = this.tracker
    if (action !== null && isObject(value)) action.hasDetached = true
  }

  /** Prepares for `apply` to read all of these values without a further call. */
  protected handOutAll(values: Iterable<unknown>): void {
    if (!this.holdsTypedArrays) return
    for (const value of values) if (isObject(value)) handOut(value)
  }

  /** Stops the action, which then runs again on a plain copy of the state. */
  protected requirePlainObjects(): never {
    const { action } = this.tracker
    if (action !== null) action.needsPlainObjects = true
    throw new TypeError('The state’s objects cannot be frozen or redefined.')
  }
}

/** Returns a value of the state that `apply` is about to get. */
export function handOut<Value>(value: Value): Value {
  if (ArrayBuffer.isView(value)) cellOf(value.buffer)?.backUpBytes()
  return value
}

export function handOutDescriptor(target: object, key: string | symbol): PropertyDescriptor | undefined {
  const descriptor = Reflect.getOwnPropertyDescriptor(target, key)
  if (descriptor !== undefined) descriptor.value = handOut<unknown>(descriptor.value)
  return descriptor
}
