/** Reads multiple-choice questions in any of the accepted formats, and writes them back for editing. */
import {
  MAX_OPTION_LENGTH,
  MAX_OPTIONS,
  MAX_PREPARED_QUESTIONS,
  MAX_QUESTION_LENGTH
} from '#bridge/classroom/classQuestions'
import type { OwnQuestion } from '#bridge/classroom/classroom'
import { readAiken } from './aiken'
import { readGift } from './gift'
import { letterOf } from './letterOf'
import { isProblem, problem } from './reading'
import type { QuestionProblem, Reading } from './reading'
import { formatRows, readRows } from './spreadsheetRows'
import { readTypedText } from './typedText'

/** The longest text of questions that is read, in characters. The longest valid list has under 50,000. */
export const MAX_QUESTIONS_TEXT_LENGTH = 100_000
/** A longer line cannot be valid, and is refused before any pattern is tried on it. */
const MAX_LINE_LENGTH = 2000

export interface ParsedQuestions {
  /** Complete only if there are no problems. */
  questions: OwnQuestion[]
  problems: QuestionProblem[]
  /** The numbers of the lines that were left out as headings or remarks. */
  skipped: number[]
}

function sizeProblem(text: string): QuestionProblem | null {
  if (text.length > MAX_QUESTIONS_TEXT_LENGTH) return problem('text-too-long', 1, '', text.length)
  const lines = text.split(/\r\n|[\r\n]/)
  const long = lines.findIndex(({ length }) => length > MAX_LINE_LENGTH)
  return long < 0 ? null : problem('line-too-long', long + 1, lines[long])
}

export function parseQuestions(given: string): ParsedQuestions {
  const oversized = sizeProblem(given)
  if (oversized !== null) return { questions: [], problems: [oversized], skipped: [] }
  const text = given.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  // The strict formats come first, because typed text can be almost anything.
  const reading = readAiken(text) ?? readRows(text) ?? readGift(text) ?? readTypedText(text)
  const results = reading.results.slice(0, MAX_PREPARED_QUESTIONS).map(withinLimits)
  const surplus = reading.results[MAX_PREPARED_QUESTIONS]
  if (surplus !== undefined) results.push(problem('too-many-questions', surplus.line, '', reading.results.length))
  return {
    questions: results.flatMap(result => (isProblem(result) ? [] : result)),
    problems: results.filter(isProblem),
    skipped: reading.skipped.toSorted((a, b) => a - b)
  }
}

function withinLimits(read: Reading['results'][number]): OwnQuestion | QuestionProblem {
  if (isProblem(read)) return read
  const { answerLines, correct, line, options, text } = read
  if (text === '') return problem('no-question', line)
  if (text.length > MAX_QUESTION_LENGTH) return problem('question-too-long', line, text)
  if (options.length < 2) return problem('too-few-answers', line, text, options.length)
  if (options.length > MAX_OPTIONS) return problem('too-many-answers', line, text, options.length)
  const long = options.findIndex(({ length }) => length > MAX_OPTION_LENGTH)
  if (long >= 0) return problem('answer-too-long', answerLines?.[long] ?? line, options[long])
  return { text, options, correct }
}

/**
 * Writes questions as text that `parseQuestions` reads back. That is a numbered list, unless it would turn part of an
 * answer such as `*ptr` into a mark.
 */
export function formatQuestions(questions: readonly OwnQuestion[]): string {
  const list = questions.map(formatListed).join('\n\n')
  const rows = formatRows(questions)
  const isReadBack = formatRows(parseQuestions(list).questions) === rows
  return isReadBack ? list : rows
}

function formatListed({ correct, options, text }: OwnQuestion, position: number): string {
  const lines = [`${position + 1}. ${text}`, ...options.map((option, i) => `${letterOf(i)}) ${option}`)]
  if (correct !== null) lines.push(`Answer: ${letterOf(correct)}`)
  return lines.join('\n')
}
