/** What can be wrong with the questions that a teacher types or imports. */

/** The reasons for which a spreadsheet's cell may not say what the teacher means. */
export const DOUBTS = ['hidden', 'formula', 'error', 'format', 'font', 'struck'] as const
export type Doubt = (typeof DOUBTS)[number]

/** The mark that stands in front of a doubtful cell's text. */
export const markOf = (doubt: Doubt): string => `[[${doubt}]]`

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
