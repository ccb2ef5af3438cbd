/** What the reader of each format returns. */
import type { OwnQuestion } from '#shared/classroom/classroom'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import type { NumberMeaning } from './keyColumn.ts'

/** A question whose lengths have not been checked yet. */
export interface ReadQuestion extends OwnQuestion {
  line: number
  /** The line of each answer, where a format has one for each. */
  answerLines?: number[]
  /** Whether an asterisk at the end of an answer was taken for its mark. */
  hasFinalStar?: boolean
}

/** A table whose columns the teacher must assign. */
export interface UnclearTable {
  rows: string[][]
  /** Whether the first row seems to hold headings. */
  hasHeadings: boolean
}

/** One way to read the numbers that name the correct answers. */
export interface KeyChoice {
  meaning: NumberMeaning
  /** The whole text, with letters in place of those numbers. */
  text: string
}

export interface Reading {
  /** One for each question, in order. */
  results: (ReadQuestion | QuestionProblem)[]
  /** The numbers of the lines that were left out as headings or remarks. */
  skipped: number[]
  table?: UnclearTable
  keyChoices?: KeyChoice[]
}

export const problem = (
  code: QuestionProblem['code'],
  line: number,
  text = '',
  count = text.length
): QuestionProblem => ({
  code,
  line,
  text,
  count
})

export const isProblem = (result: OwnQuestion | QuestionProblem): result is QuestionProblem => 'code' in result
