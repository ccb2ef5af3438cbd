/** Reads questions that were copied from a spreadsheet or saved as CSV, one in each row. Cells are taken literally. */
import { MAX_OPTIONS } from '#shared/classroom/classQuestions'
import type { OwnQuestion } from '#shared/classroom/classroom'
import { readTable } from '#shared/text/csvReader'
import type { Separator } from '#shared/text/csvReader'
import { questionTextOf } from './codeBlocks.ts'
import { doubtAmong, isErrorValue, marked, unhidden } from './doubtfulCells.ts'
import { judgeKeys } from './keyColumn.ts'
import type { KeyedRow } from './keyColumn.ts'
import { letterOf } from './letterOf.ts'
import { isProblem, problem } from './reading.ts'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import type { KeyChoice, Reading, ReadQuestion, UnclearTable } from './reading.ts'
import { mayBePointer } from './starsInCode.ts'
import { areCounted, formatTable, labelOf, rolesOf } from './tableColumns.ts'
import type { ColumnRole } from './tableColumns.ts'
import { asks, readAnswer, readAnswerKey, tidied } from './textLines.ts'

/** A question and two answers. */
const MIN_CELLS = 3

const SEPARATORS = ['\t', ',', ';'] as const
/** A title and instructions above a table take at most this many rows. */
const MAX_ROWS_ABOVE = 30

/** Word puts a tab after the number or letter of a list, and teachers put tabs between lettered answers. */
const LIST_ITEM = /^\*?\(?[a-f][.)](?: |$)/i

interface Row {
  line: number
  /** Without the empty cells at the end. */
  cells: string[]
  /** All cells as they were written, with their line breaks. */
  raw: string[]
}

const isFull = ({ cells }: Row): boolean => cells.filter(cell => cell !== '').length >= MIN_CELLS
const isNumbering = (cell = ''): boolean => /^(?:\d+[.)]?)?$/.test(unhidden(cell))
const linesOf = (rows: readonly Row[]): number[] => rows.map(({ line }) => line)

function rowsOf(text: string, separator: Separator): Row[] {
  return readTable(text, separator).map(({ line, cells }) => {
    // An error value in quotes is meant as text.
    const raw = cells.map(({ text: cell, start, end }) =>
      isErrorValue(text.slice(start, end).trim()) ? marked('error', cell) : cell
    )
    const texts = raw.map(tidied)
    return { line, raw, cells: texts.slice(0, texts.findLastIndex(cell => cell !== '') + 1) }
  })
}

/** @returns null unless the text is a table with known headings, or one that clearly needs none */
export function readRows(text: string): Reading | null {
  const tables = SEPARATORS.map(separator => ({ separator, all: rowsOf(text, separator) }))
  for (const { all } of tables) {
    const firstFull = all.find(isFull)
    // Among other text, a header must name an answer too.
    const isHeader = (row: Row): boolean =>
      isFull(row) && (rolesOf(row.cells.map(unhidden))?.some(role => role === 'answer' || row === firstFull) ?? false)
    const at = all.slice(0, MAX_ROWS_ABOVE).findIndex(isHeader)
    const isBelowQuestions = all.slice(0, at).some(row => isFull(row) && asks(row.cells[0] ?? ''))
    if (at >= 0 && !isBelowQuestions)
      return { ...readBelowHeader(all[at]!, all.slice(at + 1)), skipped: linesOf(all.slice(0, at)) }
  }
  for (const { separator, all } of tables) {
    const start = all.findIndex(({ cells }) => cells.length > 1)
    const rows = all.slice(start)
    if (start < 0 || !isFull(rows[0]!) || !isTableWithoutHeader(all, separator) || startsWithHeadings(rows)) continue
    const results = rows.map(readWithoutHeader)
    const unclear = results.find(result => isProblem(result) && result.code === 'needs-header')
    const skipped = linesOf(all.slice(0, start))
    return unclear === undefined ? { results, skipped } : { results: [unclear], skipped, table: tableOf(rows, false) }
  }
  return null
}

/** Recognises any other table by its shape, so that it is never read as typed text. */
export function readUnknownTable(text: string): Reading | null {
  for (const separator of SEPARATORS) {
    const all = rowsOf(text, separator)
    const isRow = (row: Row): boolean =>
      isFull(row) && !LIST_ITEM.test(row.cells[0] ?? '') && row.cells.some(cell => /\p{L}{2}/u.test(cell))
    const full = all.filter(isRow)
    const width = usualWidth(full)
    const start = all.findIndex(row => isRow(row) && row.raw.length === width)
    const rows = all.slice(start)
    const alike = rows.filter(({ raw }) => raw.length === width)
    const isBelowQuestion = all.slice(0, start).some(({ cells }) => cells.length === 1 && asks(cells[0] ?? ''))
    if (start < 0 || isBelowQuestion || alike.filter(isRow).length < 2 || 3 * alike.length < 2 * rows.length) continue
    if (isTypedWithCommas(all.slice(0, start), rows, alike)) continue
    const table = tableOf(rows, startsWithHeadings(rows))
    return {
      results: [
        problem(
          'unknown-column',
          rows[0]!.line,
          rows[0]!.cells.find(cell => cell !== '')
        )
      ],
      skipped: linesOf(all.slice(0, start)),
      table
    }
  }
  return null
}

