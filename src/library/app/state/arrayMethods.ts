/**
 * Replacements for the built-in methods of a state's array. The originals work on a proxy too, but they
 * call a trap for each element, which makes them many times slower.
 */
import { cellOf } from './cell.ts'
import type { Cell } from './cell.ts'
import { standInFor } from './inheritance.ts'
import type { Method } from './inheritance.ts'

/** What the methods need from an array's cell. */
interface TrackedArray extends Cell {
  readonly handle: unknown[]
  readAll(): unknown[]
  splice(start: number, count: number, inserted: readonly unknown[]): unknown[]
}

const isTrackedArray = (cell: Cell | undefined): cell is TrackedArray => Array.isArray(cell?.handle)

/** What an array has in place of each function that it inherits. */
const STAND_INS = new WeakMap<Method, Method>()

/** Returns the replacement for an inherited function, or a stand-in that calls it. */
export function methodOfArray(original: Method): Method {
  if (!STAND_INS.has(original)) STAND_INS.set(original, standInFor(original))
  return STAND_INS.get(original)!
}

function speedUp(name: string, run: (cell: TrackedArray, args: unknown[], original: Method) => unknown): void {
  const original = Reflect.get(Array.prototype, name) as Method | undefined
  if (original === undefined) return
  const replacement: Method = function (...args) {
    const cell = cellOf(this)
    return isTrackedArray(cell) ? run(cell, args, original) : original.apply(this, args)
  }
  STAND_INS.set(original, standInFor(replacement))
}

const READERS = ['concat', 'entries', 'flat', 'includes', 'indexOf', 'join', 'lastIndexOf', 'slice', 'values']
const COPIERS = ['toReversed', 'toSorted', 'toSpliced', 'with']
const VISITORS = ['every', 'filter', 'find', 'findIndex', 'findLast', 'findLastIndex', 'forEach', 'map', 'some']

for (const name of [...READERS, ...COPIERS])
  speedUp(name, (cell, args, original) => original.apply(cell.readAll(), args))

for (const name of VISITORS)
  speedUp(name, (cell, [callback, self], original) => {
    if (typeof callback !== 'function') return original.call(cell.handle, callback)
    // The callback may write to its third argument, so that must be the handle.
    const visit = (value: unknown, index: number): unknown => (callback as Method).call(self, value, index, cell.handle)
    return original.call(cell.readAll(), visit)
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
