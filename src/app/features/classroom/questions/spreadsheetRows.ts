/** Reads questions that were copied from a spreadsheet or saved as CSV, one in each row. Cells are taken literally. */
import { MAX_OPTIONS } from '#bridge/classroom/classQuestions'
import type { OwnQuestion } from '#bridge/classroom/classroom'
import { readTable } from '#bridge/text/csvReader'
import type { Separator } from '#bridge/text/csvReader'
import { letterOf } from './letterOf'
import { problem } from './reading'
import type { QuestionProblem, Reading, ReadQuestion } from './reading'
import { asks, tidied } from './textLines'

/** A question and two answers. */
const MIN_CELLS = 3

/** The headings of the columns. The first match counts. */
const ROLES = [
  [
    'ignored',
    /^(?:question )?(?:#$|(?:no|nr|number|id|type|points?|marks?|time|topic|explanation|feedback|notes?)\b)/i
  ],
  ['answer', /^(?:[a-j1-9][.)]?$|(?:answer|option|choice)[ _]?[a-j\d]\b)/i],
  ['key', /^(?:(?:correct|right|solution|(?:answer )?key)(?![a-z])|answer$)/i],
  ['question', /^(?:questions?|prompt|q)(?: text)?(?:$| [-(])/i]
] as const
type Role = (typeof ROLES)[number][0]

/** Word puts a tab after the number or letter of a list, and teachers put tabs between lettered answers. */
const LIST_ITEM = /^\*?\(?[a-f][.)](?: |$)/i

interface Row {
  line: number
  /** Without the empty cells at the end. */
  cells: string[]
}

const isFull = ({ cells }: Row): boolean => cells.filter(cell => cell !== '').length >= MIN_CELLS

/** @returns null if the text is not a table */
export function readRows(text: string): Reading | null {
  for (const separator of ['\t', ',', ';'] as const) {
    const all = rowsOf(text, separator)
    // A title may stand above the table.
    const start = all.findIndex(({ cells }) => cells.length > 1)
    const rows = all.slice(start)
    const [first] = rows
    if (first === undefined || !isFull(first)) continue
    const skipped = all.slice(0, start).map(({ line }) => line)
    const roles = rolesOf(first)
    if (roles !== null) return { results: readBelowHeader(first, roles, rows.slice(1)), skipped }
    if (isTableWithoutHeader(all, separator)) return { results: rows.map(readWithoutHeader), skipped }
  }
  return null
}

function rowsOf(text: string, separator: Separator): Row[] {
  return readTable(text, separator).map(({ line, cells }) => {
    const texts = cells.map(cell => tidied(cell.text))
    return { line, cells: texts.slice(0, texts.findLastIndex(cell => cell !== '') + 1) }
  })
}

/** Typed text has commas too, so they need more evidence than tabs. */
function isTableWithoutHeader(rows: Row[], separator: Separator): boolean {
  const full = rows.filter(row => isFull(row) && !LIST_ITEM.test(row.cells[0] ?? ''))
  if (separator === '\t') return full.length > rows.length / 2
  const isQuestion = ({ cells }: Row): boolean => asks(cells[0] ?? '') || /^[A-F]$/.test(cells.at(-1) ?? '')
  return full.length === rows.length && rows.every(isQuestion)
}

/** @returns null if the row is not a header */
function rolesOf({ cells }: Row): (Role | undefined)[] | null {
  const roles = cells.map(cell => ROLES.find(([, heading]) => heading.test(cell))?.[0])
  if (roles.includes('question')) return roles
  // In another language, the letters of the answers give the header away, as in "Frage, A, B, Richtig".
  const [first = '', ...others] = cells
  const letters = others.slice(0, -1)
  const isLettered = letters.length > 1 && letters.every((cell, i) => cell === letterOf(i))
  const isHeader = isLettered && /^\p{L}+$/u.test(first) && roles.at(-1) !== 'answer'
  return isHeader ? ['question', ...roles.slice(1, -1), 'key'] : null
}

function readBelowHeader(header: Row, roles: (Role | undefined)[], rows: Row[]): Reading['results'] {
  const unknown = header.cells.find((cell, i) => cell !== '' && roles[i] === undefined)
  if (unknown !== undefined) return [problem('unknown-column', header.line, unknown)]
  return rows.map(({ line, cells }) => {
    const stray = cells.find((cell, i) => cell !== '' && roles[i] === undefined)
    if (stray !== undefined) return problem('unknown-column', line, stray)
    const cellsOf = (wanted: Role): string[] => roles.flatMap((role, i) => (role === wanted ? (cells[i] ?? '') : []))
    return questionOf(line, cellsOf('question').join(' ').trim(), cellsOf('answer'), cellsOf('key')[0])
  })
}

/** The question comes first. The last cell names the correct answer if it is its letter, or repeats it. */
function readWithoutHeader({ line, cells }: Row): ReadQuestion | QuestionProblem {
  const [text = '', ...rest] = cells
  const last = rest.at(-1) ?? ''
  const before = rest.slice(0, -1)
  if (/^\d+[.)]?$/.test(text)) return problem('needs-header', line, text)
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
 */
function questionOf(line: number, text: string, answers: string[], key?: string): ReadQuestion | QuestionProblem {
  const filled = answers.flatMap((option, column) => (option === '' ? [] : { option, column }))
  const options = filled.map(({ option }) => option)
  if (key === undefined) return markedByAsterisk({ line, text, options, correct: null })
  if (key === '') return { line, text, options, correct: null }

  const byLetter = filled.findIndex(({ column }) => letterOf(column) === key.toUpperCase())
  if (byLetter >= 0) return { line, text, options, correct: byLetter }
  const byPosition = filled.findIndex(({ column }) => String(column + 1) === key)
  const byText = options.findIndex(option => option.toLowerCase() === key.toLowerCase())
  const [correct, other] = new Set([byPosition, byText].filter(position => position >= 0))
  const isClear = correct !== undefined && other === undefined
  return isClear ? { line, text, options, correct } : problem('unknown-key', line, key)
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
