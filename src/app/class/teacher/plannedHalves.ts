/** Keeps the planned halves of a split up to date while students join, fall asleep and gain votes. */
import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { SIDES, smallerHalf, weighHalves } from '#shared/classroom/halves'
import type { HalfSize, Side } from '#shared/classroom/halves'
import { weightOf } from '#shared/classroom/readiness'

type Student = Pick<ClassStudent, 'publicKey' | 'votes' | 'weight'>
type Room = Pick<ClassBoard, 'needed' | 'serverVotes'>
export type Plan = ReadonlyMap<Hex, Side>

export const votesOf = (students: readonly Student[]): number =>
  students.reduce((sum, student) => sum + weightOf(student), 0)

export const membersOf = <T extends Student>(side: Side, plan: Plan, students: readonly T[]): T[] =>
  students.filter(({ publicKey }) => plan.get(publicKey) === side)

function sizeOf(side: Side, plan: Plan, students: readonly Student[]): HalfSize {
  const members = membersOf(side, plan, students)
  return { votes: votesOf(members), students: members.length }
}

/**
 * Gives a half to each student who has none, and moves nobody. Those with the most votes come first.
 * @param room if one half is a quorum of it, the newcomers join it, so that it stays a quorum
 */
export function withNewcomers(plan: Plan, students: readonly Student[], room?: Room): Plan {
  const sizes = { left: sizeOf('left', plan, students), right: sizeOf('right', plan, students) }
  const { votes } = weighHalves({ left: sizes.left.votes, right: sizes.right.votes }, room?.serverVotes)
  const quorumSide = room && SIDES.find(side => votes[side] >= room.needed)
  const newcomers = students.filter(({ publicKey }) => !plan.has(publicKey)).sort((a, b) => weightOf(b) - weightOf(a))
  const extended = new Map(plan)
  for (const student of newcomers) {
    const side = quorumSide ?? smallerHalf(weightOf(student), each => sizes[each])
    extended.set(student.publicKey, side)
    sizes[side].votes += weightOf(student)
    sizes[side].students++
  }
  return extended
}

/** Returns even halves of exactly these students. A student changes sides only if that makes the halves more even. */
export function evenHalves(plan: Plan, students: readonly Student[]): Plan {
  const extended = withNewcomers(plan, students)
  const even = new Map(students.map(({ publicKey }) => [publicKey, extended.get(publicKey)!]))
  for (;;) {
    const mover = studentToMove(even, students)
    if (mover === undefined) return even
    even.set(mover.publicKey, even.get(mover.publicKey) === 'left' ? 'right' : 'left')
  }
}

/** Voters even out the votes, and then the others even out the numbers of students. */
function studentToMove(plan: Plan, students: readonly Student[]): Student | undefined {
  const left = sizeOf('left', plan, students)
  const right = sizeOf('right', plan, students)
  const leadOfHalf = ({ publicKey }: Student, measure: keyof HalfSize): number =>
    plan.get(publicKey) === 'left' ? left[measure] - right[measure] : right[measure] - left[measure]
  return (
    students.findLast(student => weightOf(student) > 0 && leadOfHalf(student, 'votes') > weightOf(student)) ??
    students.findLast(student => weightOf(student) === 0 && leadOfHalf(student, 'students') > 1)
  )
}

/**
 * Gives the new holder of each seat the half of its previous holder, so that the halves keep their sizes.
 * @param before the latest holder of each seat
 */
export function withSuccessors(plan: Plan, before: readonly (Hex | null)[], holders: readonly (Hex | null)[]): Plan {
  const inherited = new Map(plan)
  for (const [seat, holder] of holders.entries()) {
    const side = plan.get(before[seat] ?? '')
    if (holder !== null && side !== undefined) inherited.set(holder, side)
  }
  return inherited
}
