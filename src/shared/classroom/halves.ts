/** The rules by which the teacher's screen and the host both add a student or the server to a half of a split. */
import { weightOf } from './readiness.ts'
import type { Electorate } from './readiness.ts'

export type Side = 'left' | 'right'
export const SIDES: readonly [Side, Side] = ['left', 'right']

export interface HalfSize {
  votes: number
  students: number
}

/**
 * Returns the half with fewer votes for a student who has any, and otherwise the one with fewer students.
 * The other measure breaks a tie.
 */
export function smallerHalf(weight: number, sizeOf: (side: Side) => HalfSize): Side {
  const left = sizeOf('left')
  const right = sizeOf('right')
  const [measure, tieBreaker] = weight > 0 ? (['votes', 'students'] as const) : (['students', 'votes'] as const)
  const deciding = left[measure] === right[measure] ? tieBreaker : measure
  return left[deciding] <= right[deciding] ? 'left' : 'right'
}

export interface WeighedHalves {
  /** Each half's votes, including the server's. */
  votes: Record<Side, number>
  /** Null if the server is in neither half. */
  serverSide: Side | null
}

/**
 * Adds the server to the bigger half, because no block is final without an anchor's vote (R23). If its votes
 * make the halves equal, it joins the smaller one. Otherwise a class of three could never be split evenly.
 * @param students the votes of each half's students
 * @param serverVotes unset if the server takes no part in a split
 */
export function weighHalves(students: Record<Side, number>, serverVotes: number | undefined): WeighedHalves {
  if (serverVotes === undefined) return { votes: students, serverSide: null }
  const [bigger, smaller] = students.left >= students.right ? SIDES : (['right', 'left'] as const)
  const serverSide = students[smaller] + serverVotes === students[bigger] ? smaller : bigger
  return { votes: { ...students, [serverSide]: students[serverSide] + serverVotes }, serverSide }
}

/** Returns the votes of each half, if the students who are here and not in `left` form the right one. */
export function weighSplit(left: readonly string[], { pupils, serverVotes }: Electorate): WeighedHalves {
  const votes = { left: 0, right: 0 }
  for (const student of pupils)
    if (student.state === 'here') votes[left.includes(student.publicKey) ? 'left' : 'right'] += weightOf(student)
  return weighHalves(votes, serverVotes)
}
