/** Decodes text files saved by any editor, for both the page and the command line. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import type { ApiResult } from '../apiResult.ts'

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, strips the mark and normalises line endings.
 * @returns null for binary data and for any other encoding, such as "ANSI". A file does not identify
 *   its code page, and a wrong guess could register a garbled name permanently.
 */
export function decodeTextFile(file: ArrayBuffer | Uint8Array): string | null {
  const bytes = new Uint8Array(file)
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes)
    return text.includes('\0') ? null : text.replace(/\r\n?/g, '\n')
  } catch {
    return null
  }
}

/**
 * The error message for a file that cannot be decoded.
 * @param name the file's name
 */
export const notUnicodeMessage = (name: string): string =>
  `${name} is saved in an old encoding (“ANSI”), so some of its characters cannot be read reliably. Open it in the editor that created it and save it as UTF-8.`

export type DocumentFormat = 'document' | 'pdf' | 'rich-text'

/** Office and OpenDocument files are zip archives, or compound files if they are older. */
const SIGNATURES: readonly [string, DocumentFormat][] = [
  ['PK\x03\x04', 'document'],
  ['\xd0\xcf\x11\xe0', 'document'],
  ['%PDF-', 'pdf'],
  ['{\\rtf', 'rich-text']
]
/** The length of the longest signature. */
const SIGNATURE_BYTES = 5
const FORMAT_NAMES: Record<DocumentFormat, string> = {
  document: 'a Word or other office document, or a zip archive',
  pdf: 'a PDF',
  'rich-text': 'formatted text (RTF)'
}

/** Recognises what a word processor saves, whatever the file is called. */
export function documentFormatOf(bytes: Uint8Array): DocumentFormat | null {
  const start = String.fromCharCode(...bytes.subarray(0, SIGNATURE_BYTES))
  return SIGNATURES.find(([signature]) => start.startsWith(signature))?.[1] ?? null
}

/** Like `decodeTextFile`, but says in full sentences what the file is if it is not plain text. */
export function plainTextOf(name: string, file: ArrayBuffer | Uint8Array): ApiResult<string> {
  const bytes = new Uint8Array(file)
  const format = documentFormatOf(bytes)
  if (format !== null)
    return {
      ok: false,
      code: 'not-text',
      message: `${name} is ${FORMAT_NAMES[format]}. Use the original file, or save it as plain text.`
    }
  const text = decodeTextFile(bytes)
  if (text !== null) return { ok: true, value: text }
  const notText = `${name} is not a text file, or is UTF-16 without a byte order mark. Choose another, or save it as UTF-8.`
  return { ok: false, code: 'not-text', message: bytes.includes(0) ? notText : notUnicodeMessage(name) }
}
