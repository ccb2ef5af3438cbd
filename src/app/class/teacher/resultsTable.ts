/** Lays out the results of a class as a table with one row per student. */
import type { AnsweredQuestion, ClassResults, MatchPlace } from '#shared/classroom/classroom'
import { withoutFences } from '#shared/classroom/questionParts'
import { classText } from '#app/i18n/class/classroom'
import { questionText } from '#app/i18n/class/questions'
import type { CsvCell } from '#shared/text/csv'

const text = questionText.download

export function resultsTable({ questions, rounds = [], students }: ClassResults): CsvCell[][] {
  const scored = questions.filter(({ correct }) => correct !== null).length
  const header = labelsOf(questions).flatMap((label, i) => [
    text.question(label, withoutFences(questions[i]!.text)),
    text.expected(label),
    text.mark(label)
  ])
  const answers = questions.map(question => new Map(question.answers))
  const rows = students.map(({ name, publicKey }) => {
    const chosen = answers.map(byStudent => byStudent.get(publicKey) ?? null)
    return [
      name,
      chosen.filter(option => option !== null).length,
      chosen.filter((option, i) => option !== null && option === questions[i]!.correct).length,
      scored,
      ...questions.flatMap((question, i) => cellsOf(question, chosen[i]!)),
      ...rounds.flatMap(places => placeCellsOf(places.findLast(place => place.publicKey === publicKey)))
    ]
  })
  const roundHeader = rounds.flatMap((_, i) => text.round(i + 1))
  return [[text.student, text.answered, text.right, text.scored, ...header, ...roundHeader], ...rows]
}

/** The score has three decimals, as in the match's own CSV. */
const placeCellsOf = (place: MatchPlace | undefined): CsvCell[] =>
  place === undefined ? [null, null, null] : [place.name, place.rank, Math.round(1000 * place.score) / 1000]

/** A class stored by release 0.9.0 does not mark its predictions, so they are recognised by their wording. */
const isPrediction = (question: AnsweredQuestion): boolean =>
  question.isPrediction ?? Object.values(classText.experiments).some(({ ask }) => ask === question.text)

/** A prepared question has its number on the teacher's screen. The other kinds are counted apart. */
function labelsOf(questions: readonly AnsweredQuestion[]): string[] {
  const counts = new Map<string, number>()
  return questions.map(question => {
    const { number } = question
    const otherKind = isPrediction(question) ? text.prediction : text.unprepared
    const kind = number === undefined ? otherKind : text.prepared(number)
    const count = (counts.get(kind) ?? 0) + 1
    counts.set(kind, count)
    if (number === undefined) return `${kind} ${count}`
    return count === 1 ? kind : text.repeated(kind, count)
  })
}

function cellsOf({ correct, options }: AnsweredQuestion, chosen: number | null): CsvCell[] {
  const { right, unanswered, unscored, wrong } = text.marks
  const mark = chosen === null ? unanswered : correct === null ? unscored : chosen === correct ? right : wrong
  return [chosen === null ? null : options[chosen]!, correct === null ? null : options[correct]!, mark]
}
