/** Changes a few globals while `apply` runs. It is synchronous, so no other code sees them. */
import { withoutHandles } from './state/trackedState'

/** What every object inherits, such as `__proto__`, `constructor` and `toString`. */
const INHERITED_NAMES: ReadonlySet<string> = new Set(Object.getOwnPropertyNames(Object.prototype))

type Restore = () => void

/** Does nothing if the property is missing or frozen. */
function replace(owner: object | undefined, name: string, wrap: (original: never) => unknown): Restore | null {
  const original: unknown = owner === undefined ? undefined : Reflect.get(owner, name)
  if (owner === undefined || original === undefined) return null
  const wasOwn = Object.hasOwn(owner, name)
  Reflect.set(owner, name, wrap(original as never))
  return wasOwn ? () => Reflect.set(owner, name, original) : () => Reflect.deleteProperty(owner, name)
}

function hideInherited(name: string): Restore | null {
  const descriptor = Object.getOwnPropertyDescriptor(Object.prototype, name)
  if (descriptor === undefined || !Reflect.deleteProperty(Object.prototype, name)) return null
  return () => void Reflect.defineProperty(Object.prototype, name, descriptor)
}

/** Returns the inherited names that these JSON values have as a key or as a string, also in another case or with spaces. */
export function inheritedNamesIn(...values: unknown[]): Set<string> {
  const names = new Set<string>()
  // The loop also visits the values that it adds.
  for (const value of values) {
    if (typeof value === 'string') {
      for (const name of [value.trim(), value.trim().toLowerCase()]) if (INHERITED_NAMES.has(name)) names.add(name)
    } else if (Array.isArray(value)) values.push(...(value as unknown[]))
    else if (typeof value === 'object' && value !== null) values.push(...Object.entries(value))
  }
  return names
}

export interface ApplyGlobals {
  /**
   * The inherited names that a stranger has sent. No object inherits them meanwhile, so that
   * `polls[action.poll][action.option] = 1` cannot write to a prototype, even through a new object.
   */
  hiddenNames: Iterable<string>
  /** Is told of each call whose result differs between readers, such as `Math.random()`. */
  onUnsteadyCall(call: string): void
}

export function withApplyGlobals<Outcome>(globals: ApplyGlobals, work: () => Outcome): Outcome {
  const watch = (call: string) => (original: (...args: unknown[]) => unknown) =>
    function (this: unknown, ...args: unknown[]): unknown {
      globals.onUnsteadyCall(call)
      return original.apply(this, args)
    }
  const watchDate = (original: DateConstructor): DateConstructor =>
    new Proxy(original, {
      construct(target, args, newTarget) {
        if (args.length === 0) globals.onUnsteadyCall('new Date()')
        return Reflect.construct(target, args, newTarget) as Date
      }
    })
  // The built-in function cannot clone a proxy.
  const cloneHandles =
    (original: typeof structuredClone) => (value: unknown, options?: Parameters<typeof structuredClone>[1]) =>
      original(withoutHandles(value), options)
  const restores = [
    replace(Math, 'random', watch('Math.random()')),
    replace(Date, 'now', watch('Date.now()')),
    replace(globalThis, 'Date', watchDate),
    replace(globalThis.crypto, 'randomUUID', watch('crypto.randomUUID()')),
    replace(globalThis, 'structuredClone', cloneHandles),
    ...Array.from(globals.hiddenNames, hideInherited)
  ]
  try {
    return work()
  } finally {
    for (const restore of restores) restore?.()
  }
}
