/** Writes a cell's number as the spreadsheet shows it, such as 51%, 0:10 or 2/3. */
import { format, getFormatDateInfo, isValidFormat } from 'numfmt'
import { marked } from '../doubtfulCells.ts'

/** Excel's own limit on the characters in a format. */
const MAX_FORMAT_LENGTH = 255
/** Workbooks from old Macs count their days from 1904 instead of 1900. */
const DAYS_FROM_1900_TO_1904 = 1462

/** The short date follows the settings of the teacher's computer, which the file lacks. This form is never misread. */
export const SHORT_DATE = 'yyyy-mm-dd'

/** The formats that a workbook uses without defining them, from ECMA-376, part 1, 18.8.30. */
const BUILT_IN: Readonly<Record<number, string>> = {
  0: 'General',
  1: '0',
  2: '0.00',
  3: '#,##0',
  4: '#,##0.00',
  9: '0%',
  10: '0.00%',
  11: '0.00E+00',
  12: '# ?/?',
  13: '# ??/??',
  14: SHORT_DATE,
  15: 'd-mmm-yy',
  16: 'd-mmm',
  17: 'mmm-yy',
  18: 'h:mm AM/PM',
  19: 'h:mm:ss AM/PM',
  20: 'h:mm',
  21: 'h:mm:ss',
  22: `${SHORT_DATE} h:mm`,
  32: 'h:mm',
  33: 'h:mm:ss',
  37: '#,##0 ;(#,##0)',
  38: '#,##0 ;[Red](#,##0)',
  39: '#,##0.00;(#,##0.00)',
  40: '#,##0.00;[Red](#,##0.00)',
  45: 'mm:ss',
  46: '[h]:mm:ss',
  47: 'mm:ss.0',
  48: '##0.0E+0',
  49: 'General',
  // These are for Thai, which has digits of its own.
  59: '0',
  60: '0.00',
  61: '#,##0',
  62: '#,##0.00',
  67: '0%',
  68: '0.00%',
  69: '# ?/?',
  70: '# ??/??'
}

/** These are dates in every East Asian language. The numbers between them are dates in some, and times in others. */
const EAST_ASIAN_DATES = new Set([27, 28, 29, 30, 31, 36, 50, 51, 54, 57, 58])

/** @returns null if the format depends on the teacher's computer, as a currency does */
export const builtInFormat = (id: number): string | null =>
  BUILT_IN[id] ?? (EAST_ASIAN_DATES.has(id) ? SHORT_DATE : null)

/** @param pattern is null if the format is unknown */
export function shownNumber(value: number, pattern: string | null, countsFrom1904 = false): string {
  const plain = format('General', value)
  if (pattern === null || pattern.length > MAX_FORMAT_LENGTH || !isValidFormat(pattern)) return marked('format', plain)
  const { year, month, day } = countsFrom1904 ? getFormatDateInfo(pattern) : { year: false, month: false, day: false }
  const serial = year || month || day ? value + DAYS_FROM_1900_TO_1904 : value
  const shown = format(pattern, serial, { throws: false, nbsp: false, dateErrorNumber: false })
    .replace(/ {2,}/g, ' ')
    .trim()
  // A format can hide a value, as a teacher may do with the keys.
  if (shown === '') return plain
  // A number that its format cannot show, such as a date after the year 9999, becomes a row of #.
  return /^#+$/.test(shown) ? marked('format', plain) : shown
}
