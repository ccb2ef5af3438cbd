/**
 * Works out how a table's column names the correct answers. A single key such as 2 or C may be a position or an
 * answer's text, so the column is judged as a whole.
 */
import { letterOf } from './letterOf.ts'

export type NumberMeaning = 'from-0' | 'from-1' | 'text'
type Meaning = NumberMeaning | 'letter'

export interface KeyedRow {
  key: string
  /** One for each column of answers, so some may be empty. */
  answers: readonly string[]
}

export interface JudgedKeys {
  /** The column of each row's correct answer, or undefined if its key is empty or unclear. */
  columns: (number | undefined)[]
  /** If the teacher must say what the numbers mean: the columns that each meaning would give. */
  choices: { meaning: NumberMeaning; columns: (number | undefined)[] }[]
}

/** Programs export a whole number as 2.0 too, but 2,000 and 2.000 are thousands. */
const numberOf = (key: string): number => (/^\d+(?:[.,](?!000$)0+)?$/.test(key) ? parseInt(key, 10) : NaN)

/** Returns the column that a key names under each meaning. */
function columnsNamed({ key, answers }: KeyedRow, labels: readonly string[]): Record<Meaning, number | undefined> {
  const firstFilled = (...columns: number[]): number | undefined => columns.find(column => answers[column])
  const [letter, number] = [key.toUpperCase(), numberOf(key)]
  return {
    letter: firstFilled(
      /^[A-J]$/.test(letter) ? labels.indexOf(letter) : -1,
      answers.findIndex((_, column) => letterOf(column) === letter)
    ),
    'from-0': firstFilled(number),
    'from-1': firstFilled(labels.indexOf(String(number)), labels.includes('0') ? -1 : number - 1),
    text: firstFilled(
      answers.indexOf(key),
      answers.findIndex(answer => answer.toLowerCase() === key.toLowerCase())
    )
  }
}

/** Keys may count from 0 although none is 0, unless one of them makes sense only in another way. */
function mayCountFromZero(rows: readonly KeyedRow[], named: readonly Record<Meaning, number | undefined>[]): boolean {
  const numbered = named.filter((_, i) => !Number.isNaN(numberOf(rows[i]!.key)))
  const fitsOtherwise = (row: (typeof named)[number]): boolean => (row['from-1'] ?? row.text) !== undefined
  const hasZero = rows.some(({ key }) => numberOf(key) === 0)
  return hasZero || numbered.every(row => row['from-0'] !== undefined || !fitsOtherwise(row))
}

/** @param labels the letters or digits in the headings of the answers */
export function judgeKeys(rows: readonly KeyedRow[], labels: readonly string[]): JudgedKeys {
  const named = rows.map(row => columnsNamed(row, labels))
  // A heading such as "Option 0" says what a key of 0 means. "Option 1" does not, because programs count from 0 below it.
  const mayBeFromZero = !labels.includes('0') && mayCountFromZero(rows, named)
  const numberMeanings: NumberMeaning[] = mayBeFromZero ? ['from-0', 'from-1', 'text'] : ['from-1', 'text']
  const meanings: Meaning[] = ['letter', ...numberMeanings]
  // A mistyped key fits no meaning, and says nothing about the others.
  const telling = named.filter(row => meanings.some(meaning => row[meaning] !== undefined))
  const fitting = meanings.filter(meaning => telling.every(row => row[meaning] !== undefined))
  const columnsIf = (meaning: Meaning): (number | undefined)[] => named.map(row => row[meaning])

  if (fitting.includes('letter')) return { columns: columnsIf('letter'), choices: [] }

  // Zero alone does not prove that the keys count from it, because it may also stand for "none".
  const isOnlyFromZero = fitting.length === 1 && fitting[0] === 'from-0'
  const possible = fitting.length === 0 || isOnlyFromZero ? meanings : fitting
  const isNumbered = rows.map(({ key }) => !Number.isNaN(numberOf(key)))
  const columns = named.map((row, i) => {
    if (isNumbered[i] && possible.includes('from-0') && row.text === undefined) return undefined
    const [column, other] = new Set(possible.flatMap(meaning => row[meaning] ?? []))
    return other === undefined ? column : undefined
  })
  const settlesDoubt = (meaning: NumberMeaning): boolean =>
    possible.includes(meaning) &&
    named.some((row, i) => isNumbered[i] && columns[i] === undefined && row[meaning] !== undefined)
  const choices = numberMeanings.filter(settlesDoubt).map(meaning => ({
    meaning,
    columns: named.map((row, i) => (isNumbered[i] ? row[meaning] : undefined))
  }))
  return { columns, choices }
}
