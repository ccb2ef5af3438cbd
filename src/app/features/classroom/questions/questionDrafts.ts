/** Decides which lines of a text are questions, and which are their answers. */
import { asks, isFirstLetter, isNumber, readAnswer, readAnswerKey, readQuestion } from './textLines'
import type { AnswerLine, TextLine } from './textLines'

/** A question as it was typed, not yet checked. */
export interface Draft {
  line: number
  text: string
  /** Whether a number or "Q:" precedes it. */
  isAnnounced: boolean
  /** Whether this can only be a question. Otherwise it is a heading, unless answers follow. */
  isCertain: boolean
  answers: (AnswerLine & { line: number })[]
  /** What its line "Answer: …" names. */
  key?: { line: number; text: string }
}

/** A remark for the teacher, or a caption above the answers. */
const REMARK = /^(?:(?:explanation|feedback|rationale|notes?) ?:|(?:answers?|options|choices) ?:$|\/\/ )/i

/** A line on which a student would write, such as "Name: ____". */
const FORM_FIELD = /^(?:(?:student )?(?:name|date|class|id|section|score)(?: ?:[ _.]*| _[ _]*))+$/i
const isRemark = ({ text }: TextLine): boolean => REMARK.test(text) || FORM_FIELD.test(text)

/** A title that no blank line separates from the first question. */
const TITLE = /^[^.?]*\b(?:quiz|lecture|lesson|week|chapter|part|section|questions)\b[^.?]*$/i

const expectsAnswers = (text: string): boolean => asks(text) || /(?:[:…]|\.\.\.)$/.test(text)
const hasLetter = (answer?: AnswerLine): boolean => answer?.label != null && !isNumber(answer.label)
const isListed = (answer?: AnswerLine): boolean => answer?.label != null || answer?.hasBullet === true
const isMarked = ({ isTicked, leadingStars }: AnswerLine): boolean => isTicked || leadingStars > 0

/** @returns the drafts, and the numbers of the lines that are remarks */
export function draftsOf(allLines: readonly TextLine[]): { drafts: Draft[]; remarks: number[] } {
  const lines = allLines.filter(line => !isRemark(line))
  const drafts: Draft[] = []
  for (const [i, line] of lines.entries()) {
    const open = drafts.at(-1)?.key === undefined ? drafts.at(-1) : undefined
    const last = open?.answers.at(-1)
    const key = readAnswerKey(line.text)
    const answer = { ...readAnswer(line.text, hasLetter(last)), line: line.number }
    const role = open === undefined ? 'question' : roleOf(line, answer, open, lines.slice(i + 1, i + 3))
    if (open !== undefined && key !== null) open.key = { line: line.number, text: key }
    else if (role === 'question') drafts.push(draftOf(line, answer, open))
    else if (role === 'answer') addAnswer(open!, answer)
    else if (last === undefined) extendQuestion(open!, line.text)
    else Object.assign(last, continued(last, answer))
  }
  return { drafts, remarks: allLines.filter(isRemark).map(({ number }) => number) }
}

type Role = 'question' | 'answer' | 'continuation'

