/**
 * Finds the students and their grades in a table from Canvas or Moodle. The columns follow `gradebook_importer.rb` in
 * Canvas, and `gradingtable.php` and `importgradeslib.php` in Moodle's assignment module.
 */
import type { Cell } from '#shared/text/csvReader'
import { StartError } from '../../startError.ts'

export interface ListedStudent {
  /** Canvas's user id, or Moodle's participant number. */
  id: string
  name: string
  /** Moodle's name for an anonymous student, such as `Participant 12`. */
  identifier?: string
  /** Such as a login or an e-mail address. */
  logins: string[]
  /** Moodle's group, if the students hand in as groups. */
  group?: string
  grade: Cell
}

export interface ClassList {
  platform: 'canvas' | 'moodle'
  /** The heading of the grades. */
  column: string
  /** The highest grade as the platform wrote it, such as `10.00` or `10,00`. */
  maximum: string
  students: ListedStudent[]
  /** The columns that an upload may have. Undefined if it needs all of them. */
  uploadedColumns?: number[]
}

/** Canvas adds an assignment's id to its title, as in `Lab 1 (4711)`. */
const CANVAS_ASSIGNMENT = /^(.*) \((\d+)\)$/s
/** Moodle's `Participant 12`, in any language. */
const PARTICIPANT = /^(\D+)(\d+)$/
const NUMBER = /^\d[\d.,]*$/

const LOGIN_HEADING = /^(?:username|id number)$/i

const isEnglish = (moodleHeader: string[]): boolean => moodleHeader[0] === 'Identifier'
const textsOf = (cells: Cell[]): string[] => cells.map(({ text }) => text.trim())

/**
 * @param column the value of `--column`
 * @throws StartError if the table is of another kind, or it is not clear where the grades belong
 */
export function readClassList([headerCells = [], ...rows]: Cell[][], column?: string): ClassList {
  const header = textsOf(headerCells)
  if (rows.length === 0) throw new StartError('It lists no students. Download it again, without any filter.')
  const startsWithNames = /^(?:Student|LastName)/.test(header[0] ?? '')
  if (startsWithNames && header.includes('ID') && header.includes('Section')) return readCanvas(header, rows, column)
  if (rows.every(([first]) => PARTICIPANT.test(first?.text ?? ''))) return readMoodle(header, rows)
  throw new StartError(
    'It is neither a gradebook from Canvas (Grades › Export) nor a grading worksheet from Moodle. In Moodle, turn on the assignment’s feedback type "Offline grading worksheet", and choose "Download grading worksheet".'
  )
}

function readCanvas(header: string[], rows: Cell[][], column?: string): ClassList {
  const idAt = header.indexOf('ID')
  const points = rows.map(textsOf).find(([first]) => first?.includes('Points Possible')) ?? []
  const assignments = header.filter((title, i) => CANVAS_ASSIGNMENT.test(title) && !/read\s+only/.test(points[i] ?? ''))
  const title = chooseAssignment(assignments, column)
  const gradeAt = header.indexOf(title)
  const sectionAt = header.indexOf('Section')
  const maximum = points[gradeAt] ?? ''
  if (!NUMBER.test(maximum.replaceAll(/\s/g, '')))
    throw new StartError(
      `It does not give the maximum of "${title}", so the scores cannot be scaled. Keep the row "Points Possible", and give the assignment a number of points.`
    )
  const students = rows.flatMap(cells => {
    const texts = textsOf(cells)
    const id = texts[idAt]
    const grade = cells[gradeAt]
    // The rows of the points and of the posting policy have no id.
    if (!id || grade === undefined) return []
    const logins = texts.slice(idAt + 1, sectionAt)
    return { id, name: texts.slice(0, idAt).join(', '), logins, grade }
  })
  // Canvas imports every cell that differs from its present grade, so any other assignment would be set back.
  const uploadedColumns = [...header.slice(0, sectionAt + 1).keys(), gradeAt]
  return { platform: 'canvas', column: title, maximum, students, uploadedColumns }
}

/** @param wanted an assignment's title, its id or both */
function chooseAssignment(assignments: string[], wanted?: string): string {
  if (assignments.length === 0)
    throw new StartError('It has no assignment. Publish yours, and export the grades again.')
  const plain = (text: string): string => text.trim().normalize().toLowerCase()
  const namesOf = (title: string): string[] => CANVAS_ASSIGNMENT.exec(plain(title)) ?? []
  const matching = assignments.filter(title => wanted === undefined || namesOf(title).includes(plain(wanted)))
  const [chosen] = matching
  if (chosen !== undefined && matching.length === 1) return chosen
  const called = wanted === undefined ? '' : ` called "${wanted}"`
  const choices = assignments.map(title => `"${title}"`).join(', ')
  const remedy =
    assignments.length === 1
      ? ' A filled copy holds only its own assignment. To fill another, give --gradebook the table that you downloaded, and --graded a new name for the result.'
      : ''
  throw new StartError(
    `It has ${matching.length || 'no'} assignments${called}. Give --column one of ${choices}.${remedy}`
  )
}

function readMoodle(header: string[], rows: Cell[][]): ClassList {
  const maximumAt = moodleMaximumAt(header, rows.map(textsOf))
  if (maximumAt < 0)
    throw new StartError('It has no maximum grade. Set the assignment’s grade type to "Point", and download it again.')
  const gradeAt = maximumAt - 1
  const maximum = rows[0]?.[maximumAt]?.text.trim() ?? ''
  if (!NUMBER.test(maximum))
    throw new StartError(`Its maximum grade is "${maximum}", which is no number. Download it again.`)
  // Moodle puts the group after the status, which is directly before the grade unless the assignment has markers.
  const groupAt = isEnglish(header) ? header.indexOf('Group') : gradeAt - 1
  const hasLogins = header.map((title, i) =>
    isEnglish(header) ? LOGIN_HEADING.test(title) : i > 1 && i < groupAt && identifiesStudents(rows, i)
  )
  const isLogin = (text: string, i: number): boolean => text.includes('@') || hasLogins[i] === true
  const students = rows.flatMap(cells => {
    // With anonymous submissions, Moodle leaves out the name, and the status takes its place.
    const texts = textsOf(cells.slice(0, gradeAt))
    const [identifier = '', name = ''] = texts
    const id = PARTICIPANT.exec(identifier)?.[2] ?? ''
    const grade = cells[gradeAt]
    return grade === undefined
      ? []
      : { id, name, identifier, logins: texts.filter(isLogin), group: texts[groupAt], grade }
  })
  return { platform: 'moodle', column: header[gradeAt] ?? '', maximum, students }
}

/** Without a heading to go by, a login differs from a department or a status in that no two students share it. */
function identifiesStudents(rows: Cell[][], column: number): boolean {
  const texts = rows.map(cells => cells[column]?.text.trim() ?? '').filter(text => text !== '')
  return new Set(texts).size === texts.length
}

/**
 * Moodle translates its headings. In another language, the maximum is the column that has the same number in
 * every row, with the grades before it and a text after it.
 */
function moodleMaximumAt(header: string[], rows: string[][]): number {
  if (isEnglish(header)) return header.findIndex(title => /^maximum grade$/i.test(title))
  const [first = []] = rows
  return first.findLastIndex((text, i) => {
    const isSameNumber = NUMBER.test(text) && rows.every(row => row[i] === text)
    const followsGrades = i > 1 && rows.every(row => row[i - 1] === '' || NUMBER.test(row[i - 1] ?? ''))
    return isSameNumber && followsGrades && /^\D/.test(first[i + 1] ?? '')
  })
}
