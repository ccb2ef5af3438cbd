/** Says which values an application's state may hold, so that every reader can hold the same. */
import { forEachElement, indexOf } from './sparseArrays.ts'

/** The greatest length of an array. Without it, one stranger's index could make every copy of the state take minutes. */
const MAX_ARRAY_LENGTH = 16_777_216

export type Kind = 'object' | 'array' | 'map' | 'set' | 'typed array'

/** Refuses the action that has stored such a value. */
export class UnsupportedValueError extends TypeError {}

export const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function'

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

export function refuseProperty(kind: Kind, key: string | symbol): never {
  throw new UnsupportedValueError(
    `The state cannot keep the property "${String(key)}" on this ${kind}, which holds only its elements. Use an object, or a map’s set().`
  )
}

/** @throws UnsupportedValueError if an array, a map or a set has a property that its copy would lack */
export function checkProperties(value: object): void {
  const kind = kindOf(value)
  if (kind !== 'array' && kind !== 'map' && kind !== 'set') return
  const key = namedPropertyOf(value)
  if (key !== undefined) refuseProperty(kind, key)
}

/** Returns the first property that is no index. */
export function namedPropertyOf(value: object): string | undefined {
  // Listing the keys of a long array is many times slower than counting its values.
  const isDense = Array.isArray(value) && !value.includes(undefined)
  if (isDense && Object.values(value).length === value.length) return undefined
  return Object.keys(value).find(key => !Array.isArray(value) || indexOf(key) === null)
}

export function checkArrayLength(length: number): void {
  if (length <= MAX_ARRAY_LENGTH) return
  throw new UnsupportedValueError(
    `An array in the state can have at most ${MAX_ARRAY_LENGTH} elements, but one has ${length}. Check the index, or use a Map.`
  )
}

/** Returns the keys that a spread copies. `Reflect.ownKeys` would be much slower. */
export function keysOf(fields: object): (string | symbol)[] {
  const symbols = Object.getOwnPropertySymbols(fields)
  return symbols.length === 0 ? Object.keys(fields) : [...Object.keys(fields), ...symbols]
}

/** Returns the objects that a value holds directly, in order. They include a map's keys and a typed array's buffer. */
export function objectsIn(value: object): object[] {
  const objects: object[] = []
  const add = (part: unknown): unknown => isObject(part) && objects.push(part)
  const kind = kindOf(value)
  if (kind === 'array') forEachElement(value as unknown[], add)
  else if (kind === 'object') for (const key of keysOf(value)) add(Reflect.get(value, key))
  else if (kind === 'map') for (const entry of value as Map<unknown, unknown>) entry.forEach(add)
  else if (kind === 'set') for (const member of value as Set<unknown>) add(member)
  else if (kind === 'typed array') add((value as ArrayBufferView).buffer)
  return objects
}
