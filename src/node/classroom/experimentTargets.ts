/** Chooses the students whom an experiment affects, unless the teacher has chosen them. */
import type { ExperimentName } from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import { readinessOf, weightOf } from '../../core/classroom/readiness'
import type { Electorate } from '../../core/classroom/readiness'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { isQuorum } from '../../core/state/worldState'

type Student = Electorate['pupils'][number]

const keysOf = (students: readonly Student[]): Hex[] => students.map(({ publicKey }) => publicKey)

/**
 * @param who the teacher's choice, not yet validated
 * @returns the affected students, or the left half of a partition
 */
export function chooseTargets(
  name: ExperimentName,
  room: Electorate,
  who: unknown,
  randomInt: (below: number) => number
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
  if (name === 'third') return ok(keysOf(enoughToBreakQuorum(voters, room.voters)))
  const tolerated = voters.find(({ publicKey }) => readinessOf(name, room, [publicKey]) === null)
  return ok([(tolerated ?? voters[0]!).publicKey])
}

function enoughToBreakQuorum(voters: readonly Student[], total: number): Student[] {
  const taken: Student[] = []
  let left = total
  for (const voter of voters) {
    if (!isQuorum(left, total)) break
    taken.push(voter)
    left -= weightOf(voter)
  }
  return taken
}
