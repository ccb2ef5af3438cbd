/** The rule by which the teacher's screen and the host both add a student to a half of a split. */

export type Side = 'left' | 'right'
export const SIDES: readonly [Side, Side] = ['left', 'right']

export interface HalfSize {
  votes: number
  students: number
}

/** Returns the half with fewer votes for a student who has any, and otherwise the one with fewer students. */
export function smallerHalf(weight: number, sizeOf: (side: Side) => HalfSize): Side {
  const left = sizeOf('left')
  const right = sizeOf('right')
  const measure = weight > 0 && left.votes !== right.votes ? 'votes' : 'students'
  return left[measure] <= right[measure] ? 'left' : 'right'
}
