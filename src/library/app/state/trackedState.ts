/**
 * An application's state, which a function changes in place. Undoing a change costs what was changed,
 * and so does the frozen snapshot that readers get.
 *
 * Each object of the state has a *cell*. The function sees the cell's *handle*: a proxy for an object
 * or an array, and the object itself for a map, a set or a typed array.
 *
 * Invariants:
 * 1. Between actions, the state holds only primitive values and handles of its own cells. An object that
 *    is stored in two places has one cell.
 * 2. An object that an action creates stays the same object until the action ends, so that `===` and further
 *    writes to it work. The state then adopts a copy, so it shares nothing with the rules. See `NewObjects`.
 * 3. Before a cell changes, it logs how to undo that, so an action may throw at any point. No trap sees
 *    a write to a typed array, so its bytes are backed up before the action gets it.
 * 4. What the log cannot undo does not happen. An action that freezes or redefines a proxy runs again on
 *    a plain copy of the state. The other handles are not extensible, so they take no further property.
 * 5. A cell equals its snapshot at every depth, except at its `outdated` positions. A change outdates its
 *    own position and those of the cell's holders, so the next snapshot examines nothing else.
 * 6. Snapshots and the links between cells describe the last published state. The log does not cover
 *    them, so a trial publishes nothing.
 */
import { ArrayCell } from './arrayCell.ts'
import { BufferCell, TypedArrayCell } from './bytesCells.ts'
import { cellOf, handOut } from './cell.ts'
import type { ActionRecord, Cell, Tracker } from './cell.ts'
import { CollectionCell, trackNewMethods } from './collectionCell.ts'
import { GraphCopy } from './graphCopy.ts'
import { NewObjects } from './newObjects.ts'
import { ObjectCell } from './objectCell.ts'
import { checkProperties, isObject, kindOf, objectsIn, UnsupportedValueError } from './plainData.ts'
import type { Kind } from './plainData.ts'
import { unchangedElements, unmatchedIndices } from './similarArrays.ts'
import { previewSnapshot, SnapshotPublisher } from './snapshot.ts'
import { UndoLog } from './undoLog.ts'

/** Returns the next state. It may also change `state`, and `action` tells it what it has done so far. */
type Change<State> = (state: State, action: Readonly<ActionRecord>) => State

const newRecord = (): ActionRecord => ({
  writes: new Map(),
  newObjects: new NewObjects(),
  longestRead: null,
  hasDetached: false,
  needsPlainObjects: false,
  spliced: null,
  hasFilledArray: false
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
  for (const value of found) for (const part of objectsIn(cellOf(value)?.contents() ?? value)) add(part)
  return found
}

export class TrackedState<State> {
  readonly #tracker: Tracker = { log: new UndoLog(), action: null, hasCollections: false }
  readonly #snapshots = new SnapshotPublisher()
  #root: State

  /** @throws UnsupportedValueError */
  constructor(initial: State) {
    this.#root = this.#newAdoption().copy(initial)
  }

  /** The state as the next change will see it. Others may read it, but only until then. */
  get working(): State {
    return this.#root
  }

  /** A frozen copy of the state. It must not be read during a dry run. */
  get snapshot(): State {
    return this.#snapshots.publish(this.#root)
  }

  /**
   * @returns what the change has done
   * @throws what `change` throws, or UnsupportedValueError. The state is then as it was.
   */
  change(change: Change<State>): Readonly<ActionRecord> {
    const action = newRecord()
    try {
      this.#attempt(action, state => change(state, action))
      return action
    } catch (error) {
      const wasCloned = (error as Partial<Error> | null)?.name === 'DataCloneError'
      if (!action.needsPlainObjects && !wasCloned) throw error
      const rerun = newRecord()
      this.#attempt(rerun, state => change(withoutHandles(state), rerun))
      return rerun
    }
  }

  /** Runs a change only to observe it, and undoes it. */
  probe(change: Change<State>): void {
    try {
      this.#dryRun(() => this.change(change))
    } catch {
      // The caller has its own way to observe the change.
    }
  }

  /** Runs `work`, undoes all of its changes, and returns a snapshot of what the state would have been. */
  tryOut(work: () => void): State {
    // An object that the trial does not change must be the same in its snapshot as in the real one.
    this.#snapshots.publish(this.#root)
    return this.#dryRun(() => {
      work()
      return previewSnapshot(this.#root)
    })
  }

  #dryRun<Outcome>(work: () => Outcome): Outcome {
    const root = this.#root
    this.#tracker.log.begin()
    try {
      return work()
    } finally {
      this.#tracker.log.rollBack()
      this.#root = root
    }
  }

  #attempt(action: ActionRecord, change: (state: State) => State): void {
    const tracker = this.#tracker
    if (tracker.hasCollections) trackNewMethods()
    tracker.log.begin()
    tracker.action = action
    try {
      const next = change(handOut(this.#root))
      tracker.action = null
      if (action.needsPlainObjects) throw new Error('The change has caught the error that was meant to stop it.')
      this.#root = this.#adopt(next, action)
      tracker.log.commit()
    } catch (error) {
      tracker.action = null
      tracker.log.rollBack()
      throw error
    } finally {
      action.newObjects.restorePrototypes()
    }
  }

  /** Gives a cell to each new object, and returns the handle of `next`. */
  #adopt(next: State, action: ActionRecord): State {
    const { writes, hasDetached } = action
    try {
      return this.#adoptWrites(next, [...writes], action)
    } catch (error) {
      const mayBeGarbage = writes.size > 0 && (hasDetached || next !== this.#root)
      if (!(error instanceof UnsupportedValueError) || !mayBeGarbage) throw error
      // The value may be in an object that the action has taken out of the state.
      const reachable = reachableFrom(next)
      const stored = [...writes].filter(([cell]) => reachable.has(cell.handle))
      return this.#adoptWrites(next, stored, action)
    }
  }

  #adoptWrites(next: State, writes: readonly [Cell, ReadonlySet<unknown>][], action: ActionRecord): State {
    const adoption = this.#newAdoption(action)
    // Every value is checked before the first is replaced, so that a failure leaves nothing half done.
    const root = adoption.copy(next)
    for (const [cell, keys] of writes) for (const value of cell.valuesAt(keys)) adoption.copy(value)
    for (const [cell, keys] of writes) cell.finishAction(keys, value => adoption.copy(value))
    return root
  }

  /** New objects are copied, because they may also belong to someone else, as a constant of the rules does. */
  #newAdoption(action = newRecord()): GraphCopy {
    const similar = unchangedElements(action)
    const tracker = this.#tracker
    return new GraphCopy({
      reuse(value, isBufferOfView) {
        const cell = cellOf(value)
        if (cell === undefined) checkProperties(value)
        const isBareBuffer = cell instanceof BufferCell && isBufferOfView !== true
        return cell?.tracker === tracker && !isBareBuffer ? cell.handle : undefined
      },
      draftArray(elements) {
        const [first, second] = elements
        if (first === second && isObject(first) && cellOf(first) === undefined) action.hasFilledArray = true
        const unfilled = unmatchedIndices(elements, similar)
        return unfilled === null ? undefined : { copy: elements.slice(), unfilled }
      },
      wrap: (copy, kind) => newCell(tracker, copy, kind).handle,
      onTypedArray: holder => cellOf(holder)?.noteTypedArray()
    })
  }
}
