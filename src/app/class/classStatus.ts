/** The state of a class in words, and what it needs next. The teacher's screen and the projector both use it. */
import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
import { headcountOf } from '#shared/classroom/hall'
import { readinessOf } from '#shared/classroom/readiness'
import { classText } from '../i18n/class/classroom.ts'
import { hallText } from '../i18n/class/hall.ts'
import { presentStudents } from './presentStudents.ts'

/** A student whose phone is locked has joined, but is not here. */
export function attendanceText(board: ClassBoard): string {
  const { here } = headcountOf(board)
  return here < board.pupils.length ? classText.joined(board.pupils.length) : classText.here(here)
}

const isAsleep = ({ blocked, state }: ClassStudent): boolean => state !== 'here' && blocked === undefined

/** Counts the devices that their students could wake. */
export const lockedCount = ({ pupils }: ClassBoard): number =>
  pupils.filter(student => isAsleep(student) && !student.isSimulated).length

/** Whether too few devices vote for an experiment, and some are locked. */
export function needsUnlocking(board: ClassBoard): boolean {
  const obstacle = readinessOf('out', board)?.obstacle
  return (obstacle === 'too-few-voters' || obstacle === 'seats-absent') && lockedCount(board) > 0
}

/**
 * Says who votes on blocks, including the server, so that the numbers agree with a block's votes. It speaks of devices,
 * because students who "vote" would seem to be answering a question. The total is everyone who has joined the lesson.
 */
export function voterCountText(board: ClassBoard): string {
  const { committee, experiment, otherVotes = 0, pupils, server, voters } = board
  const present = presentStudents(board)
  const seated = pupils.filter(({ votes }) => votes).length
  const isServerAlone = voters === 1 && seated === 0
  const sentences: string[] = []
  if (committee !== undefined) {
    const waiting = pupils.filter(({ isWaiting }) => isWaiting).length
    sentences.push(hallText.counts(seated, committee.holders.includes(server.publicKey), waiting))
  } else if (present.length > 0) {
    const voting = present.filter(({ part, votes }) => votes && part !== 'out').length
    const isOutsideSplit = experiment?.halves?.every(({ hasServer }) => !hasServer) === true
    const isServerSuspended = isOutsideSplit || experiment?.name === 'pause'
    const hostVotes = otherVotes > 0 && !isServerAlone && !isServerSuspended
    const host = board.address === '' ? 'hosting tab' : 'server'
    sentences.push(classText.voting(voting, pupils.length, hostVotes ? host : null))
  }
  const simulated = present.filter(({ isSimulated }) => isSimulated).length
  if (simulated > 0) sentences.push(classText.simulatedCount(simulated))
  if (isServerAlone) sentences.push(classText.serverAlone)
  const asleep = pupils.filter(isAsleep).length
  // The sleepers of a hall have been counted already, on the committee or among those who wait.
  if (asleep > 0)
    sentences.push(committee ? hallText.asleepAmong(asleep, pupils.length) : classText.asleepCount(asleep))
  const blocked = pupils.filter(student => student.state !== 'here' && student.blocked !== undefined).length
  if (blocked > 0 && committee === undefined) sentences.push(classText.blockedCount(blocked))
  return sentences.map(sentence => `${sentence}.`).join(' ')
}
