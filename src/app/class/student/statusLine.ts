/** Chooses the one thing that a user who is busy with something else most needs to know about the class and the node. */
import type { ClassBoard, ClassStudent, Experiment, MatchView, OwnEntry } from '#shared/classroom/classroom'
import { classText } from '#app/i18n/class/classroom'
import { statusLineText as text } from '#app/i18n/class/statusLine'
import type { Condition } from '#app/room/nodeCondition'
import type { StatusLine } from '../../session/appView.svelte.ts'
import { quorumHindrance } from '../boardText.ts'
import { letterOf } from '../questions/letterOf.ts'
import type { Student } from './student.svelte.ts'

export type LineFacts = Pick<
  Student,
  | 'board'
  | 'me'
  | 'vote'
  | 'mayLock'
  | 'isInClass'
  | 'isRemoved'
  | 'isPenalised'
  | 'isQuestionOpen'
  | 'answer'
  | 'awaitsServer'
> & { client: Pick<Student['client'], 'follows' | 'lostSince' | 'ownEntry' | 'refusal'> }

/** A line whose button is the usual one unless it has its own. */
type Line = Omit<StatusLine, 'button'> & Partial<StatusLine>

const warn = (words: string): Line => ({ text: words, tone: 'warn' })
const plain = (words: string): Line => ({ text: words, tone: 'plain' })

function experimentLine({ halves, name }: Experiment, board: ClassBoard, { part }: ClassStudent): Line {
  const { experiment } = text
  if (name === 'pause') return warn(experiment.pause)
  if (part === 'out' || part === 'slow' || part === 'liar') return warn(experiment[part])
  if (halves === null) return plain(experiment.other(classText.experiments[name].name))
  if (part === null) return warn(experiment.neitherHalf)
  const half = part === 'left' ? 0 : 1
  const hasQuorum = halves[half].voters >= board.needed && quorumHindrance(board, half) === null
  return { text: experiment.half(classText.halves[half], hasQuorum), tone: hasQuorum ? 'plain' : 'warn' }
}

function matchLine({ phase, round }: MatchView, entry: OwnEntry | undefined): Line {
  if (phase === 'playing') return plain(text.match.playing(round))
  if (phase !== 'open') return { ...plain(text.match.ranked(round)), button: text.buttons.ranking }
  const button = text.buttons.handIn
  if (entry === undefined) return { ...plain(text.match.open(round)), button }
  return { ...(entry.problem === undefined ? plain(text.match.handedIn(round)) : warn(text.match.fails)), button }
}

/** Returns what goes before the node's own problems, or null. */
function classLine(student: LineFacts): Line | null {
  const { answer, awaitsServer, board, client, isPenalised, isQuestionOpen, isRemoved, me } = student
  if (client.refusal !== null) return warn(text.refused)
  if (isRemoved) return warn(text.removed)
  if (board === null || me === null) return isPenalised ? warn(text.excluded) : null
  if (isPenalised) return { ...warn(text.excluded), button: text.buttons.rejoin }
  if (client.lostSince !== null) return warn(awaitsServer ? text.awaitsServer : text.lost)
  if (board.isOver) return plain(text.over)
  if (isQuestionOpen && answer === null) return { ...plain(text.question), button: text.buttons.answer }
  if (board.experiment !== null)
    return client.follows ? experimentLine(board.experiment, board, me) : plain(text.experiment.stepped)
  return board.paused ? warn(text.paused) : null
}

function voteLine({ answer, board, client, isQuestionOpen, mayLock, vote }: LineFacts): Line {
  if (vote?.isTurnNear === true) return warn(text.turnIsNear)
  if (isQuestionOpen && answer !== null) return plain(text.answered(letterOf(answer)))
  if (board?.outcome) return plain(text.result)
  if (board?.match?.isShown === true) return matchLine(board.match, client.ownEntry)
  if (vote?.state === 'votes') return { text: mayLock ? text.keepScreenOn : text.vote.votes, tone: 'good' }
  return plain(text.vote[vote?.state ?? 'not'])
}

export function statusLine(student: LineFacts, problem: Condition['kind']): StatusLine {
  const problemText = text.problems[problem]
  const line = classLine(student) ?? (problemText === undefined ? voteLine(student) : warn(problemText))
  return { button: student.isInClass ? text.buttons.class : text.buttons.node, ...line }
}
