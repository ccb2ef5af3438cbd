/**
 * Derives the text of the class views from the class's shared state (the board). The correct answer
 * to a question always comes from the host's verdict and is never fixed in advance.
 */
import type { ClassBoard, ClassStudent, Experiment, Outcome } from '#shared/classroom/classroom'
import { partsOf } from '#shared/classroom/questionParts'
import { headcountOf } from '#shared/classroom/hall'
import { classText } from '../i18n/class/classroom.ts'
import { hallText } from '../i18n/class/hall.ts'
import { rosterText } from '../i18n/class/roster.ts'
import { blockedStudentsText } from '../i18n/class/serverLink.ts'
import { describeRules } from '../ui/familyText.ts'
import { attendanceText, needsUnlocking } from './classStatus.ts'
import { isolate } from '#core/text/direction'

interface Headline {
  heading: string
  more: string
}

/** Returns the index of the option that the experiment has confirmed, or null if there is none. */
export const correctAnswer = ({ verdict }: Outcome): number | null =>
  verdict?.state === 'conclusive' ? verdict.answer : null

export function resultText(outcome: Outcome): Headline {
  const { hitVotes, needed, verdict, voters } = outcome
  const { results } = classText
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
  hadCheckpoint !== true ? null : validatorsLeft === 1 ? classText.live.recoveredAlone : classText.live.recovered

/** Returns the name of the half in which the server votes, or null if it is in neither. */
export const serverHalfOf = ({ halves }: Pick<Experiment, 'halves'>): string | null =>
  classText.halves.find((_, i) => halves?.[i]?.hasServer === true) ?? null

function splitText(experiment: Experiment, { committee }: ClassBoard): Headline {
  const { now, nowMore } = classText.experiments.split
  const half = serverHalfOf(experiment)
  if (committee === undefined)
    return { heading: now, more: half === null ? nowMore : classText.serverInSplit.running(half) }
  return { heading: hallText.split, more: half === null ? hallText.splitMore : hallText.splitWithServer(half) }
}

function experimentText(experiment: Experiment, board: ClassBoard): Headline {
  const { convicted, lostTurns, name } = experiment
  const { now, nowMore } = classText.experiments[name]
  const { live } = classText
  if (name === 'split') return splitText(experiment, board)
  const targets = board.pupils.filter(({ part }) => part === 'out' || part === 'slow' || part === 'liar')
  const isCaught = (convicted ?? 0) > 0
  if (targets.length === 0 && isCaught) return { heading: classText.results.findings.caught, more: live.caught }
  if (targets.length === 0)
    return name === 'pause' || name === 'lie' || name === 'campaign'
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

/** Says why a half of the split room (0 is the left) cannot use its quorum. Returns null if it can, or has none. */
export function quorumHindrance(board: ClassBoard, half: number): string | null {
  const { anchor, experiment, needed, serverVotes } = board
  const { hasServer = false, voters = 0 } = experiment?.halves?.[half] ?? {}
  if (voters < needed) return null
  const lacksAnchor = serverVotes === undefined ? anchor === 'seated' : !hasServer
  if (lacksAnchor) return classText.needsAnchor
  const awakeVotes = headcountOf(board).awakeVotes[half]! + (serverVotes ?? 0)
  return awakeVotes < needed ? classText.quorumAsleep(needed) : null
}

/** Returns the main heading and its subtitle, shared by all screens of a class. */
export function headline(board: ClassBoard): Headline {
  const { experiment, isOver, outcome, question } = board
  if (isOver) return { heading: classText.over, more: classText.overMore }
  if (experiment !== null) return experimentText(experiment, board)
  if (outcome !== null) return resultText(outcome)
  if (question !== null) {
    const more = question.about === 'split' && board.serverVotes !== undefined ? classText.serverInSplit.predicted : ''
    return { heading: partsOf(question.text).heading, more }
  }
  const howToJoin = board.address === '' ? classText.anotherTab : classText.open
  const invitation = board.isClosed === true ? classText.closed : howToJoin
  return { heading: attendanceText(board), more: needsUnlocking(board) ? classText.unlock : invitation }
}

export const rulesText = ({ blockIntervalMs, family }: ClassBoard): string =>
  classText.rulesInForce(describeRules({ family, mode: '' }), blockIntervalMs)

/** Says how many students have answered, of those who are here or answered before they left. */
export const answeredText = (board: ClassBoard): string =>
  classText.answered(board.question?.answers ?? 0, headcountOf(board).asked)

/** Explains why the class view has stopped updating and how to recover. */
export const connectionLostText = ({ address }: ClassBoard): string =>
  address === '' ? classText.lostTab : classText.lost

/** Returns a short label for a student's current state. */
export function stateText(student: ClassStudent, { question, experiment, outcome, tally }: ClassBoard): string {
  const { states } = classText
  if (student.isExcluded === true) return states.excluded
  if (student.part === 'out' || student.part === 'slow' || student.part === 'liar') return states[student.part]
  const showsVote = experiment !== null && tally !== undefined
  if (showsVote && student.voted === true) return `✓ ${states.voted}`
  if (student.blocked !== undefined) return blockedStudentsText.shortState
  // The class cannot tell a phone that has been locked for long from a page that was closed.
  if (student.state !== 'here') return states.asleep
  const noVote = student.isWaiting === true ? hallText.waiting : states.noVote
  if (showsVote) return student.voted === false ? states.missing : noVote
  if (!student.isSimulated && question !== null && question.counts === null && experiment === null && outcome === null)
    return student.answered ? `✓ ${states.answered}` : states.thinking
  return student.votes ? states.votes : noVote
}

/** Whether blocks become final on schedule, so that a height can be turned into a time. */
export const keepsPace = ({ experiment, paused }: ClassBoard): boolean =>
  paused == null && experiment?.name !== 'split' && experiment?.name !== 'pause'

/** Returns the expected time from the board's newest final block to the block at `height`. */
export const msUntil = (height: number, { blockIntervalMs, blocks }: ClassBoard): number =>
  Math.max(0, height - (blocks.at(-1)?.height ?? height)) * blockIntervalMs

/** Returns a student's state for the teacher's list, which also says when a turn begins or ends. */
export function listedStateText(student: ClassStudent, board: ClassBoard): string {
  if (student.lacksNode === true) return rosterText.noNode
  const state = stateText(student, board)
  const { seatFrom, seatUntil } = student
  if (!keepsPace(board)) return state
  if (state === classText.states.votes && seatUntil !== undefined) return hallText.seatLeft(msUntil(seatUntil, board))
  return state === hallText.waiting && seatFrom !== undefined ? hallText.seatIn(msUntil(seatFrom, board)) : state
}

/** Describes the server's node as a student, for the views that show it among them. */
export const serverAsStudent = ({ server, serverVotes }: ClassBoard): ClassStudent => ({
  ...server,
  name: classText.serverName(server.name),
  state: 'here',
  votes: server.voted !== undefined || serverVotes !== undefined,
  answered: false,
  part: null
})

export const eyesOf = ({ part, state }: ClassStudent): 'open' | 'closed' | 'crossed' =>
  part === 'out' ? 'crossed' : state === 'here' ? 'open' : 'closed'
