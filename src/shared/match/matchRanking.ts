/** Ranks the entries of a match by their one score, and marks the leads that chance could explain. */
import type { Entrant } from '../contest/contest.ts'
import { compareText, describeProblem } from '../contest/contestEntrants.ts'
import { estimate } from '../contest/contestRanking.ts'
import type { Estimate } from '../contest/contestRanking.ts'
import type { EntryResult, MatchResults, ScriptProblem } from './match.ts'
import { turnsIn } from './rules.ts'

export interface MatchStanding {
  readonly entrant: Entrant
  /** Its index among the entrants that play. */
  readonly index: number
  /** Counts from 1. Equal scores share a rank. */
  readonly rank: number
  readonly score: Estimate
  /** Whether it is ahead of the next entry by more than the noise. Null for the last one, and with too few seeds. */
  readonly clearLead: boolean | null
  /** One result for each seed. */
  readonly results: readonly EntryResult[]
  /** The first error of its script. */
  readonly problem: ScriptProblem | null
}

export const formatScore = (score: number): string => score.toFixed(2)

/** Scores that differ by less than this differ only in the rounding of their sums. */
const ROUNDING = 1e-9

/** Compares seed by seed, which cancels the luck that a seed brings to both. */
export const leadOf = (one: readonly EntryResult[], other: readonly EntryResult[]): Estimate =>
  estimate(one.map(({ score }, seed) => score - other[seed]!.score))

export function rankMatch({ entrants, seeds }: MatchResults): MatchStanding[] {
  if (seeds.length === 0) return []
  const rows = entrants.map((entrant, index) => {
    const results = seeds.map(({ entries }) => entries[index]!)
    const problem = results.find(result => result.problem !== null)?.problem ?? null
    return { entrant, index, results, problem, score: estimate(results.map(({ score }) => score)) }
  })
  const isAhead = (a: { score: Estimate }, b: { score: Estimate }): boolean => a.score.mean - b.score.mean > ROUNDING
  const ranked = rows.map(row => ({ ...row, rank: 1 + rows.filter(other => isAhead(other, row)).length }))
  ranked.sort((a, b) => a.rank - b.rank || compareText(a.entrant.name, b.entrant.name) || a.index - b.index)
  return ranked.map((row, place) => {
    const next = ranked[place + 1]
    const lead = next && leadOf(row.results, next.results)
    return { ...row, clearLead: lead?.margin == null ? null : lead.mean > lead.margin + ROUNDING }
  })
}

/** Returns the weakest house agent that an entry has not passed, or null if it leads them all. */
export const nextToBeat = (standings: readonly MatchStanding[], own: MatchStanding): MatchStanding | null =>
  standings.findLast(({ entrant, rank }) => entrant.kind === 'house' && rank <= own.rank) ?? null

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
      problem: standing === null ? describeProblem(entrant, entrant.problem!) : describeFailure(standing)
    }
  }
  return [
    ...rankMatch(results).map(standing => recordOf(standing.entrant, standing)),
    ...results.refused.map(entrant => recordOf(entrant, null))
  ]
}
