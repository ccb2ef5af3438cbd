import type { Period } from './sharedAxis.ts'

export interface WaitColumn {
  left: number
  /** How long each run waits in total, in the order of the runs. Runs that do not wait are omitted. */
  waits: { name: string; ms: number }[]
}

/**
 * Groups the waits of several runs into columns of text that start where the waits do, without
 * overlapping or leaving the axis.
 * @param x converts a time to pixels
 */
export function waitColumns(
  runs: readonly { name: string; waits: readonly Period[] }[],
  x: (time: number) => number,
  { width, columnPx }: { width: number; columnPx: number }
): WaitColumn[] {
  const leftOf = ({ from }: Period) => Math.max(0, Math.min(x(from), width - columnPx))
  const lefts: number[] = []
  for (const left of runs.flatMap(({ waits }) => waits.map(leftOf)).sort((a, b) => a - b))
    if (left >= (lefts.at(-1) ?? -Infinity) + columnPx) lefts.push(left)
  return lefts.map(left => ({
    left,
    waits: runs.flatMap(({ name, waits }) => {
      const own = waits.filter(wait => leftOf(wait) >= left && leftOf(wait) < left + columnPx)
      return own.length === 0 ? [] : [{ name, ms: own.reduce((sum, { from, to }) => sum + to - from, 0) }]
    })
  }))
}
