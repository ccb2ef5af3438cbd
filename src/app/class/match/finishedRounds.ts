import type { MatchView } from '#shared/classroom/classroom'

/** The number of rounds that have results. */
export const finishedRounds = ({ phase, round }: MatchView): number =>
  phase === 'open' || phase === 'playing' ? round - 1 : round