/**
 * Sentences have a space after each comma, and so has a table that was typed by hand.
 * @param alike those of the rows that have the usual width
 */
function isTypedWithCommas(above: readonly Row[], rows: readonly Row[], alike: readonly Row[]): boolean {
  const spaced = alike.filter(({ raw }) => raw.slice(1).every(cell => cell === '' || cell.startsWith(' ')))
  if (2 * spaced.length < alike.length) return false
  const leadsToAnswers = ({ cells }: Row): boolean => asks(cells.at(-1) ?? '') || (cells.at(-1) ?? '').endsWith(':')
  const isMarked = ({ cells }: Row): boolean => {
    const line = cells.join(', ')
    const { hasBullet, isTicked, leadingStars, endsInStar } = readAnswer(line, false)
    return hasBullet || isTicked || leadingStars > 0 || endsInStar || readAnswerKey(line) !== null
  }
  const asking = alike.filter(({ cells }) => cells.slice(0, -2).some(asks))
  if (2 * asking.length >= alike.length) return false
  if (above.some(leadsToAnswers) || rows.some(isMarked)) return true
  const isWholeText = above.length === 0 && alike.length === rows.length && !leadsToAnswers(rows[0]!)
  return !isWholeText && !startsWithHeadings(rows)
}

/** A title is shorter than the rows below it, and an editor may trim the empty cells from the last one. */
function usualWidth(rows: readonly Row[]): number | undefined {
  const counts = new Map<number, number>()
  for (const { raw } of rows) counts.set(raw.length, (counts.get(raw.length) ?? 0) + 1)
  const byFrequency = [...counts].sort(([widthA, countA], [widthB, countB]) => countB - countA || widthB - widthA)
  return byFrequency[0]?.[0]
}

const tableOf = (rows: readonly Row[], hasHeadings: boolean): UnclearTable => ({
  rows: rows.map(({ raw }) => raw),
  hasHeadings
})

/** Typed text has commas too, so they need more evidence than tabs. */
function isTableWithoutHeader(rows: Row[], separator: Separator): boolean {
  const full = rows.filter(row => isFull(row) && !LIST_ITEM.test(row.cells[0] ?? ''))
  if (separator === '\t') return full.length > rows.length / 2
  const isQuestion = ({ cells }: Row): boolean => asks(cells[0] ?? '') || /^[A-F]$/.test(cells.at(-1) ?? '')
  return full.length === rows.length && rows.every(isQuestion)
}

/** Whether the first row differs from the others as headings or a title would. */
function startsWithHeadings([first, ...others]: readonly Row[]): boolean {
  if (first === undefined || others.length === 0 || first.cells.some(asks)) return false
  const isKey = (cell = ''): boolean => /^[A-F1-6]$/i.test(cell)
  const headsKeys = first.cells.some((cell, i) => cell.length > 1 && others.every(({ cells }) => isKey(cells[i])))
  const isShort = first.cells.every(cell => cell.split(' ').length <= 3)
  const othersAsk = 2 * others.filter(({ cells }) => cells.some(asks)).length >= others.length
  return (
    (isShort && othersAsk) ||
    (headsKeys && first.raw.length === others[0]!.raw.length) ||
    first.cells.some((cell, i) => areCounted(cell, first.cells[i + 1]))
  )
}

