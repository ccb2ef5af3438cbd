/**
 * Rebuilds the library's results from the classes of the test sandbox in which this file runs.
 * Without that, `instanceof Error` and strict comparisons with object literals would fail there.
 */
import { types } from 'node:util'

type Callable = (...values: unknown[]) => unknown

/** Copies data, and wraps functions and promises so that what they produce is copied too. */
export function copyIntoSandbox(value: unknown, owner?: object): unknown {
  if (typeof value === 'function') return wrap(value as Callable, owner)
  if (typeof value !== 'object' || value === null || value instanceof Object || ArrayBuffer.isView(value)) return value
  if (types.isPromise(value)) return Promise.resolve(value).then(copyIntoSandbox, throwCopy)
  if (Array.isArray(value)) return Array.from(value, item => copyIntoSandbox(item))
  return Error.isError(value) ? copyError(value) : copyObject(value)
}

function copyError(error: Error): Error {
  const Class = [RangeError, TypeError].find(({ name }) => name === error.name) ?? Error
  const copy = new Class(error.message, 'cause' in error ? { cause: error.cause } : {})
  return Object.assign(copy, error, { stack: error.stack })
}

function throwCopy(error: unknown): never {
  throw copyIntoSandbox(error)
}

function wrap(method: Callable, owner: object | undefined): Callable {
  const receivingCopies = (argument: unknown): unknown =>
    typeof argument === 'function'
      ? (...values: unknown[]) => (argument as Callable)(...values.map(each => copyIntoSandbox(each)))
      : argument
  return (...values) => {
    try {
      return copyIntoSandbox(method.apply(owner, values.map(receivingCopies)))
    } catch (error) {
      return throwCopy(error)
    }
  }
}

/** The copy has the methods of the object's class as its own, and its getters stay live. */
function copyObject(source: object): object {
  // The objects of an application's state inherit nothing.
  const copy = Object.getPrototypeOf(source) === null ? (Object.create(null) as object) : {}
  for (const holder of withPrototypes(source))
    for (const key of Reflect.ownKeys(holder)) {
      if (Object.hasOwn(copy, key) || (key === 'constructor' && holder !== source)) continue
      const found = Object.getOwnPropertyDescriptor(holder, key)!
      const read = (): unknown => copyIntoSandbox(Reflect.get(source, key), source)
      const access = 'value' in found ? { value: read(), writable: true } : { get: read }
      Object.defineProperty(copy, key, { ...access, enumerable: found.enumerable, configurable: true })
    }
  return copy
}

/** Returns the object and its prototypes, except `Object.prototype`. */
function withPrototypes(object: object): object[] {
  const prototype = Object.getPrototypeOf(object) as object | null
  return prototype === null || Object.getPrototypeOf(prototype) === null
    ? [object]
    : [object, ...withPrototypes(prototype)]
}
