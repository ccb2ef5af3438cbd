/** Says how far a run must be simulated to show what the end of a fault does. */
import { DEFAULT_PACE_MS, type LabScript } from '#shared/lab/lab'
import type { Trace } from './trace.ts'

/** The longest wait for finality to continue after a fault, in block intervals. */
const MAX_RECOVERY_INTERVALS = 60

/** Timeouts grow during a fault, so the nodes may need nearly as long again to notice that it has ended. */
function recoveryPeriods({ acts, pace = DEFAULT_PACE_MS }: LabScript): { from: number; until: number }[] {
  return acts.flatMap(act => {
    if (!('until' in act) || act.until === null) return []
    return { from: act.until, until: act.until + Math.min(act.until - act.at, MAX_RECOVERY_INTERVALS * pace) }
  })
}

/** The time by which the nodes have recovered from every fault that ends, if they ever do. */
export const recoveryHorizonMs = (script: LabScript): number =>
  Math.max(0, ...recoveryPeriods(script).map(({ until }) => until))

/** Whether the trace ends after a fault has ended, but before a block has become final again. */
export function endsDuringRecovery(script: LabScript, trace: Trace): boolean {
  const hasFinalBlockSince = (time: number): boolean =>
    trace.timelines.some(({ final }) => final.size > 0 && [...final.values()].every(({ at }) => at >= time))
  return recoveryPeriods(script).some(({ from, until }) => trace.until < until && !hasFinalBlockSince(from))
}
