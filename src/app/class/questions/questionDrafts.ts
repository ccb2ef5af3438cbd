/**
 * Decides which lines of a typed text are questions, and which are their answers. Such text has no grammar, so these
 * rules are guesses, which the teacher checks in the preview. A *block* is a group of lines between blank ones.
 */
import { asks, isFirstLetter, isNumber, isStatement, readAnswer, readAnswerKey, readQuestion } from './textLines.ts'
import type { AnswerLine, TextLine } from './textLines.ts'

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
    const draft = drafts.at(-1)
    // A line such as "Answer: B" closes its question.
    if (draft === undefined || draft.key !== undefined) {
      drafts.push(draftOf(line, readAnswer(line.text, false), undefined))
      continue
    }
    const key = readAnswerKey(line.text)
    if (key !== null) {
      draft.key = { line: line.number, text: key }
      continue
    }
    const last = draft.answers.at(-1)
    const answer = { ...readAnswer(line.text, hasLetter(last)), line: line.number }
    const following = lines.slice(i + 1, i + 3)
    const next = following[0] && readAnswer(following[0].text, hasLetter(last))
    const role = roleOf({ line, answer, draft, last, following, next })
    if (role === 'question') drafts.push(draftOf(line, answer, draft))
    else if (role === 'answer') addAnswer(draft, answer)
    else if (last === undefined || role === 'closing') extendQuestion(draft, line.text)
    else Object.assign(last, continued(last, answer))
  }
  return { drafts, remarks: allLines.filter(isRemark).map(({ number }) => number) }
}

/** A `closing` line is the sentence that asks about the statements above it. */
type Role = 'question' | 'answer' | 'continuation' | 'closing'

/** A line with its neighbours. */
interface Surroundings {
  line: TextLine
  /** The same line, read as if it were an answer. */
  answer: AnswerLine
  /** The question above it, and the last answer that this has so far. */
  draft: Draft
  last: AnswerLine | undefined
  /** The two lines below it, and the first of them read as an answer. */
  following: readonly TextLine[]
  next: AnswerLine | undefined
}

/** Decides whether a line begins a question, is an answer to the draft, or continues the line above. */
function roleOf(surroundings: Surroundings): Role {
  const { line, answer, draft, last, next } = surroundings
  const question = readQuestion(line.text)
  const isHeading = /^#+ /.test(line.text)
  const isBoldQuestion = asks(question.text) && line.text.startsWith('**')
  if (isNumber(answer.label)) return roleOfNumbered(surroundings)
  if (question.isAnnounced || isHeading) return 'question'
  if (hasLetter(answer)) return 'answer'
  if (isBoldQuestion) return 'question'
  if (answer.hasBullet || isMarked(answer)) return roleOfBulleted(surroundings)

  // The line is plain, so only its place can tell.
  if (draft.text === '') return 'continuation'
  if (last === undefined) return roleBeforeAnswers(line, draft, isListed(next))
  const endsStatements = isStatement(last.typed) && next?.label === 'a' && draft.answers.every(each => !isMarked(each))
  if (endsStatements && !asks(draft.text)) return 'closing'
  if (line.startsBlock) return 'question'
  return isListed(last) ? roleBelowList(surroundings) : roleBelowPlainAnswers(surroundings)
}

/** A number usually counts the questions. Only a list that runs 1, 2, 3 directly below a question holds answers. */
function roleOfNumbered({ line, answer, last, next }: Surroundings): Role {
  if (asks(answer.text)) return 'question'
  if (last === undefined) return answer.label === '1' && next?.label === '2' ? 'answer' : 'question'
  const hasOwnList = isFirstLetter(next?.label ?? null) || next?.label === '1' || next?.hasBullet === true
  if (line.startsBlock || hasOwnList) return 'question'
  const continuesRun = last.label !== null && Number(answer.label) === Number(last.label) + 1
  return continuesRun ? 'answer' : 'question'
}

/** A bullet marks an answer, unless another list is nested below it. */
function roleOfBulleted({ line, following, next }: Surroundings): Role {
  const isAboveIndented = isListed(next) && (following[0]?.indent ?? 0) > line.indent + 1
  // A lone "A. Turing" begins no list.
  const isAboveLetters = isFirstLetter(next?.label ?? null) && hasLetter(readAnswer(following[1]?.text ?? '', true))
  return isAboveIndented || isAboveLetters ? 'question' : 'answer'
}

/** A plain line directly below a listed answer is either the rest of that answer or the next question. */
function roleBelowList({ line, following, next }: Surroundings): Role {
  const nextLabel = next?.label ?? null
  const isBetweenLetters = hasLetter(next) && !isFirstLetter(nextLabel)
  if (isBetweenLetters) return 'continuation'
  const hasOwnList = isListed(next) && !isNumber(nextLabel) && following[0]?.startsBlock === false
  if (asks(line.text) || hasOwnList) return 'question'
  const startsInLowerCase = /^\p{Ll}/u.test(line.text)
  return startsInLowerCase ? 'continuation' : 'question'
}

/** Among plain lines, a new question must read like one, and have two lines below it that can be its answers. */
function roleBelowPlainAnswers({ line, draft, following }: Surroundings): Role {
  const mayEndDraft = draft.answers.length > 1 || asks(draft.text)
  if (!mayEndDraft || !expectsAnswers(line.text)) return 'answer'
  const hasAnswersBelow = following.length === 2 && following.every(({ startsBlock }) => !startsBlock)
  return hasAnswersBelow ? 'question' : 'answer'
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

/** The plain lines between a question and its first listed answer are the rest of the question, and so are its statements. */
function addAnswer(draft: Draft, answer: Draft['answers'][number]): void {
  if (isListed(answer) && !draft.answers.some(each => isListed(each) || isMarked(each)))
    for (const { text } of draft.answers.splice(0)) extendQuestion(draft, text)
  if (answer.label === 'a' && draft.answers.every(({ typed }) => isStatement(typed)))
    for (const { typed } of draft.answers.splice(0)) draft.text += `\n${typed}`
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
