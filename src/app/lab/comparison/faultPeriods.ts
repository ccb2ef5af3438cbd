/** Places a script's faults on a time axis. */
import type { LabAction } from '#shared/lab/lab'
import { findMessageIndex } from '../moment.ts'
import type { Trace } from '../trace.ts'
import type { Period } from './sharedAxis.ts'

export interface FaultPeriod extends Period {
  act: LabAction
}

/**
 * Returns when each fault is active, in order of time. A fault on a message lasts no time, and is
 * left out if the run never sends that message.
 */
export function faultPeriods(acts: readonly LabAction[], trace: Trace): FaultPeriod[] {
  return acts
    .flatMap((act): FaultPeriod[] => {
      if (!('message' in act))
        return [{ act, from: act.at, to: Math.min(trace.until, ('until' in act ? act.until : null) ?? Infinity) }]
      const index = findMessageIndex(trace, act.message)
      return index === null ? [] : [{ act, from: trace.messages.sentAt[index]!, to: trace.messages.sentAt[index]! }]
    })
    .filter(({ from }) => from <= trace.until)
    .sort((a, b) => a.from - b.from)
}

/** Splits a period at the times when a node goes down or comes back. */
export function lanePeriods(
  acts: readonly LabAction[],
  node: number,
  { from, to }: Period
): (Period & { isDown: boolean })[] {
  const outages = acts.flatMap(act =>
    (act.do === 'off' || act.do === 'forget') && act.node === node ? [[act.at, act.until ?? Infinity] as const] : []
  )
  const stops = [...new Set([from, ...outages.flat().filter(time => time > from && time < to), to])].sort(
    (a, b) => a - b
  )
  return stops.slice(1).map((end, i) => ({
    from: stops[i]!,
    to: end,
    isDown: outages.some(([down, up]) => down <= stops[i]! && end <= up)
  }))
}
