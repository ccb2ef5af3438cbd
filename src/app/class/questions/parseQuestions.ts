/** Reads multiple-choice questions in any of the accepted formats, and writes them back for editing. */
import { hasTooMuchCode, MAX_OPTION_LENGTH, MAX_OPTIONS, MAX_QUESTION_LENGTH } from '#shared/classroom/classQuestions'
import type { OwnQuestion } from '#shared/classroom/classroom'
import { partsOf, proseLength } from '#shared/classroom/questionParts'
import { readAiken } from './aiken.ts'
import { readAroundCode } from './codeBlocks.ts'
import { doubtAmong } from './doubtfulCells.ts'
import { readGift } from './gift.ts'
import { letterOf } from './letterOf.ts'
import { MAX_LISTED_QUESTIONS, MAX_QUESTIONS_TEXT_LENGTH } from '#shared/classroom/questionLimits'
import { isProblem, problem } from './reading.ts'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import type { Reading } from './reading.ts'
import { formatRows, readRows, readUnknownTable } from './spreadsheetRows.ts'
import { readTypedText } from './typedText.ts'

/** Only GIFT, with its markup and feedback, can have a longer line. No other format's patterns are tried on one. */
const MAX_LINE_LENGTH = 4000

export interface CheckedQuestions extends Omit<Reading, 'results'> {
  /** Each question in order, or its problem. */
  entries: (OwnQuestion | QuestionProblem)[]
  /** Whether an asterisk at the end of any answer was taken for its mark. */
  hasFinalStars: boolean
}

function readAnyFormat(given: string): Reading {
  const refusal = (reason: QuestionProblem): Reading => ({ results: [reason], skipped: [] })
  if (given.length > MAX_QUESTIONS_TEXT_LENGTH) return refusal(problem('text-too-long', 1, '', given.length))
  const text = given.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  const lines = text.split('\n')
  const long = lines.findIndex(({ length }) => length > MAX_LINE_LENGTH)
  if (long >= 0) return readGift(text) ?? refusal(problem('line-too-long', long + 1, lines[long]))
  // The strict formats come first, because typed text can be almost anything.
  return (
    readAiken(text) ??
    readRows(text) ??
    readGift(text) ??
    readUnknownTable(text) ??
    readAroundCode(text, rest => readAiken(rest) ?? readTypedText(rest))
  )
}

export function checkQuestions(text: string): CheckedQuestions {
  const { results, skipped, ...doubts } = readAnyFormat(text)
  const entries = results.slice(0, MAX_LISTED_QUESTIONS).map(result => doubtIn(result) ?? withinLimits(result))
  const surplus = results[MAX_LISTED_QUESTIONS]
  if (surplus !== undefined) entries.push(problem('too-many-questions', surplus.line, '', results.length))
  const hasFinalStars = results.some(result => !isProblem(result) && result.hasFinalStar)
  return { entries, skipped: skipped.toSorted((a, b) => a - b), hasFinalStars, ...doubts }
}

/** Like `checkQuestions`, but with the usable questions and the problems apart. */
export function parseQuestions(text: string): {
  questions: OwnQuestion[]
  problems: QuestionProblem[]
  skipped: number[]
} {
  const { entries, skipped } = checkQuestions(text)
  return {
    questions: entries.flatMap(entry => (isProblem(entry) ? [] : entry)),
    problems: entries.filter(isProblem),
    skipped
  }
}

const doubtIn = (read: Reading['results'][number]): QuestionProblem | undefined =>
  isProblem(read) ? undefined : doubtAmong([read.text, ...read.options], read.line)

function withinLimits(read: Reading['results'][number]): OwnQuestion | QuestionProblem {
  if (isProblem(read)) return read
  const { answerLines, correct, line, options, text } = read
  if (partsOf(text).heading === '') return problem('no-question', line)
  if (proseLength(text) > MAX_QUESTION_LENGTH) return problem('question-too-long', line, text, proseLength(text))
  if (hasTooMuchCode(text)) return problem('code-too-long', line, text)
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
