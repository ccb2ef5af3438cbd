/** Lays out all lessons of a group as a table with one row per student. */
import type { TermResults } from '#shared/classroom/group'
import { resultsOfPast } from '#shared/classroom/pastClass'
import type { CsvCell } from '#shared/text/csv'
import { questionText } from '#app/i18n/class/questions'
import { dayOf } from './localDates.ts'
import { lessonColumns } from './resultsTable.ts'

const { download: text, term: termText } = questionText

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)

/**
 * The term's totals come first. Each lesson then has a column for attendance and the columns of its own table, which
 * are empty for a student who was absent.
 */
export function termTable(term: TermResults): CsvCell[][] {
  const labels = lessonLabels(term.lessons.map(({ startedAt }) => startedAt))
  const lessons = term.lessons.map(lesson => ({
    columns: lessonColumns(resultsOfPast(lesson)),
    attendees: new Set(lesson.students.map(({ publicKey }) => publicKey))
  }))
  const scored = sum(lessons.map(({ columns }) => columns.scored))
  const lessonHeaders = lessons.flatMap(({ columns }, i) =>
    [termText.attendance, ...columns.header].map(heading => termText.column(labels[i]!, heading))
  )
  const rows = term.students.map(({ name, publicKey }) => {
    const own = lessons.map(({ attendees, columns }) => (attendees.has(publicKey) ? columns.rowOf(publicKey) : null))
    const attended = own.filter(row => row !== null)
    const lessonCells = own.flatMap((row, i): CsvCell[] =>
      row === null ? [termText.absent, ...lessons[i]!.columns.header.map(() => null)] : [termText.present, ...row.cells]
    )
    const answered = sum(attended.map(row => row.answered))
    const right = sum(attended.map(row => row.right))
    return [name, attended.length, answered, right, scored, ...lessonCells]
  })
  return [[text.student, termText.attended, text.answered, text.right, text.scored, ...lessonHeaders], ...rows]
}

/** A day's first lesson has no number, so that a later one does not rename its columns. */
function lessonLabels(startTimes: readonly number[]): string[] {
  const days = startTimes.map(dayOf)
  return days.map((day, i) => {
    const number = days.slice(0, i + 1).filter(each => each === day).length
    return number === 1 ? day : termText.laterLesson(day, number)
  })
}
