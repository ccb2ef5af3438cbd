/** Ranks the entries of a match by their one score, so that rivals whom chance could have swapped share a place. */
import type { Entrant } from '../contest/contest.ts'
import { compareText, describeProblem } from '../contest/contestEntrants.ts'
import { estimate } from '../contest/contestRanking.ts'
import type { Estimate } from '../contest/contestRanking.ts'
import type { EntryResult, MatchResults, ScriptProblem } from './match.ts'
import { turnsIn } from './rules.ts'
import { placesOf, ROUNDING } from './sharedPlaces.ts'

export interface MatchStanding {
  readonly entrant: Entrant
  /** Its index among the entrants that play. */
  readonly index: number
  /** Counts from 1. Entries that the seeds cannot tell apart share a rank (sharedPlaces.ts). */
  readonly rank: number
  /** Whether another entry has the same rank. */
  readonly isShared: boolean
  readonly score: Estimate
  /**
   * Whether the next entry has a lower place, and trails this one by more than chance could explain. Null for the last
   * entry, and with too few seeds, when the order is only that of the scores.
   */
  readonly clearLead: boolean | null
  /** The most fuel that its script used in one turn, in permille, or null if the results do not say. */
  readonly peakFuel: number | null
  /** One result for each seed. */
  readonly results: readonly EntryResult[]
  /** The first error of its script. */
  readonly problem: ScriptProblem | null
}

export const formatScore = (score: number): string => score.toFixed(2)

/** Subtracts two scores as they are shown, so that a reader's own subtraction gives the same. */
export const shownDifference = (score: number, other: number): number =>
  Number(formatScore(Number(formatScore(score)) - Number(formatScore(other))))

export const formatChange = (change: number): string => `${change < 0 ? '−' : '+'}${formatScore(Math.abs(change))}`

/** Compares seed by seed, which cancels the luck that a seed brings to both. */
export const leadOf = (one: readonly EntryResult[], other: readonly EntryResult[]): Estimate =>
  estimate(one.map(({ score }, seed) => score - other[seed]!.score))

/** Returns the standings from the highest score. */
export function rankMatch({ entrants, seeds }: MatchResults): MatchStanding[] {
  if (seeds.length === 0) return []
  const rows = entrants.map((entrant, index) => {
    const results = seeds.map(({ entries }) => entries[index]!)
    const problem = results.find(result => result.problem !== null)?.problem ?? null
    const peaks = results.flatMap(({ peakFuel }) => peakFuel ?? [])
    const peakFuel = peaks.length === 0 ? null : Math.max(...peaks)
    return { entrant, index, results, problem, peakFuel, score: estimate(results.map(({ score }) => score)) }
  })
  rows.sort((a, b) => gapBetween(b, a) || compareText(a.entrant.name, b.entrant.name) || a.index - b.index)
  const ranks = placesOf(rows.map(({ results }) => results.map(({ score }) => score)))
  return rows.map((row, position) => {
    const rank = ranks[position]!
    const sharesWithNext = ranks[position + 1] === rank
    const next = rows[position + 1]
    const lead = next && leadOf(row.results, next.results)
    const clearLead = lead?.margin == null ? null : !sharesWithNext && lead.mean > lead.margin + ROUNDING
    return { ...row, rank, isShared: sharesWithNext || ranks[position - 1] === rank, clearLead }
  })
}

function gapBetween(one: { score: Estimate }, other: { score: Estimate }): number {
  const lead = one.score.mean - other.score.mean
  return Math.abs(lead) > ROUNDING ? lead : 0
}

/** Returns the weakest house agent whose score an entry has not passed, or null if it has passed them all. */
export const nextToBeat = (standings: readonly MatchStanding[], own: MatchStanding): MatchStanding | null =>
  standings.findLast(rival => rival.entrant.kind === 'house' && gapBetween(own, rival) <= 0) ?? null

/** Says when a script failed, where, and why. */
export function describeFailure({ entrant, results, problem }: MatchStanding): string | null {
  if (problem === null) return null
  const lost = results.reduce((sum, { failedTurns }) => sum + failedTurns, 0)
  const when = `It lost ${lost} ${lost === 1 ? 'turn' : 'turns'}, beginning with turn ${problem.turn} of seed ${problem.seed}.`
  return `${when} ${describeProblem(entrant, problem)}`
}

export const hasNeverDecided = ({ results }: MatchStanding, blocks: number): boolean =>
  results.every(({ failedTurns }) => failedTurns === turnsIn(blocks))

const rounded = (value: number | null): number | null => (value === null ? null : Math.round(1000 * value) / 1000)

/** Returns one flat record per entrant, for JSON and CSV: the ranking, followed by those that could not play. */
export function matchRecords(results: MatchResults) {
  const recordOf = (entrant: Entrant, standing: MatchStanding | null) => {
    const meanOf = (key: 'blocksWon' | 'memes' | 'failedTurns'): number | null =>
      standing && rounded(estimate(standing.results.map(result => result[key])).mean)
    return {
      rank: standing?.rank ?? null,
      name: entrant.name,
      kind: entrant.kind,
      seeds: standing?.results.length ?? 0,
      score: rounded(standing?.score.mean ?? null),
      scoreMargin: rounded(standing?.score.margin ?? null),
      clearLead: standing?.clearLead ?? null,
      blocksWon: meanOf('blocksWon'),
      memes: meanOf('memes'),
      failedTurns: meanOf('failedTurns'),
      problem: standing === null ? describeProblem(entrant, entrant.problem!) : describeFailure(standing),
      peakFuel: standing?.peakFuel ?? null,
      firstSeed: results.settings.firstSeed,
      level: results.settings.level ?? 1,
      file: entrant.files?.script ?? entrant.files?.toml ?? null
    }
  }
  return [
    ...rankMatch(results).map(standing => recordOf(standing.entrant, standing)),
    ...results.refused.map(entrant => recordOf(entrant, null))
  ]
}
