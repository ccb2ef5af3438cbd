/** Reads multiple-choice questions from text as people type it, and writes them back for editing. */
import {
  MAX_OPTION_LENGTH,
  MAX_OPTIONS,
  MAX_PREPARED_QUESTIONS,
  MAX_QUESTION_LENGTH
} from '../../../../bridge/classQuestions'
import type { OwnQuestion } from '../../../../bridge/classroom'
import { letterOf } from './letterOf'
import { draftsOf } from './questionDrafts'
import type { Draft } from './questionDrafts'
import { isNumber, linesOf, readAnswer, readAnswerKey, tidied } from './textLines'

/** The longest text of questions that is read, in characters. The longest valid list has under 50,000. */
export const MAX_QUESTIONS_TEXT_LENGTH = 100_000
/** A longer line cannot be valid, and is refused before any pattern is tried on it. */
const MAX_LINE_LENGTH = 2000

export interface QuestionProblem {
  code:
    | 'text-too-long'
    | 'line-too-long'
    | 'too-many-questions'
    | 'no-question'
    | 'question-too-long'
    | 'too-few-answers'
    | 'too-many-answers'
    | 'answer-too-long'
    | 'several-correct'
    | 'unknown-key'
    | 'separate-key'
  line: number
  /** The question, answer or key that has the problem. */
  text: string
  /** The length or number that is out of range. */
  count: number
}

export interface ParsedQuestions {
  /** Complete only if there are no problems. */
  questions: OwnQuestion[]
  problems: QuestionProblem[]
  /** The numbers of the lines that were left out as headings or remarks. */
  skipped: number[]
}

const problem = (code: QuestionProblem['code'], line: number, text = '', count = text.length): QuestionProblem => ({
  code,
  line,
  text,
  count
})

export const isProblem = (result: OwnQuestion | QuestionProblem): result is QuestionProblem => 'code' in result

function sizeProblem(text: string): QuestionProblem | null {
  if (text.length > MAX_QUESTIONS_TEXT_LENGTH) return problem('text-too-long', 1, '', text.length)
  const lines = text.split(/\r\n|[\r\n]/)
  const long = lines.findIndex(({ length }) => length > MAX_LINE_LENGTH)
  return long < 0 ? null : problem('line-too-long', long + 1, lines[long])
}

export function parseQuestions(text: string): ParsedQuestions {
  const oversized = sizeProblem(text)
  if (oversized !== null) return { questions: [], problems: [oversized], skipped: [] }
  const { drafts, remarks } = draftsOf(linesOf(text))
  const lastQuestion = drafts.findLastIndex(({ answers }) => answers.length > 0)
  const isHeading = ({ answers, isCertain, key }: Draft, i: number): boolean =>
    answers.length === 0 && !isCertain && key === undefined && i < lastQuestion
  const wanted = drafts.filter((draft, i) => !isHeading(draft, i))
  const results = wanted.slice(0, MAX_PREPARED_QUESTIONS).map(checked)
  const surplus = wanted[MAX_PREPARED_QUESTIONS]
  if (surplus !== undefined) results.push(problem('too-many-questions', surplus.line, '', wanted.length))
  return {
    questions: results.flatMap(result => (isProblem(result) ? [] : result)),
    problems: results.filter(isProblem),
    skipped: [...remarks, ...drafts.filter(isHeading).map(({ line }) => line)].sort((a, b) => a - b)
  }
}

/** Reads a question whose answers were typed in a field of their own, one per line. */
export function parseQuestion(question: string, answerLines: string): OwnQuestion | QuestionProblem {
  const oversized = sizeProblem(answerLines)
  if (oversized !== null) return oversized
  const draft: Draft = { line: 1, text: tidied(question), isAnnounced: false, isCertain: true, answers: [] }
  for (const { number: line, text } of linesOf(answerLines)) {
    const key = readAnswerKey(text)
    if (key === null) draft.answers.push({ ...readAnswer(text, draft.answers.at(-1)?.label != null), line })
    else draft.key = { line, text: key }
  }
  return checked(draft)
}

