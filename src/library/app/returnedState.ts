/** Tells the next state from a value that `apply` has returned by accident, which would replace all data. */
import { cellOf } from './state/cell.ts'
import type { ActionRecord } from './state/cell.ts'
import { isObject, kindOf } from './state/plainData.ts'

const REMEDY =
  'Return the whole next state or nothing, and throw an error to refuse an action. An arrow function without braces returns its expression, so add them.'

export interface ApplyCall {
  /** The keys of the initial state, or null if that is no object. */
  readonly initialKeys: readonly string[] | null
  readonly state: unknown
  readonly returned: unknown
  readonly record: Readonly<ActionRecord>
}

/** Whether the call's last write may have had this value, as `state.last = move` and `list.splice(at, 1)` do. */
function isResultOfWrite(value: object, { writes, spliced }: Readonly<ActionRecord>): boolean {
  if (value === spliced) return true
  return [...writes].some(([cell, keys]) => cell.valuesAt(keys).includes(value))
}

/** @returns null if the value can be a later version of the state */
function describeAccident({ initialKeys, state, returned, record }: ApplyCall): string | null {
  const hasWritten = record.writes.size > 0
  if (!isObject(state) || returned === state || (initialKeys === null && !hasWritten)) return null
  if (!isObject(returned)) return typeof returned === 'string' ? 'a string' : String(returned)
  const kind = kindOf(state)
  if (kind !== kindOf(returned)) return 'an object of another kind'
  // An earlier state that the rules have kept, as for an undo, can be recognised only by its keys.
  const isPart = isResultOfWrite(returned, record) || (kind !== 'object' && cellOf(returned) !== undefined)
  if (hasWritten && isPart) return 'the part that it has changed'
  if (kind !== 'object') return null

  const keys = Object.keys(state)
  const isKept = (key: string): boolean => Object.hasOwn(returned, key)
  if (hasWritten) {
    const lost = keys.find(key => !isKept(key))
    return lost === undefined ? null : `an object without "${lost}"`
  }
  if (keys.length === 0 || keys.some(isKept)) return null
  const isReset = Object.keys(returned).length === initialKeys?.length && initialKeys.every(isKept)
  return isReset ? null : 'an object with none of the state’s keys'
}

/** @throws TypeError if the value is not meant as the next state */
export function checkReturned(call: ApplyCall): void {
  if (typeof (call.returned as Partial<Promise<unknown>> | null)?.then === 'function') {
    void Promise.resolve(call.returned).catch(() => undefined)
    throw new TypeError('apply() must not be async. Compute the next state from its arguments alone.')
  }
  const accident = describeAccident(call)
  if (accident !== null) throw new TypeError(`apply() returned ${accident} instead of a state. ${REMEDY}`)
}
