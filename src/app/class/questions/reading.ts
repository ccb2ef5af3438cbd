/** What the reader of each format returns. */
import type { OwnQuestion } from '#shared/classroom/classroom'
import type { NumberMeaning } from './keyColumn'

/** The reasons for which a spreadsheet's cell may not say what the teacher means. */
export const DOUBTS = ['hidden', 'formula', 'error', 'format', 'font', 'struck'] as const
export type Doubt = (typeof DOUBTS)[number]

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
    | 'unclear-star'
    | 'separate-key'
    | 'needs-header'
    | 'unknown-column'
    | 'mixed-formats'
    | 'gift-syntax'
    | 'gift-type'
    | 'gift-markup'
    | `cell-${Doubt}`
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
