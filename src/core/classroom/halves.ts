/** The rule by which the teacher's screen and the host both add a student to a half of a split. */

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
