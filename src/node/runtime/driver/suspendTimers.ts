/** Suspends a node's timers, like a laptop with its lid closed. */
import type { Clock } from '../../clock.ts'

/**
 * Holds back the timers that are set on `clock` from now on.
 * @returns a function that resumes the clock and fires all overdue timers
 */
export function suspendTimers(clock: Clock): () => void {
  const original = { ...clock }
  let waiting: (() => void)[] | null = []
  clock.after = (ms, callback) => {
    let isCancelled = false
    const cancel = original.after(ms, () => {
      if (waiting === null) callback()
      else waiting.push(() => isCancelled || callback())
    })
    return () => {
      isCancelled = true
      cancel()
    }
  }
  return () => {
    Object.assign(clock, original)
    const due = waiting ?? []
    waiting = null
    for (const callback of due) callback()
  }
}
