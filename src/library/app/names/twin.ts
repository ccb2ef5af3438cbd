/** Tries an action on the real state, which it sees either as it is or with harmless words in place of the names. */
import { cellOf } from '../state/cell'
import { withLens } from '../state/lens'
import type { Lens } from '../state/lens'
import { entriesOf, isObject, kindOf } from '../state/plainData'
import type { Change, TrackedState } from '../state/trackedState'
import { fromHarmless, toHarmless } from './inheritedNames'

export const AS_TWIN: Lens = { show: toHarmless, original: fromHarmless }
export const AS_IT_IS: Lens = { show: text => text }

export interface TrialResult {
  /** What the run has returned, then all that it has stored, with harmless words. It is empty after a refusal. */
  readonly items: readonly unknown[]
  /** The keys that it has given an object, except those that it may have copied from another. */
  readonly newKeys: ReadonlySet<unknown>
  readonly hasCrashed?: boolean
}

export const isSameResult = (a: TrialResult, b: TrialResult): boolean =>
  a.items.length === b.items.length && a.items.every((item, at) => Object.is(item, b.items[at]))

/** Makes the twin's copy of an action or a name. */
export function withHarmlessWords<Value>(value: Value): Value {
  if (!isObject(value)) return typeof value === 'string' ? (toHarmless(value) as Value) : value
  if (Array.isArray(value)) return value.map(withHarmlessWords) as Value
  return Object.fromEntries(Object.entries(value).map(withHarmlessWords)) as Value
}

/** It stops at the state's own objects, so it costs only what is new. */
function describe(writes: readonly unknown[][], returned: unknown, listed: ReadonlySet<unknown>): TrialResult {
  const items = [returned, ...writes.flat()]
  const stores = writes.filter(([holder, , value]) => kindOf(holder as object) === 'object' && value !== undefined)
  const newKeys = new Set(stores.map(([, key]) => key))
  const visited = new Set<object>()
  // The loop also visits the items that it adds.
  for (const [at, item] of items.entries()) {
    if (typeof item === 'string') items[at] = toHarmless(item)
    if (!isObject(item) || cellOf(item) !== undefined) continue
    items[at] = kindOf(item)
    for (const [key, value] of visited.has(item) ? [] : entriesOf(item)) {
      if (items[at] === 'object' && !listed.has(key)) newKeys.add(key)
      items.push(key, value)
    }
    visited.add(item)
  }
  return { items, newKeys }
}

export function tryThrough<State>(lens: Lens, tracked: TrackedState<State>, run: Change<State>): TrialResult {
  let result: TrialResult | undefined
  const writes: unknown[][] = []
  const listed = new Set<unknown>()
  const onKeys = (keys: unknown[]): void => keys.forEach(key => listed.add(key))
  const error = withLens({ ...lens, onKeys, onWrite: (...write) => writes.push(write) }, () =>
    tracked.probe((state, record) => {
      result = describe(writes, run(state, record), listed)
      return state
    })
  )
  return result ?? { items: [], newKeys: new Set(), hasCrashed: error instanceof TypeError }
}
