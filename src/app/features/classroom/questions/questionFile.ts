/** Reads the text of a file of questions, or says what kind of file it is instead. */
import { decodeTextFile } from '../../../../bridge/fileText'

/** The largest file of questions that is opened, in bytes. It holds the longest valid list in any encoding. */
export const MAX_QUESTIONS_FILE_BYTES = 200_000
/** The number of bytes that identify a document's format. */
const SIGNATURE_BYTES = 5

export type FileProblem = 'document' | 'pdf' | 'rich-text' | 'not-text' | 'too-large' | 'empty' | 'unreadable'

/** `isLegacy` means that the file is not Unicode, so that its encoding is a guess. */
export type QuestionFile = { text: string; isLegacy: boolean } | { problem: FileProblem }

/** Office and OpenDocument files are ZIP archives, or compound files if they are older. */
const SIGNATURES: readonly [string, FileProblem][] = [
  ['PK\x03\x04', 'document'],
  ['\xd0\xcf\x11\xe0', 'document'],
  ['%PDF-', 'pdf'],
  ['{\\rtf', 'rich-text']
]

export async function readQuestionFile(file: Blob): Promise<QuestionFile> {
  const start = await file
    .slice(0, MAX_QUESTIONS_FILE_BYTES)
    .arrayBuffer()
    .catch(() => null)
  if (start === null) return { problem: 'unreadable' }
  const signature = String.fromCharCode(...new Uint8Array(start).subarray(0, SIGNATURE_BYTES))
  const format = SIGNATURES.find(([prefix]) => signature.startsWith(prefix))
  if (format !== undefined) return { problem: format[1] }
  if (file.size > MAX_QUESTIONS_FILE_BYTES) return { problem: 'too-large' }
  const unicode = decodeTextFile(start)
  // A guess is safe here, because the teacher sees the text before it is used.
  const text = unicode ?? new TextDecoder('windows-1252').decode(start).replace(/\r\n?/g, '\n')
  if (text.includes('\0')) return { problem: 'not-text' }
  return text.trim() === '' ? { problem: 'empty' } : { text, isLegacy: unicode === null }
}
