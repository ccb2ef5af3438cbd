/**
 * Reads a text file line by line. A recording that spans several days exceeds both the maximum
 * string length and the memory of a small server.
 */
import { closeSync, openSync, readSync } from 'node:fs'

/** Bytes per read call. Larger reads are no faster. */
const CHUNK_BYTES = 1024 * 1024
/**
 * Maximum line length, so that a file without line breaks cannot exhaust memory. The first line of
 * a recording holds the blocks since the last snapshot and takes a few MiB.
 */
const MAX_LINE_BYTES = 64 * 1024 * 1024
const LINE_FEED = 10

/**
 * Yields each complete line of the file.
 * @throws Error if a line is too long or the file cannot be read
 * @returns the text after the last line feed, which is empty unless the last line is incomplete
 */
export function* readLines(path: string): Generator<string, string> {
  const file = openSync(path, 'r')
  try {
    let partialLine: Buffer[] = []
    let length = 0
    for (;;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES)
      const bytes = chunk.subarray(0, readSync(file, chunk))
      if (bytes.length === 0) return Buffer.concat(partialLine).toString()
      let from = 0
      for (let end = bytes.indexOf(LINE_FEED); end !== -1; end = bytes.indexOf(LINE_FEED, from)) {
        yield Buffer.concat([...partialLine, bytes.subarray(from, end)]).toString()
        partialLine = []
        length = 0
        from = end + 1
      }
      partialLine.push(bytes.subarray(from))
      length += bytes.length - from
      if (length > MAX_LINE_BYTES)
        throw new Error(`A line is longer than ${MAX_LINE_BYTES / 1024 / 1024} MiB. Check that this is the right file.`)
    }
  } finally {
    closeSync(file)
  }
}
