/** Reads the cells of an Excel workbook as text. Only a teacher who opens one loads this module. */
import { strFromU8, strToU8, Unzip, UnzipInflate, zipSync } from 'fflate'
import readWorkbook from 'read-excel-file/universal'
import { MAX_WORKBOOK_ROWS, MAX_WORKBOOK_XML_BYTES } from './questionLimits'
import { raisedText } from './raisedText'

export interface Sheet {
  name: string
  rows: string[][]
}

/** Deflate expands at most a thousandfold, so one step overshoots the limit by at most 4 MB. */
const STEP_BYTES = 4096
/** A cell's address, or the last one of a sheet's range. The library fills the space up to it. */
const ADDRESS = /<(?:\w+:)?(?:c|row|dimension)\s[^<>]{0,200}?\b(?:r|ref)=["'](?:\w+:)?([A-Z]*)(\d+)["']/g
const MAX_COLUMN_LETTERS = 2
/** A run of a cell's text that is set higher or lower. */
const RAISED = /(<vertAlign val="(super|sub)script"\/>[^]{0,300}?<\/rPr><t(?: [^<>]*)?>)([^<]*)/g
const HIDDEN_SHEET = /<sheet\s(?=[^<>]*\bstate="(?:hidden|veryHidden)")[^<>]*>/g
/** Excel calculates with this many digits. */
const PRECISION = 15

/** Unpacks the XML parts, and counts what really comes out, because an archive can lie about its sizes. */
function unpack(archive: Uint8Array): Record<string, Uint8Array> | null {
  const chunksByName = new Map<string, Uint8Array[]>()
  let bytes = 0
  const unzip = new Unzip(file => {
    if (!/\.(?:xml|rels)$/.test(file.name)) return
    const chunks: Uint8Array[] = []
    chunksByName.set(file.name, chunks)
    file.ondata = (error, chunk) => {
      if (error !== null) throw error
      bytes += chunk.length
      chunks.push(chunk)
    }
    file.start()
  })
  unzip.register(UnzipInflate)
  for (let at = 0; at < archive.length; at += STEP_BYTES) {
    unzip.push(archive.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= archive.length)
    if (bytes > MAX_WORKBOOK_XML_BYTES) return null
  }
  return Object.fromEntries([...chunksByName].map(([name, chunks]) => [name, joined(chunks)]))
}

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const chunk of chunks) {
    whole.set(chunk, at)
    at += chunk.length
  }
  return whole
}

function hasDistantCell(part: Uint8Array): boolean {
  for (const [, letters = '', row] of strFromU8(part).matchAll(ADDRESS))
    if (letters.length > MAX_COLUMN_LETTERS || Number(row) > MAX_WORKBOOK_ROWS) return true
  return false
}

/** Returns a part without hidden sheets, and with the formatting that changes a cell's meaning as text. */
function asSeen(part: Uint8Array): Uint8Array {
  const withRaised = (_: string, start: string, kind: string, text: string): string =>
    start + raisedText(text, kind === 'super')
  return strToU8(strFromU8(part).replace(HIDDEN_SHEET, '').replace(RAISED, withRaised))
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return value.replace(/\r\n?/g, '\n')
  if (typeof value === 'number') return String(Number(value.toPrecision(PRECISION)))
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  return value instanceof Date ? value.toISOString().replace('T00:00:00.000Z', '') : ''
}

/** A formula gives the result that was saved with it. */
export async function readSheets(
  archive: Uint8Array
): Promise<Sheet[] | 'document' | 'workbook-too-large' | 'bad-workbook'> {
  try {
    const parts = unpack(archive)
    if (parts === null || Object.values(parts).some(hasDistantCell)) return 'workbook-too-large'
    if (!('xl/workbook.xml' in parts)) return 'document'
    const seen = Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, asSeen(part)]))
    const sheets = await readWorkbook(new Blob([zipSync(seen, { level: 0 })]), { trim: false })
    return sheets.map(({ sheet, data }) => ({ name: sheet, rows: data.map(row => row.map(textOf)) }))
  } catch {
    return 'bad-workbook'
  }
}
