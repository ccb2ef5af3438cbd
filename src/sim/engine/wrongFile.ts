/** Recognises the files that users give to the wrong `--replay`, by their first line. */

/** The first two bytes of a gzip file, as they decode from UTF-8. */
const GZIP_START = '\u001F\uFFFD'

/** @returns what the file is and what to do with it, or null if it may be of the expected kind */
export function wrongFileMessage(firstLine: string, expected: 'run' | 'recording'): string | null {
  if (firstLine === '') return 'The file is empty.'
  if (firstLine.startsWith(GZIP_START)) return 'The file is compressed. Unpack it with gunzip first.'
  const kind = /^\s*\{\s*"quorumble":\s*"(run|recording)"/.exec(firstLine)?.[1]
  if (kind === undefined || kind === expected) return null
  return kind === 'run'
    ? 'The file is a simulator run, not a server’s recording. Replay it with "quorumble sim --replay".'
    : 'The file is a server’s recording, not a simulator run. Replay it with "quorumble --replay".'
}
