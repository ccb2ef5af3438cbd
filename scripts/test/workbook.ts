/** Writes a minimal Excel workbook for tests. */
import { strToU8, zipSync } from 'fflate'

/** A text, a number, or the XML of a cell's attributes and contents. */
export type CellValue = string | number | { attributes?: string; xml: string }
type Rows = readonly (readonly CellValue[])[]

/** A sheet with more than its rows. `before` and `after` are XML around the cells, and `moreRows` is XML among them. */
export interface SheetSource {
  rows?: Rows
  moreRows?: string
  before?: string
  after?: string
  state?: 'hidden'
  kind?: 'chartsheet'
}

/** The XML inside the parts that all sheets share. */
export interface SharedSource {
  styles?: string
  sharedStrings?: string
  properties?: string
}

const RELATIONSHIPS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'

function cellXml(value: CellValue, column: number, row: number): string {
  const address = `${String.fromCharCode(65 + column)}${row}`
  if (typeof value === 'object') return `<c r="${address}" ${value.attributes ?? ''}>${value.xml}</c>`
  if (typeof value === 'number') return `<c r="${address}"><v>${value}</v></c>`
  const text = value.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return `<c r="${address}" t="inlineStr"><is><t>${text}</t></is></c>`
}

function sheetXml({ rows = [], moreRows = '', before = '', after = '', kind }: SheetSource): string {
  if (kind === 'chartsheet') return '<chartsheet/>'
  const xml = rows.map(
    (cells, i) => `<row r="${i + 1}">${cells.map((value, k) => cellXml(value, k, i + 1)).join('')}</row>`
  )
  return `<worksheet>${before}<sheetData>${xml.join('')}${moreRows}</sheetData>${after}</worksheet>`
}

/** @param sheets each sheet or its rows, by its name */
export function workbookOf(sheets: Record<string, Rows | SheetSource>, shared: SharedSource = {}): Uint8Array {
  const all = Object.entries(sheets).map(([name, sheet]): SheetSource & { name: string } =>
    'length' in sheet ? { name, rows: sheet } : { name, ...sheet }
  )
  const list = all.map(
    ({ name, state = 'visible' }, i) => `<sheet name="${name}" sheetId="${i + 1}" state="${state}" r:id="rId${i}"/>`
  )
  const links = all.map(
    ({ kind = 'worksheet' }, i) =>
      `<Relationship Id="rId${i}" Type="${RELATIONSHIPS}/${kind}" Target="worksheets/sheet${i}.xml"/>`
  )
  const { styles = '', sharedStrings = '', properties = '' } = shared
  const parts = {
    'xl/workbook.xml': `<workbook xmlns:r="${RELATIONSHIPS}">${properties}<sheets>${list.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${links.join('')}</Relationships>`,
    'xl/styles.xml': `<styleSheet>${styles}</styleSheet>`,
    'xl/sharedStrings.xml': `<sst>${sharedStrings}</sst>`,
    ...Object.fromEntries(all.map((sheet, i) => [`xl/worksheets/sheet${i}.xml`, sheetXml(sheet)]))
  }
  const files = Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)] as const)
  return zipSync(Object.fromEntries(files), { level: 1 })
}
