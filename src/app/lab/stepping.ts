/** Finds where a step through a run ends: at the next moment that is narrated differently. */
import type { Narration } from './narration.ts'
import type { RunEvent } from './runEvents.ts'
import type { Trace } from './trace.ts'

export interface SteppedRun {
  trace: Trace
  events: readonly RunEvent[]
  narrate: (time: number) => Narration
}

/** Returns the next or previous time at which anything happens, or an end of the trace. */
function adjacentTime({ trace, events }: SteppedRun, time: number, forward: boolean): number {
  return forward
    ? Math.min(trace.step(time, true), events.find(({ at }) => at > time)?.at ?? Infinity)
    : Math.max(trace.step(time, false), events.findLast(({ at }) => at < time)?.at ?? 0)
}

/**
 * A step stops where the headline changes or the narration reports an event.
 * @param byMessage whether the delivery of a single message counts as an event
 */
export function stepTarget(run: SteppedRun, from: number, forward: boolean, byMessage: boolean): number {
  const shown = run.narrate(from)
  for (let time = from; ;) {
    time = adjacentTime(run, time, forward)
    if (time <= 0 || time >= run.trace.until) return time
    const { headline, event } = run.narrate(time)
    if (headline === shown.headline && event?.text === shown.event?.text) continue
    if ((event !== undefined && (byMessage || !event.isMinor)) || headline !== run.narrate(time - 1).headline)
      return time
  }
}
