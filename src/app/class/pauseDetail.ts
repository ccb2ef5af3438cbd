/** Says what a paused class is waiting for, and who can end the pause. */
import type { ClassBoard, ClassPause, ClassStudent } from '#shared/classroom/classroom'
import { pauseText as text } from '../i18n/class/pausedRoom.ts'

const sentences = (...parts: string[]): string => parts.filter(part => part !== '').join(' ')
const votesOf = ({ weight = 1 }: ClassStudent): number => weight

/** Whether the student can bring the node back by waking the device. */
const isAsleep = ({ blocked, isSimulated, part, state }: ClassStudent): boolean =>
  state !== 'here' && blocked === undefined && isSimulated !== true && part !== 'out'

/** Returns how many of these students hold the votes, whichever they are, or null if all of them do not. */
function countHolding(votes: number, students: readonly ClassStudent[]): number | null {
  const lightestFirst = students.map(votesOf).sort((a, b) => a - b)
  let held = 0
  for (const [index, weight] of lightestFirst.entries()) {
    held += weight
    if (held >= votes) return index + 1
  }
  return null
}

export function pauseDetail(pause: ClassPause, board: ClassBoard, namesHidden = false): string {
  if (pause.isDiskFull) return text.diskFull
  if (pause.cause !== undefined) return text.causes[pause.cause]
  const { missing, returned = [] } = pause
  const absence = (names: readonly string[]): string =>
    namesHidden ? text.missingCount(names.length) : text.missing(names)
  if (returned.length > 0) {
    const { afterReturn } = text
    const back = namesHidden ? afterReturn.count(returned.length) : afterReturn.names(returned)
    const absent = missing.filter(name => !returned.includes(name))
    return sentences(back, afterReturn.why, absence(absent), afterReturn.teacherCan)
  }
  if (board.excerpt !== undefined) return text.seeProjector

  // A busy or reconnecting node drops in and out of `missing`. Its page keeps reporting, so it is not named.
  const awake = board.pupils.filter(({ part, state }) => state === 'here' && part !== 'out')
  const absent = missing.filter(name => !awake.some(student => student.name === name))
  const asleep = board.pupils.filter(student => absent.includes(student.name) && isAsleep(student))
  const names = asleep.map(({ name }) => name)
  const present = board.pupils
    .filter(({ name, votes }) => votes && !absent.includes(name))
    .reduce((sum, student) => sum + votesOf(student), board.otherVotes ?? 0)
  const lacking = (pause.votesToResume ?? board.needed) - present
  const request = names.length === 0 ? '' : namesHidden ? text.unlockAll(names.length) : text.unlock(names)
  if (absent.length === 0 || lacking <= 0) return sentences(text.enoughPresent, request)
  const enough = countHolding(lacking, asleep)
  return enough === null
    ? sentences(request, absence(absent.filter(name => !names.includes(name))), text.resumes)
    : sentences(request, text.suffice(enough, asleep.length))
}
