/** Formats a table as CSV (RFC 4180) that a spreadsheet opens without reinterpreting any text. */

/** Null is an empty cell. */
export type CsvCell = string | number | null

/** Without a byte order mark, Excel reads the file in the system's legacy encoding. */
const BYTE_ORDER_MARK = '\ufeff'
const MONTH = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*'
/** A whole number that a spreadsheet shows as it is written. Longer ones get an exponent. */
const PLAIN_INTEGER = /^(?:0|-?[1-9]\d{0,9})$/
/** Text that a spreadsheet would evaluate or convert, even inside quotes. */
const NOT_KEPT_AS_TEXT = [
  // A formula or an error value.
  /^[=+\-@#]/,
  // A number, fraction, date or time, such as 007, 2/3, 1e5, 50%, 3 pm or March 1.
  new RegExp(`^(?=.*\\d)(?:${MONTH})?[\\d\\s.,:/%()\\p{Sc}et+-]+(?:(?:${MONTH}|[ap]m?)(?:[\\s,/-]+\\d+)?)?$`, 'iu'),
  /^(?:true|false)$/i
]

/**
 * Text that a spreadsheet would take for a formula, number, date or boolean gets a leading
 * apostrophe, unless it is a plain whole number. Numbers are written as numbers.
 */
export function toCsv(rows: readonly (readonly CsvCell[])[]): string {
  return BYTE_ORDER_MARK + rows.map(toCsvLine).join('')
}

/** Formats a further row for a table that `toCsv` began. */
export const toCsvLine = (row: readonly CsvCell[]): string => `${row.map(formatCell).join(',')}\r\n`

function formatCell(cell: CsvCell): string {
  if (typeof cell !== 'string') return cell === null ? '' : String(cell)
  // Where the list separator is a semicolon, Excel ignores the quotes after a line's first field. A
  // semicolon or a line break inside the text then starts a new cell.
  const text = (needsApostrophe(cell) ? `'${cell}` : cell).replaceAll(/([;\t\r\n])(?=[ "]*[=+\-@])/g, "$1'")
  return `"${text.replaceAll('"', '""')}"`
}

function needsApostrophe(text: string): boolean {
  if (PLAIN_INTEGER.test(text)) return false
  // Spreadsheets skip leading spaces, and some accept full-width signs and digits.
  const plain = text.normalize('NFKC').trim()
  return NOT_KEPT_AS_TEXT.some(pattern => pattern.test(plain))
}
