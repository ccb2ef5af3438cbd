/** Reads one sheet of a workbook as the texts that its cells show. */
import { marked } from '../doubtfulCells.ts'
import { RichText, shownText, unescaped } from './cellTexts.ts'
import type { StoredText } from './cellTexts.ts'
import { SHORT_DATE, shownNumber } from './numberFormats.ts'
import { SheetGrid } from './sheetGrid.ts'
import type { Address } from './sheetGrid.ts'
import { PLAIN_STYLE } from './styles.ts'
import type { Style } from './styles.ts'
import { isTrue } from './xmlArchive.ts'
import type { Attribute, XmlArchive } from './xmlArchive.ts'

/** What all sheets of a workbook refer to. */
export interface SharedParts {
  texts: readonly StoredText[]
  styles: readonly Style[]
  countsFrom1904: boolean
  /** False if the workbook asks to be calculated when it opens. Libraries that write one store 0 for each formula. */
  hasResults: boolean
}

interface StoredCell {
  type: string
  style: Style
  value: string | null
  /** It is empty if the cell shares another's formula, and null if the cell has none. */
  formula: string | null
  inlineText: RichText
}

/** A spreadsheet's number for 1 January 1970. */
const UNIX_EPOCH_DAY = 25_569
/** A spreadsheet counts time in days. */
const DAY_MS = 86_400_000
/** Columns are numbered with the letters A to Z. */
const LETTER_COUNT = 26
/** Excel's last column, XFD. */
const LAST_COLUMN = 16_384

function addressOf(name = ''): Address | null {
  const [, letters, row] = /^([A-Z]{1,3})(\d{1,7})$/.exec(name) ?? []
  if (letters === undefined) return null
  const digits = letters.split('').map(letter => letter.charCodeAt(0) - 'A'.charCodeAt(0) + 1)
  return { row: Number(row), column: digits.reduce((sum, digit) => sum * LETTER_COUNT + digit, 0) }
}

const rangeOf = (attribute: Attribute): (Address | null)[] => (attribute('ref') ?? '').split(':', 2).map(addressOf)

/** @param size the attribute for a row's height or a column's width */
const isHidden = (attribute: Attribute, size: string): boolean =>
  isTrue(attribute('hidden')) || parseFloat(attribute(size) ?? '') === 0

function valueOf({ type, style, value, inlineText }: StoredCell, shared: SharedParts): StoredText {
  if (type === 'inlineStr') return inlineText.stored()
  if (value === null || value === '') return ''
  if (type === 'str') return unescaped(value)
  if (type === 's') {
    const text = shared.texts[Number(value)]
    if (text === undefined) throw new Error(`The workbook lacks the text ${value}.`)
    return text
  }
  if (type === 'b') return isTrue(value) ? 'TRUE' : 'FALSE'
  if (type === 'e') return marked('error', value)
  if (type === 'd') {
    const day = Date.parse(value.replace(/T[\d:.]+$/, '$&Z')) / DAY_MS + UNIX_EPOCH_DAY
    return Number.isFinite(day) ? shownNumber(day, style.format === 'General' ? SHORT_DATE : style.format) : value
  }
  return Number.isFinite(Number(value)) ? shownNumber(Number(value), style.format, shared.countsFrom1904) : value
}

/** A formula gives the result that was saved with it. Without one, the teacher sees the formula itself. */
function shownCell(cell: StoredCell, shared: SharedParts): string {
  const { type, value, formula, style } = cell
  // Only a text can be an empty result.
  const hasResult = type === 'inlineStr' || (value !== null && (value !== '' || type === 'str'))
  if (formula !== null && !(hasResult && shared.hasResults)) return marked('formula', `=${formula || '…'}`)
  const stored = valueOf(cell, shared)
  const isText = type === 'inlineStr' || type === 'str' || type === 's'
  // Digits look the same in the Symbol font, whose letters would garble a mark.
  return shownText(stored, isText || style.font.signs !== 'symbol' ? style.font : { ...style.font, signs: 'plain' })
}

/** @throws TooLarge, or another error if the sheet is damaged */
export async function readWorksheet(archive: XmlArchive, path: string, shared: SharedParts): Promise<string[][]> {
  const grid = new SheetGrid()
  const hiddenColumns = new Uint8Array(LAST_COLUMN + 1)
  /** For each column, the last row that an array formula fills. Only its first cell holds the formula. */
  const arrayEnds = new Uint32Array(LAST_COLUMN + 1)
  // A row or a cell without an address follows the one before.
  let address: Address = { row: 0, column: 0 }
  let isRowHidden = false
  let cell: StoredCell | null = null

  function openCell(attribute: Attribute): void {
    address = addressOf(attribute('r')) ?? { row: address.row, column: address.column + 1 }
    cell = {
      type: attribute('t') ?? 'n',
      style: shared.styles[Number(attribute('s') ?? 0)] ?? PLAIN_STYLE,
      value: null,
      formula: address.row <= (arrayEnds[address.column] ?? 0) && !shared.hasResults ? '' : null,
      inlineText: new RichText()
    }
  }

  function openWithin(current: StoredCell, name: string, attribute: Attribute, parent: string): void {
    current.inlineText.open(name, attribute, parent)
    if (name === 'v') current.value = ''
    if (name !== 'f') return
    current.formula = ''
    const [first, last] = attribute('t') === 'array' ? rangeOf(attribute) : []
    if (first && last) arrayEnds.fill(last.row, first.column, last.column + 1)
  }

  await archive.read(path, {
    open(name, attribute, parent) {
      if (cell !== null) openWithin(cell, name, attribute, parent)
      else if (name === 'c' && parent === 'row') openCell(attribute)
      else if (name === 'row' && parent === 'sheetData') {
        address = { row: Number(attribute('r')) || address.row + 1, column: 0 }
        isRowHidden = isHidden(attribute, 'ht')
      } else if (name === 'col' && isHidden(attribute, 'width'))
        hiddenColumns.fill(1, Number(attribute('min')), Number(attribute('max')) + 1)
      else if (name === 'mergeCell') {
        const [first, last] = rangeOf(attribute)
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
      const text = shownCell(cell, shared)
      grid.set(address, isRowHidden || hiddenColumns[address.column] === 1 ? marked('hidden', text) : text)
      cell = null
    }
  })
  return grid.toRows()
}
