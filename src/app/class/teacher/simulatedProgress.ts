/** Works out from the board how far the simulated students are on their way to voting. */
import type { ClassBoard } from '#shared/classroom/classroom'
import { MIN_VOTING_STUDENTS } from '#shared/classroom/readiness'

export interface SimulatedProgress {
  count: number
  voting: number
  /** The students who are not registered yet, and whom the readiness check therefore misses. */
  starting: number
  /** From 0 to 1. Each student passes three steps: it starts, registers and votes. */
  fraction: number
  /** Whether all have registered, but the room is too small for them to become validators. */
  lacksVoters: boolean
}

export function simulatedProgress({ pupils, simulated }: Pick<ClassBoard, 'pupils' | 'simulated'>): SimulatedProgress {
  const registered = pupils.filter(({ votes, votesSoon }) => votes || votesSoon)
  const started = pupils.filter(({ isSimulated }) => isSimulated).length
  const ready = registered.filter(({ isSimulated }) => isSimulated)
  const voting = ready.filter(({ votes }) => votes).length
  const count = simulated?.count ?? 0
  return {
    count,
    voting,
    starting: count - ready.length,
    fraction: count === 0 ? 1 : (started + ready.length + voting) / (3 * count),
    lacksVoters: ready.length === count && voting < count && registered.length < MIN_VOTING_STUDENTS
  }
}
