/** Writes a minimal Excel workbook for tests. */
import { strToU8, zipSync } from 'fflate'

type Rows = readonly (readonly (string | number)[])[]

const RELATIONSHIPS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'

function cellXml(value: string | number, column: number, row: number): string {
  const address = `${String.fromCharCode(65 + column)}${row}`
  if (typeof value === 'number') return `<c r="${address}"><v>${value}</v></c>`
  const text = value.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return `<c r="${address}" t="inlineStr"><is><t>${text}</t></is></c>`
}

function sheetXml(rows: Rows): string {
  const xml = rows.map(
    (cells, i) => `<row r="${i + 1}">${cells.map((value, k) => cellXml(value, k, i + 1)).join('')}</row>`
  )
  return `<worksheet><sheetData>${xml.join('')}</sheetData></worksheet>`
}

/** @param sheets the rows of each sheet, by its name */
export function workbookOf(sheets: Record<string, Rows>): Uint8Array {
  const names = Object.keys(sheets)
  const list = names.map((name, i) => `<sheet name="${name}" sheetId="${i + 1}" r:id="rId${i}"/>`)
  const links = names.map(
    (_, i) => `<Relationship Id="rId${i}" Type="${RELATIONSHIPS}/worksheet" Target="worksheets/sheet${i}.xml"/>`
  )
  const parts = {
    'xl/workbook.xml': `<workbook xmlns:r="${RELATIONSHIPS}"><sheets>${list.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${links.join('')}</Relationships>`,
    ...Object.fromEntries(Object.values(sheets).map((rows, i) => [`xl/worksheets/sheet${i}.xml`, sheetXml(rows)]))
  }
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])))
}
