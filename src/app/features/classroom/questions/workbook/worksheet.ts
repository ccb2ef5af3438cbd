/** Reads one sheet of a workbook as the texts that its cells show. */
import { RichText, unescaped } from './cellTexts'
import { SHORT_DATE, shownNumber } from './numberFormats'
import { SheetGrid } from './sheetGrid'
import type { Address } from './sheetGrid'
import type { XmlArchive } from './xmlArchive'

/** What all sheets of a workbook refer to. */
export interface SharedParts {
  texts: readonly string[]
  /** The number format of each style. */
  formats: readonly (string | undefined)[]
  countsFrom1904: boolean
}

interface StoredCell {
  type: string
  style: number
  value: string
  formula: string
  inlineText: RichText
}

/** A spreadsheet's number for 1 January 1970. */
const UNIX_EPOCH_DAY = 25_569
/** A spreadsheet counts time in days. */
const DAY_MS = 86_400_000
/** Columns are numbered with the letters A to Z. */
const LETTER_COUNT = 26

function addressOf(name = ''): Address | null {
  const [, letters, row] = /^([A-Z]{1,3})(\d{1,7})$/.exec(name) ?? []
  if (letters === undefined) return null
  const digits = letters.split('').map(letter => letter.charCodeAt(0) - 'A'.charCodeAt(0) + 1)
  return { row: Number(row), column: digits.reduce((sum, digit) => sum * LETTER_COUNT + digit, 0) }
}

/** A formula gives the result that was saved with it. Without one, the teacher sees the formula itself. */
function shownText({ type, style, value, formula, inlineText }: StoredCell, shared: SharedParts): string {
  if (type === 'inlineStr') return inlineText.toString()
  if (type === 'str') return unescaped(value)
  if (value === '') return formula === '' ? '' : `=${formula}`
  if (type === 's') {
    const text = shared.texts[Number(value)]
    if (text === undefined) throw new Error(`The workbook lacks the text ${value}.`)
    return text
  }
  if (type === 'b') return value === '1' || value === 'true' ? 'TRUE' : 'FALSE'
  const pattern = shared.formats[style]
  if (type === 'd') {
    const day = Date.parse(value.replace(/T[\d:.]+$/, '$&Z')) / DAY_MS + UNIX_EPOCH_DAY
    return Number.isFinite(day) ? shownNumber(day, pattern ?? SHORT_DATE) : value
  }
  return Number.isFinite(Number(value)) ? shownNumber(Number(value), pattern, shared.countsFrom1904) : value
}

/** @throws TooLarge, or another error if the sheet is damaged */
export async function readWorksheet(archive: XmlArchive, path: string, shared: SharedParts): Promise<string[][]> {
  const grid = new SheetGrid()
  // A row or a cell without an address follows the one before.
  let address: Address = { row: 0, column: 0 }
  let cell: StoredCell | null = null
  await archive.read(path, {
    open(name, attribute, parent) {
      if (cell !== null) cell.inlineText.open(name, attribute, parent)
      else if (name === 'row' && parent === 'sheetData')
        address = { row: Number(attribute('r')) || address.row + 1, column: 0 }
      else if (name === 'c' && parent === 'row') {
        address = addressOf(attribute('r')) ?? { row: address.row, column: address.column + 1 }
        const [type = 'n', style = '0'] = [attribute('t'), attribute('s')]
        cell = { type, style: Number(style), value: '', formula: '', inlineText: new RichText() }
      } else if (name === 'mergeCell') {
        const [first, last] = (attribute('ref') ?? '').split(':', 2).map(addressOf)
        if (first && last) grid.merge(first, last)
      }
    },
    text(text, element) {
      if (cell === null) return
      if (element === 'v') cell.value = text
      else if (element === 'f') cell.formula = text
      else cell.inlineText.text(text, element)
    },
    close(name) {
      if (name !== 'c' || cell === null) return
      grid.set(address, shownText(cell, shared))
      cell = null
    }
  })
  return grid.toRows()
}
