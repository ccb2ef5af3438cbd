/**
 * Derives the text of the class views from the class's shared state (the board). The correct answer
 * to a question always comes from the host's verdict and is never fixed in advance.
 */
import type { ClassBoard, ClassPause, ClassStudent, Experiment, Outcome } from '../../../bridge/classroom'
import { weightOf } from '../../../core/classroom/readiness'
import { classText as c } from '../../i18n/classroom'
import { pauseText } from '../../i18n/pausedRoom'
import { blockedStudentsText } from '../../i18n/serverLink'
import { familyName } from '../../ui/familyText'
import { presentStudents } from './presentStudents'
import { isolate } from '../../../core/text/direction'

interface Headline {
  heading: string
  more: string
}

/** Returns the index of the option that the experiment has confirmed, or null if there is none. */
export const correctAnswer = ({ verdict }: Outcome): number | null =>
  verdict?.state === 'conclusive' ? verdict.answer : null

export function resultText(outcome: Outcome): Headline {
  const { hitVotes, needed, verdict, voters } = outcome
  const { results } = c
  if (verdict === undefined) return { heading: results.notVerified, more: results.unverified }
  if (verdict.state === 'checking') return { heading: results.checking, more: results.checkingMore }
  if (verdict.state === 'inconclusive') return { heading: results.inconclusive, more: results.reasons[verdict.reason] }
  return {
    heading: results.findings[verdict.finding],
    more: results.explanations[verdict.finding]({ all: voters, needed, others: voters - (hitVotes ?? outcome.hit) })
  }
}

/** Says what a recovery checkpoint has done during the experiment, or returns null without one. */
export const recoveryText = ({ hadCheckpoint, validatorsLeft }: Experiment): string | null =>
  hadCheckpoint !== true ? null : validatorsLeft === 1 ? c.live.recoveredAlone : c.live.recovered

function experimentText(experiment: Experiment, board: ClassBoard): Headline {
  const { convicted, lostTurns, name } = experiment
  const { now, nowMore } = c.experiments[name]
  const { live } = c
  const targets = board.pupils.filter(({ part }) => part === 'out' || part === 'slow' || part === 'liar')
  const isCaught = (convicted ?? 0) > 0
  if (targets.length === 0 && isCaught) return { heading: c.results.findings.caught, more: live.caught }
  if (targets.length === 0)
    return name === 'split' || name === 'pause' || name === 'lie'
      ? { heading: now, more: nowMore }
      : { heading: live.optedOut, more: '' }
  const who = targets.length === 1 && !board.namesHidden ? isolate(targets[0]!.name) : live.students(targets.length)
  if (name === 'lie')
    return isCaught
      ? { heading: live.caughtEquivocating(who), more: live.caught }
      : { heading: live.equivocates(who), more: live.uncaught }
  if (name === 'slow')
    return { heading: live.slow(who, targets.length), more: (lostTurns ?? 0) > 0 ? live.lostTurn : nowMore }
  return { heading: live.out(who, targets.length), more: recoveryText(experiment) ?? nowMore }
}

/** Whether a half of the split room (0 is the left) holds a quorum only with its sleeping devices. */
export function isQuorumAsleep(board: ClassBoard, half: number): boolean {
  const awake = presentStudents(board).filter(({ part }) => part === (half === 0 ? 'left' : 'right'))
  const votes = board.experiment?.halves?.[half]?.voters ?? 0
  return votes >= board.needed && awake.reduce((sum, student) => sum + weightOf(student), 0) < board.needed
}

/** Returns the main heading and its subtitle, shared by all screens of a class. */
export function headline(board: ClassBoard): Headline {
  const { experiment, isOver, outcome, question } = board
  if (isOver) return { heading: c.over, more: c.overMore }
  if (experiment !== null) return experimentText(experiment, board)
  if (outcome !== null) return resultText(outcome)
  if (question !== null) return { heading: question.text, more: '' }
  return { heading: c.here(presentStudents(board).length), more: board.address === '' ? c.anotherTab : c.open }
}

/** Says how many of the students who are here vote. */
export function voterCountText(board: ClassBoard): string {
  const present = presentStudents(board)
  const voting = c.voting(present.filter(({ votes }) => votes).length, present.length)
  const simulated = present.filter(({ isSimulated }) => isSimulated).length
  const count = simulated === 0 ? voting : `${voting}. ${c.simulatedCount(simulated)}`
  const isServerAlone = board.voters === 1 && !board.pupils.some(({ votes }) => votes)
  return isServerAlone ? `${count}. ${c.serverAlone}.` : `${count}.`
}

export const rulesText = ({ blockIntervalMs, family }: ClassBoard): string =>
  c.rulesInForce(familyName(family), blockIntervalMs)

/** Says how many students have answered, of those who are here or answered before they left. */
export function answeredText({ pupils, question }: ClassBoard): string {
  const asked = pupils.filter(({ answered, isSimulated, state }) => answered || (state === 'here' && !isSimulated))
  return c.answered(question?.answers ?? 0, asked.length)
}

/** Describes which validators are missing from a paused room and what ends the pause. */
export function pauseDetail({ missing, returned = [] }: ClassPause, namesHidden = false): string {
  const { afterReturn } = pauseText
  const absent = missing.filter(name => !returned.includes(name))
  const absence = namesHidden ? pauseText.missingCount(absent.length) : pauseText.missing(absent)
  if (returned.length === 0) return `${absence} ${pauseText.resumes}`.trim()
  const back = namesHidden ? afterReturn.count(returned.length) : afterReturn.names(returned)
  return `${back} ${afterReturn.why} ${absence} ${afterReturn.teacherCan}`.replace('  ', ' ')
}

/** Explains why the class view has stopped updating and how to recover. */
export const connectionLostText = ({ address }: ClassBoard): string => (address === '' ? c.lostTab : c.lost)

/** Returns a short label for a student's current state. */
export function stateText(student: ClassStudent, { question, experiment, outcome, tally }: ClassBoard): string {
  const { states } = c
  if (student.isExcluded === true) return states.excluded
  if (student.part === 'out' || student.part === 'slow' || student.part === 'liar') return states[student.part]
  const showsVote = experiment !== null && tally !== undefined
  if (showsVote && student.voted === true) return `✓ ${states.voted}`
  if (student.blocked !== undefined) return blockedStudentsText.shortState
  if (student.state !== 'here') return states[student.state]
  if (showsVote) return student.voted === false ? states.missing : states.noVote
  if (!student.isSimulated && question !== null && question.counts === null && experiment === null && outcome === null)
    return student.answered ? `✓ ${states.answered}` : states.thinking
  return student.votes ? states.votes : states.noVote
}

export const eyesOf = ({ part, state }: ClassStudent): 'open' | 'closed' | 'crossed' =>
  part === 'out' ? 'crossed' : state === 'here' ? 'open' : 'closed'
