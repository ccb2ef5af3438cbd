/** Changes a few globals while `apply` runs. It is synchronous, so no other code sees them. */
import { printIfNew } from './printOnce.ts'
import { withoutHandles } from './state/trackedState.ts'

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

/** Whether the rules' own code is running. A console may read the clock, and must not refuse an action by that. */
let isInRules = false

function withRulesRunning<Outcome>(areRunning: boolean, work: () => Outcome): Outcome {
  const before = isInRules
  isInRules = areRunning
  try {
    return work()
  } finally {
    isInRules = before
  }
}

const USE_TIME = 'Use time from the third argument of apply().'
const USE_RANDOM = 'Use random() from the third argument of apply(), or put the value into the action.'

function refuseCall(call: string, remedy: string): void {
  if (isInRules) throw new TypeError(`apply() called ${call}, which gives each reader another result. ${remedy}`)
}

const forbid = (call: string, remedy: string) => (original: (...args: unknown[]) => unknown) =>
  new Proxy(original, {
    apply(target, self, args) {
      refuseCall(call, remedy)
      return Reflect.apply(target, self, args)
    }
  })

const forbidDate = (original: () => unknown): unknown =>
  new Proxy(forbid('Date()', USE_TIME)(original), {
    construct(_, args, newTarget) {
      if (args.length === 0) refuseCall('new Date()', USE_TIME)
      return Reflect.construct(original, args, newTarget) as object
    }
  })

const forbidMembers = (name: string) => (original: object) =>
  new Proxy(original, {
    get(target, key) {
      refuseCall(name, USE_TIME)
      return Reflect.get(target, key) as unknown
    }
  })

const printOnce =
  (original: (...values: unknown[]) => void) =>
  (...values: unknown[]): void =>
    withRulesRunning(false, () => printIfNew(() => original(...values)))

/** The built-in function cannot clone a proxy, and its objects inherit, although the clone often becomes the next state. */
const cloneHandles =
  (original: typeof structuredClone) => (value: unknown, options?: Parameters<typeof structuredClone>[1]) =>
    withoutHandles(original(withoutHandles(value), options))

/** Within `work`, clocks and random numbers throw a TypeError, so every reader refuses the action. */
export function withApplyGlobals<Outcome>(work: () => Outcome): Outcome {
  // The package's build substitutes its own objects for a bare `Date` or `performance`.
  const globals = globalThis as unknown as Record<string, object | undefined>
  const restores = [
    replace(Math, 'random', forbid('Math.random()', USE_RANDOM)),
    replace(globals['crypto'], 'randomUUID', forbid('crypto.randomUUID()', USE_RANDOM)),
    replace(globals['crypto'], 'getRandomValues', forbid('crypto.getRandomValues()', USE_RANDOM)),
    replace(globals['Date'], 'now', forbid('Date.now()', USE_TIME)),
    replace(globals, 'Date', forbidDate),
    replace(globals['performance'], 'now', forbid('performance.now()', USE_TIME)),
    replace(globals['Temporal'], 'Now', forbidMembers('Temporal.Now')),
    replace(globals, 'structuredClone', cloneHandles),
    replace(globals, 'alert', printOnce),
    ...CONSOLE_METHODS.map(name => replace(console, name, printOnce))
  ]
  try {
    return withRulesRunning(true, work)
  } finally {
    for (const restore of restores) restore?.()
  }
}
