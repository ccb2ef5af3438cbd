/**
 * The timers and clocks as they were when the library was loaded. The package's build substitutes
 * them for the globals of the same names, so nodes keep running while a test fakes time.
 */
import Module from 'node:module'
import { runInNewContext } from 'node:vm'

export { performance } from 'node:perf_hooks'
export { nextTick } from 'node:process'
export { clearImmediate, clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from 'node:timers'

export let { queueMicrotask } = globalThis
/** A test may replace `Date.now` on the global class itself, so this is a separate class. */
export const Date = runInNewContext('Date') as DateConstructor

/** Takes the timers that are now in force. The library needs that if it was loaded under fake ones. */
export function reloadTimers(): void {
  // Deno has no named export of this function, so such an import would keep it from loading the package.
  Module.syncBuiltinESMExports()
  ;({ queueMicrotask } = globalThis)
}
