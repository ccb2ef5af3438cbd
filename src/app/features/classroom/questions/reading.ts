/** What the reader of each format returns. */
import type { OwnQuestion } from '#bridge/classroom/classroom'

export interface QuestionProblem {
  code:
    | 'text-too-long'
    | 'line-too-long'
    | 'too-many-questions'
    | 'no-question'
    | 'question-too-long'
    | 'code-too-long'
    | 'code-in-answer'
    | 'too-few-answers'
    | 'too-many-answers'
    | 'answer-too-long'
    | 'several-correct'
    | 'unknown-key'
    | 'separate-key'
    | 'needs-header'
    | 'unknown-column'
    | 'mixed-formats'
    | 'gift-syntax'
    | 'gift-type'
    | 'gift-markup'
  line: number
  /** The question, answer or key that has the problem. */
  text: string
  /** The length or number that is out of range. */
  count: number
}

/** A question whose lengths have not been checked yet. */
export interface ReadQuestion extends OwnQuestion {
  line: number
  /** The line of each answer, where a format has one for each. */
  answerLines?: number[]
}

/** A table whose columns the teacher must assign. */
export interface UnclearTable {
  rows: string[][]
  /** Whether the first row seems to hold headings. */
  hasHeadings: boolean
}

export interface Reading {
  /** One for each question, in order. */
  results: (ReadQuestion | QuestionProblem)[]
  /** The numbers of the lines that were left out as headings or remarks. */
  skipped: number[]
  table?: UnclearTable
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
