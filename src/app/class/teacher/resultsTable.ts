/** Lays out the results of a lesson as a table with one row per student. */
import type { AnsweredQuestion, ClassResults, MatchPlace } from '#shared/classroom/classroom'
import { withoutFences } from '#shared/classroom/questionParts'
import { classText } from '#app/i18n/class/classroom'
import { questionText } from '#app/i18n/class/questions'
import type { Hex } from '#shared/hex'
import type { CsvCell } from '#shared/text/csv'

const text = questionText.download

/** The columns of one lesson, without the student's name. */
interface LessonColumns {
  header: string[]
  /** The number of questions that have a correct answer. */
  scored: number
  rowOf(publicKey: Hex): { answered: number; right: number; cells: CsvCell[] }
}

export function resultsTable(results: ClassResults): CsvCell[][] {
  const columns = lessonColumns(results)
  const rows = results.students
    .filter(({ isRemoved }) => isRemoved !== true)
    .map(({ name, publicKey }) => [name, ...columns.rowOf(publicKey).cells])
  return [[text.student, ...columns.header], ...rows]
}

export function lessonColumns({ questions, rounds = [] }: ClassResults): LessonColumns {
  const scored = questions.filter(({ correct }) => correct !== null).length
  const questionHeader = labelsOf(questions).flatMap((label, i) => [
    text.question(label, withoutFences(questions[i]!.text)),
    text.expected(label),
    text.mark(label)
  ])
  const roundHeader = rounds.flatMap((_, i) => text.round(i + 1))
  const answers = questions.map(question => new Map(question.answers))
  return {
    header: [text.answered, text.right, text.scored, ...questionHeader, ...roundHeader],
    scored,
    rowOf(publicKey) {
      const chosen = answers.map(byStudent => byStudent.get(publicKey) ?? null)
      const answered = chosen.filter(option => option !== null).length
      const right = chosen.filter((option, i) => option !== null && option === questions[i]!.correct).length
      const cells = [
        answered,
        right,
        scored,
        ...questions.flatMap((question, i) => cellsOf(question, chosen[i]!)),
        ...rounds.flatMap(places => placeCellsOf(places.findLast(place => place.publicKey === publicKey)))
      ]
      return { answered, right, cells }
    }
  }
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
