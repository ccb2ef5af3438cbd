/** What the match and the chaos family's contest print alike. */
import type { Entrant } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import { MIN_SEEDS_FOR_MARGIN } from '#shared/contest/contestRanking'
import { printError, printLine } from '#platform/server/output'
import { showStatus } from '../terminal/statusLine.ts'
import type { HandIns } from './handIns.ts'
import type { OutputFormat, TryOptions } from './tryOptions.ts'

/** The characters of the progress bar, which fits a narrow terminal. */
const BAR_WIDTH = 30

export function showProgress(fraction: number): void {
  const bar = '█'.repeat(Math.floor(BAR_WIDTH * fraction)).padEnd(BAR_WIDTH, '░')
  showStatus(`Playing ${bar} ${Math.floor(100 * fraction)} %`)
}

const KIND_LABELS: Partial<Record<Entrant['kind'], string>> = { preset: 'preset', house: 'house', idle: 'does nothing' }

export const labelOf = ({ kind, name }: Entrant): string =>
  KIND_LABELS[kind] ? `${name} (${KIND_LABELS[kind]})` : name

export const formatFuel = (permille: number): string => (permille === 0 ? '<0.1 %' : `${(permille / 10).toFixed(1)} %`)

/** Notes stay out of the standard output if a program reads that. */
export const notePrinter = (format: OutputFormat): typeof printLine => (format === 'text' ? printLine : printError)

/** The name is the last column, so that no name can shift the figures. */
export function tableLines(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const all = [header, ...rows]
  const widths = header.map((_, column) => Math.max(...all.map(row => row[column]!.length)))
  return all.map(row => row.map((cell, i) => (i === row.length - 1 ? cell : cell.padStart(widths[i]!))).join('   '))
}

export const noiseNote = (seeds: number, aboutTies: string): string =>
  seeds >= MIN_SEEDS_FOR_MARGIN
    ? `± gives the 95 % confidence interval. ${aboutTies}`
    : `With fewer than ${MIN_SEEDS_FOR_MARGIN} seeds, any difference may be chance.`

export const refusalLine = (entrant: Entrant, problem = entrant.problem!): string =>
  `${labelOf(entrant)} is not ranked. ${describeProblem(entrant, problem)}`

export const passedOverLines = (files: HandIns['passedOver']): string[] =>
  files.map(({ path, reason }) => `${path} was not entered. ${reason}`)

export const layoutFlags = ({ layout }: TryOptions): string[] => (layout === undefined ? [] : [`--layout ${layout}`])
