/** Decodes text files saved by any editor, for both the page and the command line. */
import type { ApiResult } from '../apiResult'

/**
 * The number of bytes at the start of a file that are searched for zero bytes. Zero bytes indicate
 * UTF-16.
 */
const SAMPLE_BYTES = 64

/**
 * UTF-16 files usually start with a byte order mark. Without one, they are recognised by a zero in
 * every other byte of the first characters.
 */
function detectEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const [first, second] = bytes
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  const sample = [...bytes.subarray(0, SAMPLE_BYTES)]
  const zeros = (odd: number) => sample.length > 1 && sample.every((byte, i) => (byte === 0) === (i % 2 === odd))
  return zeros(1) ? 'utf-16le' : zeros(0) ? 'utf-16be' : 'utf-8'
}

/**
 * Decodes UTF-8 or UTF-16, strips the byte order mark and normalises line endings.
 * @returns null for legacy code pages ("ANSI"). A file does not identify its code page, and a wrong
 *   guess could register a garbled name permanently.
 */
export function decodeTextFile(file: ArrayBuffer | Uint8Array): string | null {
  const bytes = new Uint8Array(file)
  try {
    return new TextDecoder(detectEncoding(bytes), { fatal: true }).decode(bytes).replace(/\r\n?/g, '\n')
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
const FORMAT_NAMES: Record<DocumentFormat, string> = {
  document: 'a Word or other office document, or a zip archive',
  pdf: 'a PDF',
  'rich-text': 'formatted text (RTF)'
}

/** Recognises what a word processor saves, whatever the file is called. */
export function documentFormatOf(bytes: Uint8Array): DocumentFormat | null {
  const start = String.fromCharCode(...bytes.subarray(0, SAMPLE_BYTES))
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
  const isBinary = bytes.includes(0)
  return {
    ok: false,
    code: 'not-text',
    message: isBinary ? `${name} is not a text file. Choose another.` : notUnicodeMessage(name)
  }
}
