/**
 * Validates user text that is stored in the state and displayed next to other users' text. The
 * forbidden ranges are listed explicitly, because Unicode property tables differ between engine
 * versions and transaction validity must not.
 */
import { fromUtf8 } from './bytes.ts'

/**
 * Control characters, direction marks and overrides, invisible operators and the byte order mark.
 * The emoji joiner (U+200D) is allowed.
 */
const HIDDEN_RANGES: readonly (readonly [from: number, to: number])[] = [
  [0x00, 0x1f],
  [0x7f, 0x9f],
  [0x200b, 0x200c],
  [0x200e, 0x200f],
  [0x2028, 0x202e],
  [0x2060, 0x206f],
  [0xfeff, 0xfeff],
  [0xfff9, 0xfffb],
  [0xe0000, 0xe007f]
]
const NEW_LINE = 0x0a

/**
 * @param maxCharacters the maximum length in code points
 * @param allowsNewlines whether the text may contain line breaks
 * @returns false if the text is empty, too long or not UTF-8, or if it contains hidden characters
 */
export function isValidText(bytes: Uint8Array, maxCharacters: number, allowsNewlines = false): boolean {
  const text = fromUtf8(bytes)
  if (text === null || text.length === 0) return false
  const codePoints = Array.from(text, character => character.codePointAt(0)!)
  if (codePoints.length > maxCharacters) return false
  return codePoints.every(
    codePoint =>
      (allowsNewlines && codePoint === NEW_LINE) ||
      !HIDDEN_RANGES.some(([from, to]) => codePoint >= from && codePoint <= to)
  )
}
