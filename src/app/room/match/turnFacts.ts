/** What a spectator is told about the turns of a match. */
import type { MatchTurn } from '#shared/match/match'
import { formatScore } from '#shared/match/matchRanking'
import type { MatchStanding } from '#shared/match/matchRanking'

/** Where the entries stand. Both lists are by entry, and ranks count from 1. */
export interface Table {
  readonly scores: readonly number[]
  readonly ranks: readonly number[]
}

/** Returns the entries from the highest score to the lowest. */
export const orderOf = (scores: readonly number[]): number[] =>
  [...scores.keys()].sort((a, b) => scores[b]! - scores[a]! || a - b)

export const scoresAfter = (turn: MatchTurn): number[] => turn.entries.map(({ score }) => score)

/** Scores that look equal share a rank. */
export function tableOfScores(scores: readonly number[]): Table {
  const shown = scores.map(score => Number(formatScore(score)))
  return { scores, ranks: shown.map(score => 1 + shown.filter(other => other > score).length) }
}

export function tableOfStandings(standings: readonly MatchStanding[]): Table {
  const byEntry = standings.toSorted((a, b) => a.index - b.index)
  return { scores: byEntry.map(({ score }) => score.mean), ranks: byEntry.map(({ rank }) => rank) }
}

/** Formats an entry's score, with a third decimal if it would otherwise look like that of another place. */
export function scoreIn({ scores, ranks }: Table, entry: number): string {
  const shown = formatScore(scores[entry]!)
  const isAmbiguous = scores.some((score, other) => ranks[other] !== ranks[entry] && formatScore(score) === shown)
  return isAmbiguous ? scores[entry]!.toFixed(3) : shown
}
