/** Reads a table as spreadsheets save or copy it. Each cell keeps its position, so that it alone can be replaced. */

export interface Cell {
  /** The contents, without the quotes around them. */
  text: string
  /** The range of the cell in the table, including its quotes. */
  start: number
  end: number
}

export interface TableRow {
  /** The line on which the row begins, from 1. */
  line: number
  cells: Cell[]
}

export type Separator = ',' | ';' | '\t'

const LINE_BREAK = /\r\n?|\n/g

/**
 * Quotes are removed only if they enclose a whole cell. Any others are text, because spreadsheets copy a cell such as
 * `"Safe" means` as it is. People type spaces around a comma or a semicolon, so these may stand outside the quotes.
 */
export function readTable(table: string, separator: Separator): TableRow[] {
  const spaces = separator === '\t' ? '' : '[ \\t\\xa0]*'
  const cellAndEnding = new RegExp(
    `(?:${spaces}"((?:[^"]|"")*)"${spaces}|([^${separator}\\r\\n]*))(${separator}|\\r\\n?|\\n|$)`,
    'gy'
  )
  const rows: TableRow[] = []
  let line = 1
  let row: TableRow = { line, cells: [] }
  for (const match of table.matchAll(cellAndEnding)) {
    const [whole, quoted, plain = '', ending = ''] = match
    const text = quoted?.replaceAll('""', '"') ?? plain
    row.cells.push({ text, start: match.index, end: match.index + whole.length - ending.length })
    line += whole.match(LINE_BREAK)?.length ?? 0
    if (ending === separator) continue
    const isBlank = row.cells.every(cell => cell.text.trim() === '')
    if (!isBlank) rows.push(row)
    row = { line, cells: [] }
  }
  return rows
}

/** Returns the separator that splits the first line into the most cells. */
export function separatorOf(table: string): Separator {
  const [firstLine = ''] = table.trimStart().split(LINE_BREAK, 1)
  const widthWith = (separator: Separator): number => readTable(firstLine, separator)[0]?.cells.length ?? 0
  const separators: Separator[] = ['\t', ',', ';']
  return separators.reduce((best, separator) => (widthWith(separator) > widthWith(best) ? separator : best))
}
