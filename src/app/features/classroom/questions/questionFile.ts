/** Reads the text of a file of questions, or says what kind of file it is instead. */
import { decodeTextFile, documentFormatOf } from '#bridge/text/fileText'
import type { DocumentFormat } from '#bridge/text/fileText'

/** The largest file of questions that is opened, in bytes. It holds the longest valid list in any encoding. */
export const MAX_QUESTIONS_FILE_BYTES = 200_000

export type FileProblem = DocumentFormat | 'not-text' | 'too-large' | 'empty' | 'unreadable'

/** `isLegacy` means that the file is not Unicode, so that its encoding is a guess. */
export type QuestionFile = { text: string; isLegacy: boolean } | { problem: FileProblem }

export async function readQuestionFile(file: Blob): Promise<QuestionFile> {
  const start = await file
    .slice(0, MAX_QUESTIONS_FILE_BYTES)
    .arrayBuffer()
    .catch(() => null)
  if (start === null) return { problem: 'unreadable' }
  const format = documentFormatOf(new Uint8Array(start))
  if (format !== null) return { problem: format }
  if (file.size > MAX_QUESTIONS_FILE_BYTES) return { problem: 'too-large' }
  const unicode = decodeTextFile(start)
  // A guess is safe here, because the teacher sees the text before it is used.
  const text = unicode ?? new TextDecoder('windows-1252').decode(start).replace(/\r\n?/g, '\n')
  if (text.includes('\0')) return { problem: 'not-text' }
  return text.trim() === '' ? { problem: 'empty' } : { text, isLegacy: unicode === null }
}
