/**
 * Finds the questions in an Excel workbook, and returns them as the spreadsheet would copy them. Only a teacher who
 * opens one loads this folder.
 */
import { isProblem } from '../reading.ts'
import { readRows, readUnknownTable } from '../spreadsheetRows.ts'
import { formatTable } from '../tableColumns.ts'
import { readSharedTexts } from './cellTexts.ts'
import { readStyles } from './styles.ts'
import { readWorksheet } from './worksheet.ts'
import type { SharedParts } from './worksheet.ts'
import { isTrue, TooLarge, XmlArchive } from './xmlArchive.ts'

const WORKBOOK = 'xl/workbook.xml'
const LINKS = 'xl/_rels/workbook.xml.rels'
/** The visible sheets that are searched for questions. */
const MAX_SHEETS = 200

export type WorkbookProblem = 'document' | 'empty' | 'workbook-too-large' | 'bad-workbook'

/** The best content comes first. A sheet that is too large to read may hold the questions, so it precedes mere text. */
const CONTENTS = ['questions', 'table', 'workbook-too-large', 'text', 'empty'] as const

interface Sheet {
  name: string
  text: string
  content: (typeof CONTENTS)[number]
}

/** Lists the visible sheets of cells, in the order of their tabs, and reads what they share. */
async function openWorkbook(
  archive: XmlArchive
): Promise<{ sheets: { name: string; path: string }[]; shared: SharedParts }> {
  const tabs = new Map<string | undefined, { name: string; path: string }>()
  const shared: SharedParts = { texts: [], styles: [], countsFrom1904: false, hasResults: true }
  await archive.read(WORKBOOK, {
    open(name, attribute) {
      if (name === 'workbookPr') shared.countsFrom1904 ||= isTrue(attribute('date1904'))
      if (name === 'calcPr') shared.hasResults = !isTrue(attribute('fullCalcOnLoad'))
      const isVisibleSheet = name === 'sheet' && (attribute('state') ?? 'visible') === 'visible'
      if (isVisibleSheet && tabs.size < MAX_SHEETS)
        tabs.set(attribute('id'), { name: attribute('name') ?? '', path: '' })
    }
  })
  const ifPresent = (path: string): string | null => (archive.has(path) ? path : null)
  const paths = { sharedStrings: ifPresent('xl/sharedStrings.xml'), styles: ifPresent('xl/styles.xml') }
  await archive.read(LINKS, {
    open(_, attribute) {
      const kind = attribute('Type')?.split('/').at(-1)
      const target = attribute('Target') ?? ''
      const path = target.startsWith('/') ? target.slice(1) : `xl/${target.replace(/^\.\//, '')}`
      const tab = tabs.get(attribute('Id'))
      if (kind === 'worksheet' && tab !== undefined) tab.path = path
      if (kind === 'styles') paths.styles = path
      // Some programs link to a list of texts that they did not need to write. A cell that refers to it fails.
      if (kind === 'sharedStrings') paths.sharedStrings = ifPresent(path)
    }
  })
  if (paths.sharedStrings !== null) shared.texts = await readSharedTexts(archive, paths.sharedStrings)
  if (paths.styles !== null) shared.styles = await readStyles(archive, paths.styles)
  return { sheets: [...tabs.values()].filter(({ path }) => path !== ''), shared }
}

function contentOf(text: string): Sheet['content'] {
  if (text.trim() === '') return 'empty'
  const reading = readRows(text) ?? readUnknownTable(text)
  if (reading === null) return 'text'
  const hasQuestions =
    reading.keyChoices !== undefined ||
    reading.results.some(result => !isProblem(result) || result.code.startsWith('cell-'))
  return hasQuestions ? 'questions' : 'table'
}

/** @throws if the sheet is damaged, because another sheet must not take its place */
async function readSheet(archive: XmlArchive, path: string, shared: SharedParts): Promise<Omit<Sheet, 'name'>> {
  try {
    const text = formatTable(await readWorksheet(archive, path, shared))
    return { text, content: contentOf(text) }
  } catch (error) {
    if (!(error instanceof TooLarge)) throw error
    return { text: '', content: 'workbook-too-large' }
  }
}

/** @returns the best sheet's text, with its name if another sheet is filled too */
export async function readWorkbook(bytes: Uint8Array): Promise<{ text: string; sheet?: string } | WorkbookProblem> {
  let best: Sheet = { name: '', text: '', content: 'empty' }
  let filledCount = 0
  try {
    const archive = await XmlArchive.open(bytes)
    if (!archive.has(WORKBOOK)) return 'document'
    const { sheets, shared } = await openWorkbook(archive)
    for (const { name, path } of sheets) {
      const sheet = { name, ...(await readSheet(archive, path, shared)) }
      if (sheet.content !== 'empty') filledCount++
      if (CONTENTS.indexOf(sheet.content) < CONTENTS.indexOf(best.content)) best = sheet
      if (best.content === 'questions' && filledCount > 1) break
    }
  } catch (error) {
    return error instanceof TooLarge ? 'workbook-too-large' : 'bad-workbook'
  }
  const { name, text, content } = best
  const isRead = content === 'questions' || content === 'table' || content === 'text'
  return isRead ? { text, ...(filledCount > 1 && { sheet: name }) } : content
}
