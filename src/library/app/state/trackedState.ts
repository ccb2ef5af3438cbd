/** An application's state, which a function changes in place. Undoing a change costs what was changed. */
import { ArrayCell } from './arrayCell'
import { BufferCell, TypedArrayCell } from './bytesCells'
import { cellOf, exposedField, isObject } from './cell'
import type { ActionRecord, Cell, Tracker } from './cell'
import { CollectionCell } from './collectionCell'
import { GraphCopy } from './graphCopy'
import { ObjectCell } from './objectCell'
import { kindOf, partsOf, UnsupportedValueError } from './plainData'
import type { Kind } from './plainData'
import { snapshotOf } from './snapshot'
import { UndoLog } from './undoLog'

/** Returns the next state. It may also change `state`, and `action` tells it what it has done so far. */
export type Change<State> = (state: State, action: Readonly<ActionRecord>) => State

const newRecord = (): ActionRecord => ({
  writes: new Map(),
  loans: new Map(),
  longestRead: null,
  hasDetached: false,
  needsPlainObjects: false,
  droppedKey: null
})

function newCell(tracker: Tracker, copy: object, kind: Kind | 'buffer'): Cell {
  switch (kind) {
    case 'object':
      return new ObjectCell(tracker, copy)
    case 'array':
      return new ArrayCell(tracker, copy as unknown[])
    case 'map':
    case 'set':
      return new CollectionCell(tracker, copy as Map<unknown, unknown> | Set<unknown>)
    case 'typed array':
      return new TypedArrayCell(tracker, copy as ArrayBufferView)
    case 'buffer':
      return new BufferCell(tracker, copy as ArrayBuffer)
  }
}

/** Returns a copy that has plain objects in place of handles. It keeps any value that a state cannot hold. */
export function withoutHandles<Value>(value: Value): Value {
  const isForeign = (part: object): boolean => cellOf(part) === undefined && kindOf(part) === null
  return new GraphCopy({ reuse: part => (isForeign(part) ? part : undefined) }).copy(value)
}

function reachableFrom(root: unknown): Set<unknown> {
  const found = new Set<object>()
  const add = (value: unknown): unknown => isObject(value) && found.add(cellOf(value)?.handle ?? value)
  add(root)
  // The loop also visits the values that it adds.
  for (const value of found) for (const part of partsOf(cellOf(value)?.contents() ?? value)) add(part)
  return found
}

/** Returns values of the state that adoption has nothing to do for. */
function settledValues({ longestRead, writes }: ActionRecord): readonly unknown[] {
  if (longestRead === null) return []
  const { cell, elements } = longestRead
  return writes.has(cell) || cell.holdsTypedArrays ? [] : elements
}

export class TrackedState<State> {
  readonly #tracker: Tracker = { log: new UndoLog(), action: null }
  #root: State
  /** Null if an action has been accepted since it was made. */
  #snapshot: { state: State } | null = null

  /** @throws UnsupportedValueError */
  constructor(initial: State) {
    this.#root = this.#newAdoption().copy(initial)
  }

  /** The state as the next change will see it. Others may read it, but only until then. */
  get working(): State {
    return this.#root
  }

  /** A frozen copy of the state. */
  get snapshot(): State {
    this.#snapshot ??= { state: snapshotOf(this.#root) }
    return this.#snapshot.state
  }

  /** @throws what `change` throws, or UnsupportedValueError. The state is then as it was. */
  change(change: Change<State>): void {
    const action = newRecord()
    try {
      this.#attempt(action, state => change(state, action))
    } catch (error) {
      const wasCloned = (error as Partial<Error> | null)?.name === 'DataCloneError'
      if (!action.needsPlainObjects && !wasCloned) throw error
      const rerun = newRecord()
      this.#attempt(rerun, state => change(withoutHandles(state), rerun))
    }
  }

  /** Runs `work`, and then undoes all of its changes. */
  tryOut<Outcome>(work: () => Outcome): Outcome {
    // An object that the trial does not change must be the same in its snapshot as in the real one.
    const before = { root: this.#root, snapshot: { state: this.snapshot } }
    this.#tracker.log.begin()
    try {
      return work()
    } finally {
      this.#tracker.log.rollBack()
      this.#root = before.root
      this.#snapshot = before.snapshot
    }
  }

  #attempt(action: ActionRecord, change: (state: State) => State): void {
    const tracker = this.#tracker
    tracker.log.begin()
    tracker.action = action
    try {
      const next = change(exposedField(this.#root))
      for (const [cell, loan] of action.loans) cell.takeBack(loan)
      tracker.action = null
      if (action.needsPlainObjects) throw new Error('The change has caught the error that was meant to stop it.')
      this.#root = this.#adopt(next, action)
      this.#snapshot = null
      tracker.log.commit()
    } catch (error) {
      tracker.action = null
      tracker.log.rollBack()
      throw error
    } finally {
      // A refused action spends them too, or refusals could cost a copy of the array for ever.
      for (const cell of action.loans.keys()) cell.spendLoans(1)
    }
  }

  /** Gives a cell to each new object, and returns the handle of `next`. */
  #adopt(next: State, action: ActionRecord): State {
    const { writes, hasDetached } = action
    try {
      return this.#adoptWrites(next, [...writes], settledValues(action))
    } catch (error) {
      const mayBeGarbage = writes.size > 0 && (hasDetached || next !== this.#root)
      if (!(error instanceof UnsupportedValueError) || !mayBeGarbage) throw error
      // The value may be in an object that the action has taken out of the state.
      const reachable = reachableFrom(next)
      const stored = [...writes].filter(([cell]) => reachable.has(cell.handle))
      return this.#adoptWrites(next, stored, [])
    }
  }

  #adoptWrites(next: State, writes: readonly [Cell, ReadonlySet<unknown>][], reusable: readonly unknown[]): State {
    const adoption = this.#newAdoption(reusable)
    // Every value is checked before the first is replaced, so that a failure leaves nothing half done.
    const root = adoption.copy(next)
    for (const [cell, keys] of writes) for (const value of cell.valuesAt(keys)) adoption.copy(value)
    for (const [cell, keys] of writes) cell.settle(keys, value => adoption.copy(value))
    return root
  }

  /** New objects are copied, because they may also belong to someone else, as a constant of the rules does. */
  #newAdoption(reusable: readonly unknown[] = []): GraphCopy {
    const tracker = this.#tracker
    return new GraphCopy({
      reusable,
      reuse(value) {
        const cell = cellOf(value)
        return cell?.tracker === tracker ? cell.handle : undefined
      },
      wrap: (copy, kind) => newCell(tracker, copy, kind).handle,
      onArray: (holder, array) => cellOf(holder)?.noteStored(array)
    })
  }
}