function checked({ answers, key, line, text }: Draft): OwnQuestion | QuestionProblem {
  if (text === '') return problem('no-question', line)
  if (KEY_HEADING.test(text)) return problem('separate-key', line)
  if (text.length > MAX_QUESTION_LENGTH) return problem('question-too-long', line, text)
  if (answers.length < 2) return problem('too-few-answers', line, text, answers.length)
  if (answers.length > MAX_OPTIONS) return problem('too-many-answers', line, text, answers.length)
  const bulletStars = answers.every(({ leadingStars }) => leadingStars > 0) ? 1 : 0
  const marked = answers.flatMap(({ isTicked, leadingStars }, i) => (isTicked || leadingStars > bulletStars ? i : []))
  // Beside another kind of mark, an asterisk at the end belongs to its answer.
  const usesEndStars = marked.length === 0 && key === undefined
  const options = answers.map(({ endsInStar, leadingStars, text: option }, i) => {
    if (usesEndStars && endsInStar) marked.push(i)
    const isMark = endsInStar && (usesEndStars || (leadingStars > bulletStars && key === undefined))
    return isMark ? option.replace(/ ?\*+$/, '') : option
  })
  const long = options.findIndex(({ length }) => length > MAX_OPTION_LENGTH)
  if (long >= 0) return problem('answer-too-long', answers[long]!.line, options[long])
  if (key !== undefined) {
    const isAnswerText = answers.some(answer => answer.text === key.text)
    if (SEVERAL_LETTERS.test(key.text) && !isAnswerText) return problem('several-correct', key.line, text)
    const named = answerNamed(key.text, answers)
    if (named < 0) return problem('unknown-key', key.line, key.text)
    if (!marked.includes(named)) marked.push(named)
  }
  if (marked.length > 1) return problem('several-correct', line, text)
  return { text, options, correct: marked[0] ?? null }
}

/** The heading of a list of all correct answers, which would otherwise pass for a question. */
const KEY_HEADING = /^(?:answer key|answers|solutions)(?::|$)/i
const SEVERAL_LETTERS = /^[a-f](?:(?:[,;&/+ ]|and)+[a-f])+\.?$/i

/** Returns the position of the answer that a key names by letter, number or text, or -1. */
function answerNamed(key: string, answers: Draft['answers']): number {
  const comparable = (text: string): string => text.toLowerCase().replace(/^["“‘'(]|["”’').]+$|\*$/g, '')
  const name = comparable(key)
  const byLabel = answers.findIndex(({ label }) => label === name)
  const byText = answers.findIndex(({ text }) => comparable(text) === name)
  if (isNumber(name) && byLabel >= 0 && byText >= 0 && byLabel !== byText) return -1
  if (byLabel >= 0 || byText >= 0) return byLabel >= 0 ? byLabel : byText
  // The key repeats the whole answer, or adds a reason after its letter.
  const repeated = readAnswer(key, true).label ?? /^(\p{L})(?: \(|, )/u.exec(name)?.[1]
  if (repeated !== undefined) return answers.findIndex(({ label }) => label === repeated)
  // Among answers that are numbers, a number that matches none is a mistake and not a position.
  const isPosition = isNumber(name) && !answers.some(({ text }) => /^\d/.test(text))
  const position = isPosition ? Number(name) - 1 : name.length === 1 ? name.charCodeAt(0) - 'a'.charCodeAt(0) : -1
  return position >= 0 && position < answers.length ? position : -1
}

/** Writes questions as text that `parseQuestions` reads back. */
export const formatQuestions = (questions: readonly OwnQuestion[]): string =>
  questions
    .map(({ correct, options, text }, i) =>
      [
        `${i + 1}. ${text}`,
        ...options.map((option, k) => `${letterOf(k)}) ${option}`),
        ...(correct === null ? [] : [`Answer: ${letterOf(correct)}`])
      ].join('\n')
    )
    .join('\n\n')