function readBelowHeader(header: Row, rows: Row[]): Omit<Reading, 'skipped'> {
  const headings = header.cells.map(unhidden)
  const roles = rolesOf(headings) ?? []
  const width = rows.reduce((widest, { cells }) => Math.max(widest, cells.length), header.cells.length)
  const columns = Array.from({ length: width }, (_, i) => i)
  const columnsOf = (wanted: ColumnRole): number[] => columns.filter(i => roles[i] === wanted)
  const [questions, [key]] = [columnsOf('question'), columnsOf('key')]
  const headingOf = (column: number): string => headings[column] ?? ''
  // The key names a column by its heading, wherever that stands.
  const answers = columnsOf('answer').sort((a, b) => labelOf(headingOf(a)).localeCompare(labelOf(headingOf(b))))
  const labels = answers.map(column => labelOf(headingOf(column)))

  const isUnknown = (i: number): boolean =>
    roles[i] === undefined &&
    rows.some(({ cells }) => (headingOf(i) === '' && i < questions[0]! ? !isNumbering(cells[i]) : Boolean(cells[i])))
  const unknown = columns.filter(isUnknown)
  const headed = unknown.find(i => headingOf(i) !== '')
  const table = tableOf([header, ...rows], true)
  if (headed !== undefined) return { results: [problem('unknown-column', header.line, headingOf(headed))], table }

  const filled = rows.filter(({ cells }) => [...questions, ...answers].some(i => cells[i]))
  const keyed = filled.map(({ cells, raw }) => ({
    text: questionTextOf(questions.map(i => raw[i] ?? '').join('\n')),
    answers: answers.map(i => cells[i] ?? ''),
    key: key === undefined ? '' : unhidden(cells[key] ?? '')
  }))
  const doubts = keyed.map((row, at) => doubtAmong([row.text, ...row.answers, row.key], filled[at]!.line))
  // A row with a doubtful cell says nothing about what the other keys mean.
  const judged = judgeKeys(
    keyed.map((row, at) => (doubts[at] === undefined ? row : { ...row, key: '' })),
    labels
  )
  const results = filled.map(({ line, cells }, at) => {
    const stray = unknown.find(i => cells[i])
    if (stray !== undefined) return problem('unknown-column', line, cells[stray])
    const [row, doubt] = [keyed[at]!, doubts[at]]
    if (doubt !== undefined) return doubt
    return key === undefined ? markedByAsterisk(line, row.text, row.answers) : withKey(line, row, judged.columns[at])
  })

  const letterAt = (column: number): string => (/^[A-J]$/.test(labels[column]!) ? labels[column]! : letterOf(column))
  const keyChoices = judged.choices.map(({ meaning, columns: chosen }): KeyChoice => {
    const lettered = filled.map(({ raw }, i) => (chosen[i] === undefined ? raw : raw.with(key!, letterAt(chosen[i]))))
    return { meaning, text: formatTable([header.raw, ...lettered]) }
  })
  return { results, ...(unknown.length > 0 && { table }), ...(keyChoices.length > 0 && { keyChoices }) }
}

/** The question comes first. The last cell names the correct answer if it is its letter, or repeats it. */
function readWithoutHeader({ line, cells, raw }: Row): ReadQuestion | QuestionProblem {
  const text = questionTextOf(raw[0] ?? '')
  const rest = cells.slice(1)
  const last = rest.at(-1) ?? ''
  const before = rest.slice(0, -1)
  if (isNumbering(text)) return problem('needs-header', line, text || last)
  const doubt = doubtAmong(cells, line)
  if (doubt !== undefined) return doubt
  if (before.length < 2) return markedByAsterisk(line, text, rest)

  const isLetter = (cell: string): boolean => /^[a-f]$/i.test(cell)
  const mayBePosition = /^\d$/.test(last) && Number(last) <= before.length
  const mayBeOneMoreLetter = isLetter(last) && before.some(isLetter)
  if (mayBePosition || mayBeOneMoreLetter) return problem('needs-header', line, last)
  if (!isLetter(last) && !before.includes(last)) return markedByAsterisk(line, text, rest)
  const row = { text, answers: before, key: last }
  return withKey(line, row, judgeKeys([row], []).columns[0])
}

/** @param column the position among `answers` that the key names, if that is clear */
function withKey(
  line: number,
  { text, answers, key }: KeyedRow & { text: string },
  column: number | undefined
): ReadQuestion | QuestionProblem {
  const options = answers.filter(answer => answer !== '')
  if (key === '') return { line, text, options, correct: null }
  if (column !== undefined) return { line, text, options, correct: answers.slice(0, column).filter(Boolean).length }
  const namesSeveral = /^\w(?: ?[,;] ?[^\W0])+$/.test(key)
  return namesSeveral ? problem('several-correct', line, text) : problem('unknown-key', line, key)
}

/** Without a column of keys, an asterisk before an answer marks it. */
function markedByAsterisk(line: number, text: string, answers: string[]): ReadQuestion | QuestionProblem {
  const filled = answers.filter(answer => answer !== '')
  const [correct = null, other] = filled.flatMap((option, i) => (/^\*[^*]/.test(option) ? i : []))
  if (other !== undefined) return problem('several-correct', line, text)
  if (correct !== null && mayBePointer(filled[correct]!, filled)) return problem('unclear-star', line, filled[correct])
  return { line, text, options: filled.map((option, i) => (i === correct ? option.slice(1).trim() : option)), correct }
}

/** Writes questions as CSV, which can hold any text. */
export function formatRows(questions: readonly OwnQuestion[]): string {
  const letters = Array.from({ length: MAX_OPTIONS }, (_, i) => letterOf(i))
  const quoted = (cell: string): string => `"${cell.replaceAll('"', '""')}"`
  const rows = questions.map(({ correct, options, text }) => [
    quoted(text),
    correct === null ? '' : letterOf(correct),
    ...options.map(quoted)
  ])
  return [['Question', 'Correct', ...letters], ...rows].map(row => row.join(',')).join('\n')
}
