/** Changes a few globals while `apply` runs. It is synchronous, so no other code sees them. */
import { printIfNew } from './printOnce'
import { withoutHandles } from './state/trackedState'

type Restore = () => void

/** Does nothing if the property is missing or frozen. */
function replace(owner: object | undefined, name: string, wrap: (original: never) => unknown): Restore | null {
  const original: unknown = owner === undefined ? undefined : Reflect.get(owner, name)
  if (owner === undefined || original === undefined) return null
  const wasOwn = Object.hasOwn(owner, name)
  Reflect.set(owner, name, wrap(original as never))
  return wasOwn ? () => Reflect.set(owner, name, original) : () => Reflect.deleteProperty(owner, name)
}

export const CONSOLE_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'table', 'dir', 'trace'] as const

function filterOutput(): (Restore | null)[] {
  const once =
    (original: (...values: unknown[]) => void) =>
    (...values: unknown[]): void =>
      printIfNew(() => original(...values))
  return [...CONSOLE_METHODS.map(name => replace(console, name, once)), replace(globalThis, 'alert', once)]
}

interface ApplyGlobals {
  /** Is told of each call whose result differs between readers, such as `Math.random()`. */
  onUnsteadyCall: (call: string) => void
  /** Whether the action may run again. Otherwise the console stays as it is, and names the line of each call. */
  mayRepeat: boolean
}

export function withApplyGlobals<Outcome>({ onUnsteadyCall, mayRepeat }: ApplyGlobals, work: () => Outcome): Outcome {
  const watch = (call: string) => (original: (...args: unknown[]) => unknown) =>
    function (this: unknown, ...args: unknown[]): unknown {
      onUnsteadyCall(call)
      return original.apply(this, args)
    }
  const watchDate = (original: DateConstructor): DateConstructor =>
    new Proxy(original, {
      construct(target, args, newTarget) {
        if (args.length === 0) onUnsteadyCall('new Date()')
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
    ...(mayRepeat ? filterOutput() : [])
  ]
  try {
    return work()
  } finally {
    for (const restore of restores) restore?.()
  }
}
