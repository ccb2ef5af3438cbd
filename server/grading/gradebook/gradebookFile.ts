/** Reads the teacher's gradebook, and writes it again with other grades. Every other cell that it writes stays as it was. */
import { isUtf8 } from 'node:buffer'
import { readTable, separatorOf } from '#shared/text/csvReader'
import type { Cell, Separator, TableRow } from '#shared/text/csvReader'
import { documentFormatOf } from '#shared/text/fileText'
import { StartError } from '../../startError.ts'
import { onDisk } from '../../submissions/submittedFiles.ts'
import { readClassList } from './platforms.ts'
import type { ClassList } from './platforms.ts'

/** The size of a gradebook that `quorumble check` fills in. It holds thousands of students with hundreds of grades. */
const MAX_GRADEBOOK_BYTES = 16 * 1024 * 1024
const BYTE_ORDER_MARK = '\ufeff'
const USE_ORIGINAL = 'Give the .csv file as you downloaded it.'

export interface Gradebook extends ClassList {
  path: string
  separator: Separator
  /** Returns the file to upload, with new contents in these cells. */
  withGrades(grades: ReadonlyMap<Cell, string>): Buffer
}

/** @throws StartError if the file cannot be filled in */
export async function readGradebook(path: string, column?: string): Promise<Gradebook> {
  try {
    const bytes = await onDisk(path).read(MAX_GRADEBOOK_BYTES)
    if (typeof bytes === 'string') throw new StartError(bytes)
    return { path, ...parseGradebook(bytes, column) }
  } catch (error) {
    throw error instanceof StartError ? new StartError(`The gradebook ${path} cannot be used. ${error.message}`) : error
  }
}

function parseGradebook(bytes: Buffer, column?: string): Omit<Gradebook, 'path'> {
  if (documentFormatOf(bytes) !== null) throw new StartError(`It is a workbook or another document. ${USE_ORIGINAL}`)
  if (bytes.includes(0) || !isUtf8(bytes))
    throw new StartError(`It is saved as UTF-16 or “ANSI”, or is not text. ${USE_ORIGINAL} Or save it as “CSV UTF-8”.`)
  // The byte order mark and the line endings stay, so that the file is written back as it came.
  const text = bytes.toString()
  const mark = text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : ''
  const table = text.slice(mark.length)
  const separator = separatorOf(table)
  const rows = readTable(table, separator)
  const width = rows[0]?.cells.length
  // Canvas's rows about the assignments begin with blanks, and may end early.
  const ragged = rows.find(({ cells }) => cells.length !== width && /^\S/.test(cells[0]?.text ?? ''))
  if (ragged !== undefined)
    throw new StartError(`Line ${ragged.line} has ${ragged.cells.length} cells instead of ${width}. ${USE_ORIGINAL}`)
  const cells = rows.map(row => row.cells)
  const list = readClassList(cells, column)
  const write = (grades: ReadonlyMap<Cell, string>): string =>
    list.uploadedColumns === undefined
      ? replaceCells(table, separator, grades)
      : excerpt({ table, separator, rows }, list, grades)
  return { ...list, separator, withGrades: grades => Buffer.from(mark + write(grades)) }
}

const quotedFor = (separator: Separator, grade: string): string => (grade.includes(separator) ? `"${grade}"` : grade)

/** Writes only the columns of an upload, and only the students with a new grade. An old or empty cell would undo a later one. */
function excerpt(
  { table, separator, rows }: { table: string; separator: Separator; rows: TableRow[] },
  { students, uploadedColumns = [] }: ClassList,
  grades: ReadonlyMap<Cell, string>
): string {
  const unchanged = new Set(students.map(({ grade }) => grade).filter(cell => !grades.has(cell)))
  const lineBreak = /\r\n?|\n/.exec(table)?.[0] ?? '\n'
  const textOf = (cell: Cell | undefined): string => {
    const grade = cell && grades.get(cell)
    return grade === undefined ? table.slice(cell?.start ?? 0, cell?.end ?? 0) : quotedFor(separator, grade)
  }
  return rows
    .filter(({ cells }) => !cells.some(cell => unchanged.has(cell)))
    .map(({ cells }) => uploadedColumns.map(column => textOf(cells[column])))
    .filter(texts => texts.some(text => text.trim() !== ''))
    .map(texts => texts.join(separator) + lineBreak)
    .join('')
}

function replaceCells(table: string, separator: Separator, grades: ReadonlyMap<Cell, string>): string {
  let result = ''
  let position = 0
  for (const [cell, grade] of [...grades].sort(([a], [b]) => a.start - b.start)) {
    result += table.slice(position, cell.start) + quotedFor(separator, grade)
    position = cell.end
  }
  return result + table.slice(position)
}