/** Decides whether a line begins a question, is an answer to the draft, or continues the line above. */
function roleOf(line: TextLine, answer: AnswerLine, draft: Draft, following: readonly TextLine[]): Role {
  const last = draft.answers.at(-1)
  const [nextLine] = following
  const next = nextLine && readAnswer(nextLine.text, hasLetter(last))
  const question = readQuestion(line.text)
  if (isNumber(answer.label)) {
    const opensList = isFirstLetter(next?.label ?? null) || next?.label === '1' || next?.hasBullet === true
    const isFirst = last === undefined && answer.label === '1' && next?.label === '2'
    const isNext = Number(answer.label) === Number(last?.label ?? NaN) + 1 && !line.startsBlock && !opensList
    return (isFirst || isNext) && !asks(answer.text) ? 'answer' : 'question'
  }
  if (question.isAnnounced || /^#+ /.test(line.text)) return 'question'
  if (hasLetter(answer)) return 'answer'
  if (asks(question.text) && line.text.startsWith('**')) return 'question'
  if (answer.hasBullet || isMarked(answer)) {
    const isAboveIndented = isListed(next) && (nextLine?.indent ?? 0) > line.indent + 1
    // A lone "A. Turing" begins no list.
    const isAboveLetters = isFirstLetter(next?.label ?? null) && hasLetter(readAnswer(following[1]?.text ?? '', true))
    const isOuterItem = isAboveIndented || isAboveLetters
    return isOuterItem ? 'question' : 'answer'
  }
  if (draft.text === '') return 'continuation'
  if (last === undefined) return roleBeforeAnswers(line, draft, isListed(next))
  if (line.startsBlock) return 'question'
  if (isListed(last)) {
    const interruptsLetters = hasLetter(next) && !isFirstLetter(next!.label)
    const startsQuestion = asks(line.text) || (isListed(next) && !isNumber(next!.label) && !nextLine!.startsBlock)
    return interruptsLetters || (/^\p{Ll}/u.test(line.text) && !startsQuestion) ? 'continuation' : 'question'
  }
  const leavesAnswers = following.length === 2 && following.every(({ startsBlock }) => !startsBlock)
  const isComplete = draft.answers.length > 1 || asks(draft.text)
  return isComplete && expectsAnswers(line.text) && leavesAnswers ? 'question' : 'answer'
}

/** Decides about a plain line below a draft that has no answers yet, and so may be only a title. */
function roleBeforeAnswers(line: TextLine, draft: Draft, isAboveList: boolean): Role {
  if (asks(draft.text)) return asks(line.text) || (line.startsBlock && isAboveList) ? 'question' : 'answer'
  if (draft.isAnnounced) return asks(line.text) ? 'continuation' : 'answer'
  if (asks(line.text)) {
    // A sentence that leads up to a question ends in punctuation, and a wrapped one continues in lower case.
    const startsAfresh = /[\p{L}\p{N}]$/u.test(draft.text) && /^\p{Lu}\p{Ll}/u.test(line.text)
    return line.startsBlock || startsAfresh || TITLE.test(draft.text) ? 'question' : 'continuation'
  }
  if (!line.startsBlock || expectsAnswers(draft.text)) return 'answer'
  // After a blank line, this is either a prompt below a title, or the first answer to a prompt.
  const isOnlySentence = line.text.endsWith('.') && !draft.text.endsWith('.')
  const isPrompt = isAboveList || expectsAnswers(line.text) || isOnlySentence
  return isPrompt || TITLE.test(draft.text) ? 'question' : 'answer'
}

function draftOf(line: TextLine, answer: AnswerLine, previous: Draft | undefined): Draft {
  const { isAnnounced, text } = readQuestion(answer.hasBullet && answer.label === null ? answer.text : line.text)
  // A line that directly follows a list of answers is more likely a stray answer than a heading.
  const isStray = isListed(answer) || (!line.startsBlock && previous !== undefined && previous.answers.length > 0)
  const isKey = readAnswerKey(line.text) !== null
  return { line: line.number, text, isAnnounced, isCertain: isAnnounced || asks(text) || isStray || isKey, answers: [] }
}

/** The plain lines between a question and its first listed answer are the rest of the question. */
function addAnswer(draft: Draft, answer: Draft['answers'][number]): void {
  if (isListed(answer) && !draft.answers.some(each => isListed(each) || isMarked(each)))
    for (const { text } of draft.answers.splice(0)) extendQuestion(draft, text)
  draft.answers.push(answer)
}

function extendQuestion(draft: Draft, text: string): void {
  draft.text = `${draft.text} ${text}`.trim()
  draft.isCertain ||= asks(text)
}

const continued = (start: AnswerLine, { endsInStar, isTicked, text, typed }: AnswerLine): Partial<AnswerLine> => ({
  afterLabel: start.afterLabel && `${start.afterLabel} ${typed}`,
  text: `${start.text} ${text}`,
  isTicked: start.isTicked || isTicked,
  endsInStar
})
