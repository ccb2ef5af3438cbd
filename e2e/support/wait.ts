/**
 * Helpers that wait for a condition instead of a fixed time, with timeouts scaled to the machine's
 * load.
 */
import { availableParallelism, loadavg } from 'node:os'
import { machineSlowdown } from '#scripts/test/timeouts'

/**
 * Bounds for the polling interval, which is a tenth of the time waited so far. Each poll takes CPU
 * time from the tabs under test.
 */
const POLL_MS = { min: 40, max: 400 }

/**
 * Scaled block intervals are rounded down to a multiple of `step`, and capped at `max` so that
 * specs still finish within their timeouts.
 */
const INTERVAL_MS = { step: 500, max: 1500 }

const pause = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms))

/**
 * Returns the load average per core, and at least 1. Time limits assume an idle machine, and
 * everything is slower by this factor on a busy one.
 */
const loadFactor = (): number => Math.max(1, loadavg()[0]! / availableParallelism())

/**
 * Scales a timeout to the current load.
 * @param ms a timeout that is sufficient on an idle two-core machine
 */
export const scaleTimeout = (ms: number): number => ms * loadFactor()

/**
 * Scales a block interval to the CPU's speed, because slower tabs need more time per block. The
 * load is ignored, since most of it comes from the tabs themselves.
 * @param ms the interval for an idle two-core machine
 */
export const scaleBlockInterval = (ms: number): number =>
  Math.max(ms, Math.min(INTERVAL_MS.max, Math.floor((ms * machineSlowdown()) / INTERVAL_MS.step) * INTERVAL_MS.step))

/**
 * Polls `read` until it returns a value that satisfies `accept`. An error from `read` counts as
 * "not yet", because a reloading page or a starting server fails briefly.
 * @param what describes the condition in the timeout error
 * @param timeoutMs the timeout on an idle machine, which is multiplied by `loadFactor()`
 * @param maxPollMs the longest pause between polls. Lower it for conditions that hold only briefly.
 * @throws an error with the condition, the time waited and the last value read
 */
export async function waitFor<T>(
  what: string,
  read: () => Promise<T>,
  accept: (value: T) => boolean,
  timeoutMs: number,
  maxPollMs = POLL_MS.max
): Promise<T> {
  const started = performance.now()
  const waited = () => performance.now() - started
  let last = 'nothing'
  let lastError: string
  for (;;) {
    try {
      const value = await withinMs(scaleTimeout(timeoutMs) - waited(), read())
      if (accept(value)) return value
      last = JSON.stringify(value, null, 2)
      lastError = ''
    } catch (error) {
      lastError = ` Last error: ${String(error)}.`
    }
    if (waited() >= scaleTimeout(timeoutMs))
      throw new Error(
        `Timed out after ${(waited() / 1000).toFixed(0)} s waiting for: ${what}. Last value: ${last}.${lastError}`
      )
    await pause(Math.min(maxPollMs, Math.max(POLL_MS.min, waited() / 10)))
  }
}

/**
 * Rejects if `value` does not settle within `ms`. Calls to a frozen tab would otherwise never
 * return.
 */
export async function withinMs<T>(ms: number, value: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const limit = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error('no response in time')), Math.max(0, ms))
  })
  try {
    return await Promise.race([value, limit])
  } finally {
    clearTimeout(timer)
  }
}
