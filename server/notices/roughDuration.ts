/** Words long spans of time for the operator. */

export const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
export const DAY_MS = 24 * HOUR_MS
export const YEAR_MS = 365.25 * DAY_MS

const UNITS = [
  ['years', YEAR_MS],
  ['days', DAY_MS],
  ['hours', HOUR_MS]
] as const

/** Uses the largest unit of which the span holds at least two, as in "26 days". */
export function roughDuration(ms: number): string {
  const [name, unitMs] = UNITS.find(([, each]) => ms >= 2 * each) ?? ['minutes', MINUTE_MS]
  const count = Math.max(1, Math.round(ms / unitMs))
  return count === 1 ? '1 minute' : `${count} ${name}`
}
