/** Decodes text files saved by any editor, for both the page and the command line. */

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
