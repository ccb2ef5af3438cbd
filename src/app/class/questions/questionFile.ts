/** Reads the text of a file of questions, or says what kind of file it is instead. */
import { decodeTextFile, documentFormatOf } from '#shared/text/fileText'
import type { DocumentFormat } from '#shared/text/fileText'
import { MAX_QUESTIONS_FILE_BYTES } from '#shared/classroom/questionLimits'
import type { WorkbookProblem } from './workbook/workbook.ts'

type FileProblem =
  | DocumentFormat
  | 'not-text'
  | 'not-unicode'
  | 'too-large'
  | 'unreadable'
  | WorkbookProblem
  | 'no-reader'

/** `sheet` names the one that was read, if a workbook has several. */
export type QuestionFile = { text: string; sheet?: string } | { problem: FileProblem }

async function readWorkbookFile(bytes: Uint8Array): Promise<QuestionFile> {
  const reader = await import('./workbook/workbook.ts').catch(() => null)
  const read = (await reader?.readWorkbook(bytes)) ?? 'no-reader'
  return typeof read === 'string' ? { problem: read } : read
}

export async function readQuestionFile(file: Blob): Promise<QuestionFile> {
  const start = await file
    .slice(0, MAX_QUESTIONS_FILE_BYTES)
    .arrayBuffer()
    .catch(() => null)
  if (start === null) return { problem: 'unreadable' }
  const format = documentFormatOf(new Uint8Array(start))
  const isTooLarge = file.size > MAX_QUESTIONS_FILE_BYTES
  const isArchive = format === 'document' && new TextDecoder().decode(start.slice(0, 2)) === 'PK'
  if (isArchive && !isTooLarge) return readWorkbookFile(new Uint8Array(start))
  if (isArchive && file instanceof File && /\.xlsx$/i.test(file.name)) return { problem: 'too-large' }
  if (format !== null) return { problem: format }
  if (isTooLarge) return { problem: 'too-large' }
  const text = decodeTextFile(start)
  if (text === null) return { problem: new Uint8Array(start).includes(0) ? 'not-text' : 'not-unicode' }
  return text.trim() === '' ? { problem: 'empty' } : { text }
}
