/** Reads questions that were copied from a spreadsheet or saved as CSV, one in each row. Cells are taken literally. */
import { MAX_OPTIONS } from '#bridge/classroom/classQuestions'
import type { OwnQuestion } from '#bridge/classroom/classroom'
import { readTable } from '#bridge/text/csvReader'
import type { Separator } from '#bridge/text/csvReader'
import { questionTextOf } from './codeBlocks'
import { letterOf } from './letterOf'
import { isProblem, problem } from './reading'
import type { QuestionProblem, Reading, ReadQuestion, UnclearTable } from './reading'
import { areCounted, labelOf, rolesOf } from './tableColumns'
import type { ColumnRole } from './tableColumns'
import { asks, tidied } from './textLines'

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
const isNumbering = (cell = ''): boolean => /^(?:\d+[.)]?)?$/.test(cell)
const linesOf = (rows: readonly Row[]): number[] => rows.map(({ line }) => line)

function rowsOf(text: string, separator: Separator): Row[] {
  return readTable(text, separator).map(({ line, cells }) => {
    const raw = cells.map(cell => cell.text)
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
      isFull(row) && (rolesOf(row.cells)?.some(role => role === 'answer' || row === firstFull) ?? false)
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
    // People type a space after a comma, and spreadsheets do not.
    const isRow = (row: Row): boolean =>
      isFull(row) &&
      !LIST_ITEM.test(row.cells[0] ?? '') &&
      row.cells.some(cell => /\p{L}{2}/u.test(cell)) &&
      !row.raw.slice(1).every(cell => cell.startsWith(' '))
    const full = all.filter(isRow)
    const width = full.at(-1)?.raw.length
    const start = all.findIndex(row => isRow(row) && row.raw.length === width)
    const rows = all.slice(start)
    const alike = rows.filter(({ raw }) => raw.length === width)
    const isBelowQuestion = all.slice(0, start).some(({ cells }) => cells.length === 1 && asks(cells[0] ?? ''))
    if (start < 0 || isBelowQuestion || alike.filter(isRow).length < 2 || 3 * alike.length < 2 * rows.length) continue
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
  const roles = rolesOf(header.cells) ?? []
  const width = rows.reduce((widest, { cells }) => Math.max(widest, cells.length), header.cells.length)
  const columns = Array.from({ length: width }, (_, i) => i)
  const columnsOf = (wanted: ColumnRole): number[] => columns.filter(i => roles[i] === wanted)
  const [questions, [key]] = [columnsOf('question'), columnsOf('key')]
  const headingOf = (column: number): string => header.cells[column] ?? ''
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
  const results = filled.map(({ line, cells, raw }) => {
    const stray = unknown.find(i => cells[i])
    if (stray !== undefined) return problem('unknown-column', line, cells[stray])
    const text = questionTextOf(questions.map(i => raw[i] ?? '').join('\n'))
    return questionOf(
      line,
      text,
      answers.map(i => cells[i] ?? ''),
      key === undefined ? undefined : (cells[key] ?? ''),
      labels
    )
  })
  return { results, ...(unknown.length > 0 && { table }) }
}

/** The question comes first. The last cell names the correct answer if it is its letter, or repeats it. */
function readWithoutHeader({ line, cells, raw }: Row): ReadQuestion | QuestionProblem {
  const text = questionTextOf(raw[0] ?? '')
  const rest = cells.slice(1)
  const last = rest.at(-1) ?? ''
  const before = rest.slice(0, -1)
  if (isNumbering(text)) return problem('needs-header', line, text || last)
  if (before.length < 2) return questionOf(line, text, rest)

  const isLetter = (cell: string): boolean => /^[a-f]$/i.test(cell)
  const mayBePosition = before.some((_, i) => last === String(i + 1))
  const mayBeOneMoreLetter = isLetter(last) && before.some(isLetter)
  if (mayBePosition || mayBeOneMoreLetter) return problem('needs-header', line, last)
  return isLetter(last) || before.includes(last) ? questionOf(line, text, before, last) : questionOf(line, text, rest)
}

/**
 * @param answers one for each column, so some may be empty
 * @param key the cell that names the correct answer. Without such a column, an asterisk marks it.
 * @param labels the letters or digits in the headings of the answers
 */
function questionOf(
  line: number,
  text: string,
  answers: string[],
  key?: string,
  labels = answers.map((_, i) => letterOf(i))
): ReadQuestion | QuestionProblem {
  const filled = answers.flatMap((option, column) => (option === '' ? [] : { option, column }))
  const options = filled.map(({ option }) => option)
  if (key === undefined) return markedByAsterisk({ line, text, options, correct: null })
  if (key === '') return { line, text, options, correct: null }

  const byLabel = filled.findIndex(({ column }) => labels[column] === key.toUpperCase())
  const byLetter = byLabel >= 0 ? byLabel : filled.findIndex(({ column }) => letterOf(column) === key.toUpperCase())
  if (byLetter >= 0) return { line, text, options, correct: byLetter }
  const byPosition = filled.findIndex(({ column }) => String(column + 1) === key)
  const byText = options.findIndex(option => option.toLowerCase() === key.toLowerCase())
  const [correct, other] = new Set([byPosition, byText].filter(position => position >= 0))
  const isClear = correct !== undefined && other === undefined
  if (isClear) return { line, text, options, correct }
  return /^\w(?: ?[,;] ?\w)+$/.test(key) ? problem('several-correct', line, text) : problem('unknown-key', line, key)
}

function markedByAsterisk(question: ReadQuestion): ReadQuestion | QuestionProblem {
  const [correct = null, other] = question.options.flatMap((option, i) => (/^\*[^*]/.test(option) ? i : []))
  if (other !== undefined) return problem('several-correct', question.line, question.text)
  const options = question.options.map((option, i) => (i === correct ? option.slice(1).trim() : option))
  return { ...question, options, correct }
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
