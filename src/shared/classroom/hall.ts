/**
 * What the host and the screens must agree on in a hall: a class that is too large to list, or in
 * which only a committee votes (R20).
 */
import { weightOf } from './readiness.ts'

/** The most students that each student's page downloads, and that the teacher can find without a search. */
export const MAX_LISTED_STUDENTS = 40
/** The blocks for which a volunteer must keep the seat, so that its node gets to propose. */
export const VOLUNTEER_BLOCKS = 6

interface Student {
  state: 'here' | 'asleep' | 'gone'
  votes: boolean
  weight?: number
  votesSoon?: boolean
  seatUntil?: number
  answered: boolean
  isSimulated?: boolean
  part: string | null
}

/** The numbers that a student's page needs about the others. */
export interface Headcount {
  /** The students whose pages are in contact with the class. */
  here: number
  /** The students who can answer the current question, or have answered it. */
  asked: number
  /** The votes of the students who are here, in the left and the right half of a split room. */
  awakeVotes: [number, number]
}

interface Board {
  pupils: readonly Student[]
  committee?: object
  excerpt?: Headcount
}

export const isHall = ({ committee, excerpt, pupils }: Board): boolean =>
  committee !== undefined || excerpt !== undefined || pupils.length > MAX_LISTED_STUDENTS

export function headcountOf({ excerpt, pupils }: Board): Headcount {
  if (excerpt !== undefined) return excerpt
  const here = pupils.filter(({ state }) => state === 'here')
  const votesOf = (half: string): number =>
    here.reduce((sum, student) => sum + (student.part === half ? weightOf(student) : 0), 0)
  return {
    here: here.length,
    asked: pupils.filter(({ answered, isSimulated, state }) => answered || (state === 'here' && !isSimulated)).length,
    awakeVotes: [votesOf('left'), votesOf('right')]
  }
}

/** Whether the student votes, and is expected to vote at `height` too. */
export const keepsSeat = (
  { seatUntil = Infinity, votes }: Pick<Student, 'seatUntil' | 'votes'>,
  height: number
): boolean => votes && seatUntil >= height
