/** Ranks the entrants of a contest, and tells real differences between them from chance. */
import type { EntrantResults, Entrant, EntryProblem, RoomScore } from './contest'
import { compareText, describeProblem } from './contestEntrants'
import type { CsvCell } from '../text/csv'

/** With fewer seeds, the spread is too uncertain to call any difference clear. */
export const MIN_SEEDS_FOR_MARGIN = 5

export type Measure = 'blocksWon' | 'expectedBlocks' | 'influence'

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

/** Returns the measure that ranks such scores, and the one that breaks a tie. With backing, luck would hide a lead. */
export const measuresOf = (scores: readonly RoomScore[] = []): readonly [Measure, Measure] =>
  scores[0]?.expectedBlocks === undefined ? ['blocksWon', 'influence'] : ['expectedBlocks', 'blocksWon']

/** A room without backing takes turns, so its blocks involve no luck of a draw. */
export const valueOf = (score: RoomScore, measure: Measure): number => score[measure] ?? score.blocksWon

/**
 * Ranks by the measures of `measuresOf`. Only the seeds that every entrant has played count,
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
        expectedBlocks: estimate(scores.map(score => valueOf(score, 'expectedBlocks'))),
        influence: estimate(scores.map(({ influence }) => influence)),
        turnsLost: estimate(scores.map(({ turnsLost }) => turnsLost)),
        memes: estimate(scores.map(({ memes }) => memes)),
        warning: scores.find(({ warning }) => warning !== null)?.warning ?? null
      }
    })
  const [first, second] = measuresOf(rows[0]?.scores)
  const byResult = (a: (typeof rows)[number], b: (typeof rows)[number]): number =>
    b[first].mean - a[first].mean || b[second].mean - a[second].mean
  rows.sort(
    (a, b) =>
      byResult(a, b) || compareText(a.entrant.name, b.entrant.name) || compareText(a.entrant.kind, b.entrant.kind)
  )
  return rows.map(row => ({ ...row, rank: 1 + rows.findIndex(other => byResult(other, row) === 0) }))
}

/** Compares two entrants seed by seed, which cancels the luck that a seed brings to both. */
export function differenceOf(one: Standing, other: Standing, measure: Measure): Difference {
  const leads = one.scores.map((score, i) => valueOf(score, measure) - valueOf(other.scores[i]!, measure))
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
  const [first, second] = measuresOf(one.scores)
  return differenceOf(one, next, one[first].mean === next[first].mean ? second : first).isClear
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
  const hasBacking = measuresOf(standings[0]?.scores).includes('expectedBlocks')
  const recordOf = (entrant: Entrant, problem: EntryProblem | null, index: number | null) => {
    const standing = index === null ? undefined : standings[index]
    return {
      rank: standing?.rank ?? null,
      name: entrant.name,
      kind: entrant.kind,
      seeds: standing?.scores.length ?? 0,
      ...(hasBacking && {
        expectedBlocks: rounded(standing?.expectedBlocks.mean),
        expectedBlocksMargin: rounded(standing?.expectedBlocks.margin)
      }),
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
