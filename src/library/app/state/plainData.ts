/** Says which values an application's state may hold, so that every reader can hold the same. */

/** The greatest length of an array. Without it, one stranger's index could make every copy of the state take minutes. */
const MAX_ARRAY_LENGTH = 16_777_216

export type Kind = 'object' | 'array' | 'map' | 'set' | 'typed array'

/** Refuses the action that has stored such a value. */
export class UnsupportedValueError extends TypeError {}

/** Works for objects from another realm too, such as a test runner's. */
export const tagOf = (value: object): string => Object.prototype.toString.call(value).slice(8, -1)

/** @returns null if the state cannot hold the value */
export function kindOf(value: object): Kind | null {
  if (Array.isArray(value)) return 'array'
  const prototype = Object.getPrototypeOf(value) as object | null
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return 'object'
  const tag = tagOf(value)
  if (tag === 'Map') return 'map'
  if (tag === 'Set') return 'set'
  return ArrayBuffer.isView(value) && tag !== 'DataView' ? 'typed array' : null
}

export function refuseValue(value: object): never {
  const name = (value.constructor as { name?: string } | undefined)?.name ?? tagOf(value)
  throw new UnsupportedValueError(
    `The state can hold only plain objects, arrays, typed arrays, maps and sets, but it holds a ${name}.`
  )
}

export function checkArrayLength(length: number): void {
  if (length <= MAX_ARRAY_LENGTH) return
  throw new UnsupportedValueError(
    `An array in the state can have at most ${MAX_ARRAY_LENGTH} elements, but one has ${length}. Check the index, or use a Map.`
  )
}

/** Returns what an object holds directly: its values, a map's keys, or a typed array's buffer. */
export function partsOf(value: object): Iterable<unknown> {
  switch (kindOf(value)) {
    case 'array':
    case 'set':
      return value as Iterable<unknown>
    case 'object':
      return Object.values(value) as unknown[]
    case 'map':
      return [...(value as Map<unknown, unknown>)].flat()
    case 'typed array':
      return [(value as ArrayBufferView).buffer]
    case null:
      return []
  }
}
