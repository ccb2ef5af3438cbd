/** Chooses the students whom an experiment affects, unless the teacher has chosen them. */
import type { ExperimentName } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { keepsSeat } from '#shared/classroom/hall'
import { SIDES, weighSplit } from '#shared/classroom/halves'
import { MIN_VOTING_STUDENTS, readinessOf, weightOf } from '#shared/classroom/readiness'
import type { Electorate } from '#shared/classroom/readiness'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { isQuorum } from '#core/state/worldState'

type Student = Electorate['pupils'][number]
/** Whether validators with the weight `present` can replace all the others. */
type RecoveryTest = (present: number, total: number) => boolean

const keysOf = (students: readonly Student[]): Hex[] => students.map(({ publicKey }) => publicKey)
const votesOf = (students: readonly Student[]): number => students.reduce((sum, each) => sum + weightOf(each), 0)

export interface Choice {
  /** The teacher's choice, not yet validated. */
  who: readonly Hex[] | undefined
  /** The height that the room should reach by the end of the experiment. */
  lastHeight: number
  randomInt: (below: number) => number
  canRecover: RecoveryTest
}

/**
 * @param room lists only the students that the experiment can act on
 * @returns the affected students, or the left half of a partition
 */
export function chooseTargets(
  name: ExperimentName,
  room: Electorate,
  { who, lastHeight, randomInt, canRecover }: Choice
): Result<Hex[]> {
  if (name === 'pause' || name === 'lie' || name === 'campaign') return ok([])
  const present = room.pupils.filter(({ state }) => state === 'here')
  const wanted = new Set(who)
  const chosen = keysOf(present).filter(key => wanted.has(key))
  const remaining = [...present]
  const shuffled = present.map(() => remaining.splice(randomInt(remaining.length), 1)[0]!)
  if (name === 'split') {
    if (present.length < 2) return fail('too-few', 'this experiment needs at least two students to be present')
    // Dealing in order of weight gives the halves about equal votes, and then equal sizes.
    const dealt = keysOf(shuffled.sort((a, b) => weightOf(b) - weightOf(a)).filter((_, i) => i % 2 === 1))
    const left = chosen.length > 0 && chosen.length < present.length ? chosen : dealt
    return ok(room.committee === undefined ? left : withSuccessors(left, room))
  }
  if (chosen.length > 0) return ok(chosen)
  // Those who keep their seats to the end come first in random order, and the others by the time left.
  const lastSeated = (student: Student): number => (keepsSeat(student, lastHeight) ? lastHeight : student.seatUntil!)
  const voters = shuffled.filter(student => weightOf(student) > 0).sort((a, b) => lastSeated(b) - lastSeated(a))
  if (voters.length === 0) return fail('too-few', 'this experiment needs at least one student who is present and votes')
  if (name === 'third') return ok(keysOf(chooseThird(voters, room, canRecover)))
  const tolerated = voters.find(({ publicKey }) => readinessOf(name, room, [publicKey]) === null)
  return ok([(tolerated ?? voters[0]!).publicKey])
}

/**
 * Puts each elected student in the half of the one whose seat it takes, so that a change of seat that
 * is already decided does not move a vote across. A half with a quorum gets all of them, because
 * one may take an empty seat, which can raise the quorum.
 */
function withSuccessors(left: readonly Hex[], room: Electorate): Hex[] {
  const halves = weighSplit(left, room)
  const quorumSide = SIDES.find(side => isQuorum(halves.votes[side], room.voters))
  const students = room.pupils.filter(({ state }) => state === 'here')
  const voters = students.filter(({ votes }) => votes)
  const elected = students.filter(({ votes }) => !votes).sort((a, b) => (a.seatFrom ?? 0) - (b.seatFrom ?? 0))
  const retiring = voters.filter(({ seatUntil }) => seatUntil !== undefined).sort((a, b) => a.seatUntil! - b.seatUntil!)
  const isLeft = (student: Student): boolean => left.includes(student.publicKey)
  const joinsLeft = (student: Student, i: number): boolean =>
    quorumSide === undefined ? isLeft(retiring[i] ?? student) : quorumSide === 'left'
  return keysOf([...voters.filter(isLeft), ...elected.filter((student, i) => joinsLeft(student, i))])
}

/**
 * Takes enough voters to break the quorum, and a spare so that one of them can opt out. It takes no
 * spare if the recovery would then depend on every remaining voter, or if too few would remain to
 * keep their votes.
 */
function chooseThird(voters: readonly Student[], room: Electorate, canRecover: RecoveryTest): Student[] {
  const weightOfFirst = (count: number): number => votesOf(voters.slice(0, count))
  let count = 0
  while (count < voters.length && isQuorum(room.voters - weightOfFirst(count), room.voters)) count++
  const present = weightOfFirst(voters.length) + (room.otherVotes ?? 0)
  const recoversWithout = (taken: number): boolean => canRecover(present - weightOfFirst(taken), room.voters)
  const hasSpare =
    voters.length - count - 1 >= MIN_VOTING_STUDENTS && recoversWithout(count + 2) === recoversWithout(count)
  return voters.slice(0, hasSpare ? count + 1 : count)
}
