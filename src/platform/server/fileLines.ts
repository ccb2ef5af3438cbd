/**
 * Reads a text file line by line. A recording that spans several days exceeds both the maximum
 * string length and the memory of a small server.
 */
import { closeSync, openSync, readSync } from 'node:fs'
import { StringDecoder } from 'node:string_decoder'

/** Bytes per read call. Larger reads are no faster. */
const CHUNK_BYTES = 1024 * 1024
/**
 * Maximum line length, so that a file without line breaks cannot exhaust memory. The first line of
 * a recording holds the blocks since the last snapshot and takes a few MiB.
 */
const MAX_LINE_BYTES = 64 * 1024 * 1024

type Decode = (chunk: Buffer) => string

/** Chooses by the byte order mark, since redirection in Windows PowerShell writes UTF-16. */
function decoderFor([first, second]: Buffer): Decode {
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : null
  if (encoding === null && first !== 0xef) {
    // Without a byte order mark to remove, this is faster than a streaming TextDecoder.
    const plain = new StringDecoder()
    return chunk => plain.write(chunk)
  }
  const decoder = new TextDecoder(encoding ?? 'utf-8')
  return chunk => decoder.decode(chunk, { stream: true })
}

/**
 * Yields each complete line of a UTF-8 or UTF-16 file, without a byte order mark or line ending.
 * @throws Error if a line is too long or the file cannot be read
 * @returns the text after the last line feed, which is empty unless the last line is incomplete
 */
export function* readLines(path: string): Generator<string, string> {
  const file = openSync(path, 'r')
  try {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES)
    let decode: Decode | undefined
    let partialLine = ''
    for (;;) {
      const bytes = chunk.subarray(0, readSync(file, chunk))
      if (bytes.length === 0) return partialLine
      decode ??= decoderFor(bytes)
      const lines = decode(bytes).split('\n')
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
