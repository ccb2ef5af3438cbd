/** The result type of a benchmark, and the functions that format it. */

/** One row of a report. The ratio is the main result, and the absolute value gives the scale. */
export interface Row {
  what: string
  absolute: string
  ratio: string
}

export interface Report {
  title: string
  /** The heading of the ratio column. */
  ratioOf: string
  rows: Row[]
}

/** Formats a number with three significant digits and no exponent: 0.0712, 3.41, 128, 15400. */
export function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return '–'
  const rounded = Number(value.toPrecision(3))
  return Math.abs(rounded) >= 100 ? rounded.toFixed(0) : rounded.toPrecision(3)
}

/** Formats a duration in s, ms or µs, depending on its size. */
export function formatDuration(ms: number): string {
  if (ms >= 1000) return `${formatNumber(ms / 1000)} s`
  return ms >= 1 ? `${formatNumber(ms)} ms` : `${formatNumber(ms * 1000)} µs`
}

export const formatRatio = (ratio: number): string => `${formatNumber(ratio)} ×`

/** Formats a report as a table with right-aligned numbers. */
export function formatReport({ title, ratioOf, rows }: Report): string {
  const table = [{ what: title, absolute: '', ratio: ratioOf }, ...rows]
  const width = (pick: (row: Row) => string) => Math.max(...table.map(row => pick(row).length))
  const [what, absolute, ratio] = [width(row => row.what) + 2, width(row => row.absolute), width(row => row.ratio)]
  const lines = table.map(
    row => `  ${row.what.padEnd(what)}${row.absolute.padStart(absolute)}  ${row.ratio.padStart(ratio)}`
  )
  return [lines[0]!, `  ${'─'.repeat(what + absolute + 2 + ratio)}`, ...lines.slice(1)].join('\n')
}
