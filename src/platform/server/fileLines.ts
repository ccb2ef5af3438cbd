/**
 * Reads a text file line by line. A recording that spans several days exceeds both the maximum
 * string length and the memory of a small server.
 */
import { closeSync, openSync, readSync } from 'node:fs'
import { TextDecoder } from 'node:util'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

/** Bytes per read call. Larger reads are no faster. */
const CHUNK_BYTES = 1024 * 1024
/**
 * Maximum line length, so that a file without line breaks cannot exhaust memory. The first line of
 * a recording holds the blocks since the last snapshot and takes a few MiB.
 */
const MAX_LINE_BYTES = 64 * 1024 * 1024

/**
 * Yields each complete line of a UTF-8 or UTF-16 file, without a byte order mark or line ending.
 * @throws Error if a line is too long or the file cannot be read
 * @returns the text after the last line feed, which is empty unless the last line is incomplete
 */
export function* readLines(path: string): Generator<string, string> {
  const file = openSync(path, 'r')
  try {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES)
    let decoder: TextDecoder | undefined
    let partialLine = ''
    for (;;) {
      const bytes = chunk.subarray(0, readSync(file, chunk))
      if (bytes.length === 0) return partialLine
      // Redirection in Windows PowerShell writes UTF-16. A damaged byte is left to the reader of its line.
      decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8')
      const lines = decoder.decode(bytes, { stream: true }).split('\n')
      lines[0] = partialLine + lines[0]!
      partialLine = lines.pop()!
      for (const line of lines) yield line.endsWith('\r') ? line.slice(0, -1) : line
      if (partialLine.length > MAX_LINE_BYTES)
        throw new Error(`A line is longer than ${MAX_LINE_BYTES / 1024 / 1024} MiB. Check that this is the right file.`)
    }
  } finally {
    closeSync(file)
  }
}
