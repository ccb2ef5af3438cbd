/** Copies an application's state, which must be plain data so that every reader can hold the same. */

export interface Copy<T> {
  value: T
  /** The number of values in it, as a measure of what a copy costs. */
  size: number
}

const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function'

/** Works for objects from another realm too, such as a test runner's. */
const isPlain = (value: object): boolean => {
  const prototype = Object.getPrototypeOf(value) as object | null
  return prototype === null || Object.getPrototypeOf(prototype) === null
}

/**
 * An object that occurs twice is copied twice.
 * @param freezes whether the copy's objects and arrays are frozen
 * @throws TypeError if the state holds anything but plain data, or RangeError if it holds itself
 */
export function copyState<T>(state: T, freezes = false): Copy<T> {
  let size = 1
  const copy = (value: unknown): unknown => (isObject(value) ? copyObject(value) : value)
  const copyObject = (value: object): object => {
    if (Array.isArray(value)) {
      const own: unknown[] = value.slice()
      size += own.length
      for (let i = 0; i < own.length; i++) if (isObject(own[i])) own[i] = copyObject(own[i] as object)
      return freezes ? Object.freeze(own) : own
    }
    if (isPlain(value)) {
      const own: Record<string, unknown> = { ...value }
      for (const key of Object.keys(own)) {
        size++
        if (isObject(own[key])) own[key] = copyObject(own[key])
      }
      return freezes ? Object.freeze(own) : own
    }
    const kind = Object.prototype.toString.call(value).slice(8, -1)
    size += (value as Partial<Set<unknown>>).size ?? (value as Partial<Uint8Array>).length ?? 0
    if (kind === 'Map') return new Map([...(value as Map<unknown, unknown>)].map(([k, v]) => [copy(k), copy(v)]))
    if (kind === 'Set') return new Set([...(value as Set<unknown>)].map(copy))
    if (ArrayBuffer.isView(value) && kind !== 'DataView') return structuredClone(value)
    throw new TypeError(
      `The state can hold only plain objects, arrays, typed arrays, maps and sets, but it holds a ${(value.constructor as { name?: string } | undefined)?.name ?? kind}.`
    )
  }
  return { value: copy(state) as T, size }
}
