/** Lets a caller watch or replace each string that `apply` gets from the state, at the cost of what `apply` reads. */
import { isObject } from './plainData'
import { forEachElement } from './sparseArrays'

type Method = (this: unknown, ...args: unknown[]) => unknown

export interface Lens {
  /** Returns what `apply` gets in place of a key or a value. It may throw instead. */
  show(text: string): string
  /** The inverse, for a string that `apply` looks up. */
  original?(text: string): string
  /** Is told of the keys that `apply` gets when it lists an object's. */
  onKeys?(keys: unknown[]): void
  onWrite?(holder: object, key: unknown, value: unknown): void
}

/** One variable is enough, because `apply` is synchronous. */
let current: Lens | null = null

export const currentLens = (): Lens | null => current

export function withLens<Outcome>(lens: Lens | null, work: () => Outcome): Outcome {
  const outer = current
  current = lens
  try {
    return work()
  } finally {
    current = outer
  }
}

export const shown = <Value>(value: Value): Value =>
  current !== null && typeof value === 'string' ? (current.show(value) as Value) : value

export const originalOf = <Value>(value: Value): Value =>
  current?.original !== undefined && typeof value === 'string' ? (current.original(value) as Value) : value

export function showElements(elements: unknown[]): unknown[] {
  if (current !== null) forEachElement(elements, (element, at) => (elements[at] = shown(element)))
  return elements
}

function* showItems(items: Iterable<unknown>, arePairs: boolean): Iterable<unknown> {
  for (const item of items) yield arePairs ? showElements(item as unknown[]) : shown(item)
}

/**
 * Calls a built-in method that reads an array, a map or a set past its cell. Only what comes out passes
 * the lens, so that `list.slice(-10)` or `map.keys().next()` does not cost the whole collection.
 */
export function callReader(method: Method, collection: object, args: unknown[]): unknown {
  if (current === null) return method.apply(collection, args)
  const showingArguments = (callback: Method): Method =>
    function (...values) {
      return callback.apply(this, values.map(shown))
    }
  const result = method.apply(
    collection,
    args.map(arg => (typeof arg === 'function' ? showingArguments(arg as Method) : originalOf(arg)))
  )
  if (!isObject(result) || method.name.startsWith('find')) return shown(result)
  if (Array.isArray(result)) return showElements(result)
  if (result instanceof Set) return new Set(showItems(result, false))
  return showItems(result as Iterable<unknown>, method.name === 'entries')
}
