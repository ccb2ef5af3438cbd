/** Works out what the columns of a table of questions hold, from its headings or as the teacher says. */
import { letterOf } from './letterOf.ts'

/** A `key` names the correct one among the answers, whereas `right` is that answer itself. */
export type ColumnRole = 'question' | 'answer' | 'right' | 'key' | 'ignored'

/** The headings of the columns. The first match counts. */
const ROLES: readonly [ColumnRole, RegExp][] = [
  [
    'ignored',
    /^(?:question )?(?:#$|(?:no|nr|number|id|type|points?|marks?|time|topic|(?:answer |(?:in)?correct )?(?:explanation|feedback)|notes?)\b)/i
  ],
  ['answer', /^(?:[a-j1-9][.)]?$|(?:answer|option|choice)[ _]?[a-j\d]\b)/i],
  ['key', /^(?:(?:correct|right|solution|(?:answer ?)?key)(?:answer|option)?(?![a-z])|answer(?: index| letter)?$)/i],
  ['question', /^(?:questions?|prompt|q)(?: text)?(?:$| [-(])/i]
]
const ANSWER_LABEL = /^(?:(?:answer|option|choice)[ _]?)?([a-j\d])/i

const WRONG_ANSWER = /^(?:incorrect|wrong)[ _]/i

/** Programs write headings as `correct_answer` or `CorrectAnswer`. */
const plain = (heading: string): string =>
  heading
    .replace(/ ?:$/, '')
    .replaceAll('_', ' ')
    .replace(/([a-z])([A-Z])/g, '$1 $2')

const roleOf = (heading: string): ColumnRole | undefined =>
  ROLES.find(([, pattern]) => pattern.test(plain(heading)))?.[0]

/** Returns the letter or digit in the heading of an answer's column. */
export const labelOf = (heading: string): string => ANSWER_LABEL.exec(heading)?.[1]?.toUpperCase() ?? ''

/** @returns null if the row is not a header */
export function rolesOf(cells: readonly string[]): (ColumnRole | undefined)[] | null {
  const roles = cells.map(roleOf)
  if (roles.includes('question')) return roles
  // In another language, the letters of the answers give the header away, as in "Frage, A, B, Richtig".
  const [first = '', ...others] = cells
  const letters = others.slice(0, -1)
  const isLettered = letters.length > 1 && letters.every((cell, i) => cell === letterOf(i))
  const isHeader = isLettered && /^\p{L}+$/u.test(first) && roles.at(-1) !== 'answer'
  return isHeader ? ['question', ...roles.slice(1, -1), 'key'] : null
}

/** Whether two cells count on, as "Antwort A" and "Antwort B" do. */
export const areCounted = (cell = '', next = ''): boolean =>
  cell.length > 2 &&
  /[A-E1-5]$/.test(cell) &&
  next === cell.slice(0, -1) + String.fromCharCode(cell.charCodeAt(cell.length - 1) + 1)

/** Returns what the teacher's choice starts with. It assigns only what the first row shows. */
export function suggestedRoles(first: readonly string[], width: number): ColumnRole[] {
  const known = rolesOf(first) ?? []
  const isCounted = (i: number): boolean => areCounted(first[i], first[i + 1]) || areCounted(first[i - 1], first[i])
  const hasWrongAnswers = first.some(heading => WRONG_ANSWER.test(plain(heading)))
  return Array.from({ length: width }, (_, i) => {
    if (known[i] === 'key' && hasWrongAnswers) return 'right'
    return known[i] ?? (isCounted(i) || WRONG_ANSWER.test(plain(first[i] ?? '')) ? 'answer' : 'ignored')
  })
}

/** Writes cells as a spreadsheet copies them. */
export const formatTable = (rows: readonly (readonly string[])[]): string =>
  rows
    .map(row => row.map(cell => (/["\t\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join('\t'))
    .join('\n')

/** Writes the chosen columns below headings that `rolesOf` knows. */
export function withHeadings(rows: readonly (readonly string[])[], roles: readonly ColumnRole[]): string {
  const columnsOf = (wanted: ColumnRole): number[] => roles.flatMap((role, i) => (role === wanted ? i : []))
  const [questions, answers] = [columnsOf('question'), [...columnsOf('answer'), ...columnsOf('right')]]
  const [[key], [right]] = [columnsOf('key'), columnsOf('right')]
  function answersAndKey(row: readonly string[]): string[] {
    const options = answers.map(i => row[i] ?? '')
    if (right === undefined) return key === undefined ? options : [...options, row[key] ?? '']
    // In the table's order, the right answer would always have the same letter.
    const sorted = options.toSorted((a, b) => a.localeCompare(b, undefined, { numeric: true }))
    return [...sorted, row[right] ? letterOf(sorted.indexOf(row[right])) : '']
  }
  const headings = [...questions.map(() => 'Question'), ...answers.map((_, i) => letterOf(i))]
  if ((key ?? right) !== undefined) headings.push('Correct')
  return formatTable([headings, ...rows.map(row => [...questions.map(i => row[i] ?? ''), ...answersAndKey(row)])])
}
