/** What a spectator is told about the turns of a match. */
import type { MatchTurn } from '#shared/match/match'

export interface Support {
  readonly love: number
  readonly like: number
  /** Two thirds of a ticket for each love, one third for each like, and one from an ally. */
  readonly tickets: number
}

export function supportOf({ entries, listeners }: MatchTurn, entry: number): Support {
  const love = listeners.filter(listener => listener.love === entry).length
  const like = listeners.filter(listener => listener.like === entry).length
  return { love, like, tickets: (2 * love + like) / 3 + Number(entries[entry]!.ally !== null) }
}

/** Returns the entries from the highest score to the lowest. */
export const orderOf = (scores: readonly number[]): number[] =>
  [...scores.keys()].sort((a, b) => scores[b]! - scores[a]! || a - b)

/** Counts from 1. Equal scores share a rank, whatever the rounding of their sums. */
export const rankOf = (scores: readonly number[], entry: number): number =>
  1 + scores.filter(score => score - scores[entry]! > 1e-9).length

export const scoresAfter = (turn: MatchTurn): number[] => turn.entries.map(({ score }) => score)

/** The number of listeners who loved an entry's meme, on average over these turns. */
export const meanLoveOf = (turns: readonly MatchTurn[], entry: number): number =>
  turns.reduce((sum, turn) => sum + supportOf(turn, entry).love, 0) / turns.length
