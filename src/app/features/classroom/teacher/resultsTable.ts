/** Lays out the results of a class as a table with one row per student. */
import type { AnsweredQuestion, ClassResults } from '#bridge/classroom/classroom'
import { withoutFences } from '#bridge/classroom/questionParts'
import { questionText } from '#app/i18n/classroom/questions'
import type { CsvCell } from '#bridge/text/csv'

const text = questionText.download

export function resultsTable({ questions, students }: ClassResults): CsvCell[][] {
  const scored = questions.filter(({ correct }) => correct !== null).length
  const header = questions.flatMap((question, i) => [
    text.question(i + 1, withoutFences(question.text)),
    text.expected(i + 1),
    text.mark(i + 1)
  ])
  const answers = questions.map(question => new Map(question.answers))
  const rows = students.map(({ name, publicKey }) => {
    const chosen = answers.map(byStudent => byStudent.get(publicKey) ?? null)
    return [
      name,
      chosen.filter(option => option !== null).length,
      chosen.filter((option, i) => option !== null && option === questions[i]!.correct).length,
      scored,
      ...questions.flatMap((question, i) => cellsOf(question, chosen[i]!))
    ]
  })
  return [[text.student, text.answered, text.right, text.scored, ...header], ...rows]
}

function cellsOf({ correct, options }: AnsweredQuestion, chosen: number | null): CsvCell[] {
  const { right, unanswered, unscored, wrong } = text.marks
  const mark = chosen === null ? unanswered : correct === null ? unscored : chosen === correct ? right : wrong
  return [chosen === null ? null : options[chosen]!, correct === null ? null : options[correct]!, mark]
}
