/**
 * Replacements for the built-in methods of a state's array. The originals work on a proxy too, but they
 * call a trap for each element, which makes them many times slower.
 */
import { cellOf } from './cell'
import type { Cell } from './cell'
import { callReader } from './lens'

type Method = (this: unknown, ...args: unknown[]) => unknown

/** What the methods need from an array's cell. */
interface TrackedArray extends Cell {
  readonly handle: unknown[]
  readAll(): unknown[]
  splice(start: number, count: number, inserted: readonly unknown[]): unknown[]
}

const isTrackedArray = (cell: Cell | undefined): cell is TrackedArray => Array.isArray(cell?.handle)

/** By the built-in method that each replaces. */
const FAST_METHODS = new Map<unknown, Method>()

/** Returns the replacement for a built-in method, or the method itself. */
export const fastMethod = (original: unknown): unknown => FAST_METHODS.get(original) ?? original

function speedUp(name: string, run: (cell: TrackedArray, args: unknown[], original: Method) => unknown): void {
  const original = Reflect.get(Array.prototype, name) as Method | undefined
  if (original === undefined) return
  const replacement: Method = function (...args) {
    const cell = cellOf(this)
    return isTrackedArray(cell) ? run(cell, args, original) : original.apply(this, args)
  }
  FAST_METHODS.set(original, Object.freeze(replacement))
}

const READERS = ['concat', 'entries', 'flat', 'includes', 'indexOf', 'join', 'lastIndexOf', 'slice', 'values']
const COPIERS = ['toReversed', 'toSorted', 'toSpliced', 'with']
const VISITORS = ['every', 'filter', 'find', 'findIndex', 'findLast', 'findLastIndex', 'forEach', 'map', 'some']

for (const name of [...READERS, ...COPIERS])
  speedUp(name, (cell, args, original) => callReader(original, cell.readAll(), args))

for (const name of VISITORS)
  speedUp(name, (cell, [callback, self], original) => {
    if (typeof callback !== 'function') return original.call(cell.handle, callback)
    // The callback may write to its third argument, so that must be the handle.
    const visit = (value: unknown, index: number): unknown => (callback as Method).call(self, value, index, cell.handle)
    return callReader(original, cell.readAll(), [visit])
  })

speedUp('shift', cell => cell.splice(0, 1, [])[0])

speedUp('unshift', (cell, inserted) => {
  cell.splice(0, 0, inserted)
  return cell.handle.length
})

function splice(cell: TrackedArray, args: unknown[], original: Method): unknown {
  const [start, count, ...inserted] = args
  const isUsual = Number.isInteger(start) && Number.isInteger(count)
  if (!isUsual) return original.apply(cell.handle, args)
  const { length } = cell.handle
  const offset = start as number
  const from = offset < 0 ? Math.max(0, length + offset) : Math.min(offset, length)
  return cell.splice(from, count as number, inserted)
}

speedUp('splice', (cell, args, original) => {
  const removed = splice(cell, args, original)
  if (cell.tracker.action !== null) cell.tracker.action.spliced = removed
  return removed
})
