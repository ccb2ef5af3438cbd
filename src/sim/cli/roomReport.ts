/** Formats the results of room simulations for the command line. */
import type { RoomReport } from '../engine/runRoom.ts'

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`
const percent = (part: number, whole: number): string => `${whole === 0 ? '0.0' : ((100 * part) / whole).toFixed(1)} %`

export function formatRoomReport({
  seed,
  finalHeight,
  diedAtMs,
  recoveryCheckpoints,
  alarms,
  peopledMs,
  quietMs,
  longestMs,
  longestWaitMs
}: RoomReport): string {
  const status = diedAtMs === null ? 'alive' : `dead since ${seconds(diedAtMs)}`
  return `seed ${seed}: ${status}, final ${finalHeight}, longest pause ${seconds(longestMs)}, ${percent(quietMs, peopledMs)} of the time without a final block, checkpoints ${recoveryCheckpoints}, alarms ${alarms}, longest wait of a newcomer ${seconds(longestWaitMs)}`
}

/** Summarises all runs. */
export function formatRoomSummary(reports: readonly RoomReport[]): string[] {
  const sum = (of: (report: RoomReport) => number): number => reports.reduce((total, report) => total + of(report), 0)
  const dead = reports.flatMap(({ diedAtMs }) => diedAtMs ?? []).sort((a, b) => a - b)
  return [
    `${reports.length} rooms, ${dead.length} dead${dead.length === 0 ? '' : ` (median lifetime ${seconds(dead[(dead.length - 1) >> 1]!)})`}`,
    `longest pause ${seconds(Math.max(0, ...reports.map(({ longestMs }) => longestMs)))}, ${percent(
      sum(({ quietMs }) => quietMs),
      sum(({ peopledMs }) => peopledMs)
    )} of the time without a final block`,
    `checkpoints ${sum(({ recoveryCheckpoints }) => recoveryCheckpoints)}, alarms ${sum(({ alarms }) => alarms)}`,
    `longest wait of a newcomer ${seconds(Math.max(0, ...reports.map(({ longestWaitMs }) => longestWaitMs)))}`
  ]
}
