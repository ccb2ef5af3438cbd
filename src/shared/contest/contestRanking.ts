/** Ranks the entrants of a contest, and tells real differences between them from chance. */
import type { EntrantResults, Entrant, EntryProblem, RoomScore } from './contest.ts'
import { compareText, describeProblem } from './contestEntrants.ts'
import type { CsvCell } from '../text/csv.ts'

/** With fewer seeds, the spread is too uncertain to call any difference clear. */
export const MIN_SEEDS_FOR_MARGIN = 5

export type Measure = 'blocksWon' | 'influence'

export interface Estimate {
  readonly mean: number
  /** Half the width of the mean's 95 % confidence interval, or null if there are too few seeds. */
  readonly margin: number | null
}

export interface Difference extends Estimate {
  /** False if chance could explain the difference. */
  readonly isClear: boolean
}

export interface Standing extends Record<Measure | 'turnsLost' | 'memes', Estimate> {
  readonly entrant: Entrant
  /** Counts from 1. Entrants with equal results share a rank. */
  readonly rank: number
  readonly scores: readonly RoomScore[]
  readonly warning: EntryProblem | null
}

/**
 * Ranks by blocks won, and then by influence. Only the seeds that every entrant has played count,
 * except during the first seed. Entrants that have failed are left out.
 */
export function rankEntrants(results: readonly EntrantResults[]): Standing[] {
  const playing = results.filter(({ problem }) => problem === null)
  const seeds = Math.max(1, Math.min(...playing.map(({ scores }) => scores.length)))
  const rows = playing
    .filter(({ scores }) => scores.length > 0)
    .map(({ entrant, scores: all }) => {
      const scores = all.slice(0, seeds)
      return {
        entrant,
        scores,
        blocksWon: estimate(scores.map(({ blocksWon }) => blocksWon)),
        influence: estimate(scores.map(({ influence }) => influence)),
        turnsLost: estimate(scores.map(({ turnsLost }) => turnsLost)),
        memes: estimate(scores.map(({ memes }) => memes)),
        warning: scores.find(({ warning }) => warning !== null)?.warning ?? null
      }
    })
  const byResult = (a: (typeof rows)[number], b: (typeof rows)[number]): number =>
    b.blocksWon.mean - a.blocksWon.mean || b.influence.mean - a.influence.mean
  rows.sort(
    (a, b) =>
      byResult(a, b) || compareText(a.entrant.name, b.entrant.name) || compareText(a.entrant.kind, b.entrant.kind)
  )
  return rows.map(row => ({ ...row, rank: 1 + rows.findIndex(other => byResult(other, row) === 0) }))
}

/** Compares two entrants seed by seed, which cancels the luck that a seed brings to both. */
export function differenceOf(one: Standing, other: Standing, measure: Measure): Difference {
  const leads = one.scores.map((score, i) => score[measure] - other.scores[i]![measure])
  const { mean, margin } = estimate(leads)
  return { mean, margin, isClear: margin !== null && Math.abs(mean) > margin }
}

/**
 * Whether an entrant is clearly ahead of the next one, in the measure that decided their order. Null
 * for the last entrant.
 */
export function hasClearLead(standings: readonly Standing[], index: number): boolean | null {
  const one = standings[index]!
  const next = standings[index + 1]
  if (next === undefined) return null
  return differenceOf(one, next, one.blocksWon.mean === next.blocksWon.mean ? 'influence' : 'blocksWon').isClear
}

export function estimate(values: readonly number[]): Estimate {
  const count = values.length
  const mean = values.reduce((sum, value) => sum + value, 0) / count
  if (count < MIN_SEEDS_FOR_MARGIN) return { mean, margin: null }
  const freedom = count - 1
  const variance = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / freedom
  // Approximates the 97.5th percentile of Student's t to within 0.01, from four degrees of freedom.
  const t = 1.96 + 2.37 / freedom + 3.5 / (freedom * freedom)
  return { mean, margin: t * Math.sqrt(variance / count) }
}

/** Formats an estimate as "14.5 ± 0.4". Influence needs no decimal place. */
export function formatEstimate({ mean, margin }: Estimate, measure: Measure): string {
  const format = (value: number): string => value.toFixed(measure === 'influence' ? 0 : 1).replace(/^-(?=[0.]+$)/, '')
  return margin === null ? format(mean) : `${format(mean)} ± ${format(margin)}`
}

const rounded = (value: number | null | undefined): number | null =>
  value == null ? null : Math.round(100 * value) / 100

/** Returns one flat record per entrant for export: the ranking, followed by those that failed. */
export function contestRecords(results: readonly EntrantResults[]) {
  const standings = rankEntrants(results)
  const recordOf = (entrant: Entrant, problem: EntryProblem | null, index: number | null) => {
    const standing = index === null ? undefined : standings[index]
    return {
      rank: standing?.rank ?? null,
      name: entrant.name,
      kind: entrant.kind,
      seeds: standing?.scores.length ?? 0,
      blocksWon: rounded(standing?.blocksWon.mean),
      blocksWonMargin: rounded(standing?.blocksWon.margin),
      influence: rounded(standing?.influence.mean),
      influenceMargin: rounded(standing?.influence.margin),
      turnsLost: rounded(standing?.turnsLost.mean),
      memes: rounded(standing?.memes.mean),
      clearLead: index === null ? null : hasClearLead(standings, index),
      problem: problem === null ? null : describeProblem(entrant, problem)
    }
  }
  return [
    ...standings.map(({ entrant, warning }, index) => recordOf(entrant, warning, index)),
    ...results.flatMap(({ entrant, problem }) => (problem === null ? [] : [recordOf(entrant, problem, null)]))
  ]
}

/** Returns the records as the rows of a spreadsheet, with a header. */
export function contestTable(results: readonly EntrantResults[]): CsvCell[][] {
  return tableOf(contestRecords(results))
}

export function tableOf(records: readonly Record<string, CsvCell | boolean>[]): CsvCell[][] {
  const cellOf = (value: CsvCell | boolean): CsvCell => (typeof value === 'boolean' ? (value ? 'yes' : 'no') : value)
  return [Object.keys(records[0] ?? {}), ...records.map(record => Object.values(record).map(cellOf))]
}
