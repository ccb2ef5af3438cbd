/** Chooses the students whom an experiment affects, unless the teacher has chosen them. */
import type { ExperimentName } from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import { MIN_VOTING_STUDENTS, readinessOf, weightOf } from '../../core/classroom/readiness'
import type { Electorate } from '../../core/classroom/readiness'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { isQuorum } from '../../core/state/worldState'

type Student = Electorate['pupils'][number]
/** Whether validators with the weight `present` can replace all the others. */
type RecoveryTest = (present: number, total: number) => boolean

const keysOf = (students: readonly Student[]): Hex[] => students.map(({ publicKey }) => publicKey)

/**
 * @param who the teacher's choice, not yet validated
 * @returns the affected students, or the left half of a partition
 */
export function chooseTargets(
  name: ExperimentName,
  room: Electorate,
  who: unknown,
  randomInt: (below: number) => number,
  canRecover: RecoveryTest
): Result<Hex[]> {
  if (name === 'pause' || name === 'lie') return ok([])
  const present = room.pupils.filter(({ state }) => state === 'here')
  const chosen = keysOf(present).filter(key => Array.isArray(who) && who.includes(key))
  const remaining = [...present]
  const shuffled = present.map(() => remaining.splice(randomInt(remaining.length), 1)[0]!)
  if (name === 'split') {
    if (present.length < 2) return fail('too-few', 'this experiment needs at least two students to be present')
    if (chosen.length > 0 && chosen.length < present.length) return ok(chosen)
    // Dealing in order of weight gives the halves about equal votes, and then equal sizes.
    return ok(keysOf(shuffled.sort((a, b) => weightOf(b) - weightOf(a)).filter((_, i) => i % 2 === 1)))
  }
  if (chosen.length > 0) return ok(chosen)
  const voters = shuffled.filter(student => weightOf(student) > 0)
  if (voters.length === 0) return fail('too-few', 'this experiment needs at least one student who is present and votes')
  if (name === 'third') return ok(keysOf(chooseThird(voters, room, canRecover)))
  const tolerated = voters.find(({ publicKey }) => readinessOf(name, room, [publicKey]) === null)
  return ok([(tolerated ?? voters[0]!).publicKey])
}

/**
 * Takes enough voters to break the quorum, and a spare so that one of them can opt out. It takes no
 * spare if the recovery would then depend on every remaining voter, or if too few would remain to
 * keep their votes.
 */
function chooseThird(voters: readonly Student[], room: Electorate, canRecover: RecoveryTest): Student[] {
  const weightOfFirst = (count: number): number =>
    voters.slice(0, count).reduce((sum, voter) => sum + weightOf(voter), 0)
  let count = 0
  while (count < voters.length && isQuorum(room.voters - weightOfFirst(count), room.voters)) count++
  const present = weightOfFirst(voters.length) + (room.otherVotes ?? 0)
  const recoversWithout = (taken: number): boolean => canRecover(present - weightOfFirst(taken), room.voters)
  const hasSpare =
    voters.length - count - 1 >= MIN_VOTING_STUDENTS && recoversWithout(count + 2) === recoversWithout(count)
  return voters.slice(0, hasSpare ? count + 1 : count)
}
