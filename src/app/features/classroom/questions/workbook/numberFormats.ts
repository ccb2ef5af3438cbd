/** Writes a cell's number as the spreadsheet shows it, such as 51%, 0:10 or 2/3. */
import { format, getFormatDateInfo, isValidFormat } from 'numfmt'
import type { XmlArchive } from './xmlArchive'

/** Excel's own limits are 65,490 styles, about 250 formats and 255 characters in a format. */
const MAX_STYLES = 100_000
const MAX_FORMATS = 1000
const MAX_FORMAT_LENGTH = 255
/** Workbooks from old Macs count their days from 1904 instead of 1900. */
const DAYS_FROM_1900_TO_1904 = 1462

/** The short date follows the settings of the teacher's computer, which the file lacks. This form is never misread. */
export const SHORT_DATE = 'yyyy-mm-dd'

/** The formats that a workbook uses without defining them, from ECMA-376, part 1, 18.8.30. */
const BUILT_IN: Readonly<Record<number, string>> = {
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
  37: '#,##0 ;(#,##0)',
  38: '#,##0 ;[Red](#,##0)',
  39: '#,##0.00;(#,##0.00)',
  40: '#,##0.00;[Red](#,##0.00)',
  45: 'mm:ss',
  46: '[h]:mm:ss',
  47: 'mm:ss.0',
  48: '##0.0E+0'
}

/** The same standard gives these numbers to dates and times whose form differs among East Asian languages. */
function regionalFormat(id: number): string | undefined {
  if (id === 32 || id === 33) return id === 32 ? 'h:mm' : 'h:mm:ss'
  return (id >= 27 && id <= 36) || (id >= 50 && id <= 58) ? SHORT_DATE : undefined
}

/** Returns the number format of each style, or undefined where it has none. */
export async function readFormats(archive: XmlArchive, path: string): Promise<(string | undefined)[]> {
  const defined = new Map<number, string>()
  const ids: number[] = []
  await archive.read(path, {
    open(name, attribute, parent) {
      if (name === 'xf' && parent === 'cellXfs' && ids.length < MAX_STYLES) ids.push(Number(attribute('numFmtId')))
      if (name !== 'numFmt' || parent !== 'numFmts' || defined.size >= MAX_FORMATS) return
      const code = attribute('formatCode') ?? ''
      if (code.length <= MAX_FORMAT_LENGTH && isValidFormat(code)) defined.set(Number(attribute('numFmtId')), code)
    }
  })
  return ids.map(id => defined.get(id) ?? BUILT_IN[id] ?? regionalFormat(id))
}

export function shownNumber(value: number, pattern = 'General', countsFrom1904 = false): string {
  const { year, month, day } = countsFrom1904 ? getFormatDateInfo(pattern) : { year: false, month: false, day: false }
  const serial = year || month || day ? value + DAYS_FROM_1900_TO_1904 : value
  const shown = format(pattern, serial, { throws: false, nbsp: false }).replace(/ {2,}/g, ' ').trim()
  // A format can hide a value, as a teacher may do with the keys.
  return shown === '' ? format('General', value) : shown
}
