/** Changes what objects inherit under a name, for as long as one call of `apply` lasts. */
import { REACHES_BUILT_IN } from './builtIns'

export type Restore = () => void

/** Does nothing if the prototype is frozen. */
function redefine(name: string, descriptor: PropertyDescriptor | undefined): Restore {
  const original = Reflect.getOwnPropertyDescriptor(Object.prototype, name)
  const install = (next: PropertyDescriptor | undefined): void => {
    if (next === undefined) Reflect.deleteProperty(Object.prototype, name)
    else Reflect.defineProperty(Object.prototype, name, next)
  }
  install(descriptor)
  return () => install(original)
}

/** Nothing inherits the name, and `in` does not find it. */
export const removeName = (name: string): Restore => redefine(name, undefined)

/**
 * Ordinary objects inherit what `onRead` returns under the name. The prototype itself and functions keep the original,
 * as `Object.prototype.toString.call(x)` and `Object.hasOwnProperty.call(x, key)` need.
 */
export function interceptName(name: string, onRead: (name: string, isOrdinaryObject: boolean) => unknown): Restore {
  const original: unknown = Reflect.get(Object.prototype, name)
  return redefine(name, {
    configurable: true,
    get(this: unknown): unknown {
      const isOrdinaryObject = this !== Object.prototype && typeof this !== 'function'
      const value = onRead(name, isOrdinaryObject)
      return isOrdinaryObject ? value : original
    },
    // The receiver may be a proxy that allows only assignment, such as Immer's draft.
    set(this: Record<string, unknown>, assigned: unknown): void {
      if (this === Object.prototype) throw new Error(REACHES_BUILT_IN)
      const restore = removeName(name)
      try {
        this[name] = assigned
      } finally {
        restore()
      }
    }
  })
}
