/**
 * The timers and clocks as they were when the library was loaded. The package's build substitutes
 * them for the globals of the same names, so nodes keep running while a test fakes time.
 */
import Module from 'node:module'
import * as perfHooks from 'node:perf_hooks'
import * as nodeProcess from 'node:process'
import * as timers from 'node:timers'
import * as timerPromises from 'node:timers/promises'
import { runInNewContext } from 'node:vm'

// These are copies, because some fake timers also replace the exports of Node's modules.
export let { performance } = perfHooks
export let nextTick = nodeProcess.nextTick.bind(nodeProcess)
export let { clearImmediate, clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } = timers
export let { setImmediate: nextTurn, setTimeout: sleep } = timerPromises
export let { queueMicrotask } = globalThis
/** A test may replace `Date.now` on the global class itself, so this is a separate class. */
export const Date = runInNewContext('Date') as DateConstructor

/** Takes the timers that are now in force. The library needs that if it was loaded under fake ones. */
export function reloadTimers(): void {
  // Deno has no named export of this function, so such an import would keep it from loading the package.
  Module.syncBuiltinESMExports()
  ;({ performance } = perfHooks)
  nextTick = nodeProcess.nextTick.bind(nodeProcess)
  ;({ clearImmediate, clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } = timers)
  ;({ setImmediate: nextTurn, setTimeout: sleep } = timerPromises)
  ;({ queueMicrotask } = globalThis)
}
