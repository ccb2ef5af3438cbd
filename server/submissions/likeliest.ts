/** Chooses among several files of one student, in the same way for `quorumble check` and `quorumble try`. */
import type { OwnFile } from './attempts.ts'

/** A lower `rank` is a kind of file that is likelier to be the work. */
type Ranked = Pick<OwnFile, 'path' | 'parts'> & { rank: number }

/** @param candidates at least one */
export const likeliest = <Candidate extends Ranked>(candidates: readonly Candidate[]): Candidate =>
  candidates.reduce((best, candidate) => (isLikelier(candidate, best) ? candidate : best))

function isLikelier(a: Ranked, b: Ranked): boolean {
  if (a.rank !== b.rank) return a.rank < b.rank
  if (a.parts.length !== b.parts.length) return a.parts.length < b.parts.length
  // Platforms number a student's uploads in order, so the last name is the newest.
  return a.path.localeCompare(b.path, 'en', { numeric: true }) > 0
}
