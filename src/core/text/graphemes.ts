/**
 * Splits text into graphemes, the units that a reader takes for one character. `Intl.Segmenter` is
 * missing from the oldest supported Firefox and differs between engines, so this file follows
 * Unicode's rules (UAX #29) itself. Where it departs from them, it keeps more together.
 */

/** Letters that are written before the consonant they belong to, such as the Thai vowel “เ”. */
const PREFIX = /[\u0d4e\u0e40-\u0e44\u0ec0-\u0ec4]|[\u1100-\u115f](?=[\u1100-\u115f\uac00-\ud7a3])/u
/** A flag, which is a pair of regional indicators, or any single code point. */
const BASE = /\p{Regional_Indicator}{2}|./su
/** Marks, joiners, skin tones, the Thai and Lao vowel “am”, and Hangul vowels and finals. */
const EXTENSION = /[\p{M}\p{Grapheme_Extend}\p{Emoji_Modifier}\u0e33\u0eb3\u1160-\u11ff\ud7b0-\ud7ff]|\u200d/u
const JOINED_EMOJI = /(?<=\u200d)\p{Extended_Pictographic}/u
/** A consonant that a virama joins to the one before it, as in Indic scripts, Burmese and Khmer. */
const JOINED_CONSONANT =
  /(?=\p{L})(?<=(?:[\u094d\u09cd\u0acd\u0b4d\u0c4d\u0ccd\u0d4d\u1039\u17d2\u1a60\u1b44\ua9c0]|\u0dca\u200d)(?:\p{Mn}|\u200d)*)./u

const GRAPHEME = new RegExp(
  `(?:${PREFIX.source})*(?:${BASE.source})(?:${EXTENSION.source}|${JOINED_EMOJI.source}|${JOINED_CONSONANT.source})*`,
  'gsu'
)

export const graphemes = (text: string): string[] => text.match(GRAPHEME) ?? []

/** Shortens text to at most `maxLength` UTF-16 units plus an ellipsis, between two graphemes. */
export function abbreviate(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text
  let kept = ''
  for (const [grapheme] of text.matchAll(GRAPHEME)) {
    if (kept.length + grapheme.length > maxLength) break
    kept += grapheme
  }
  return `${kept}…`
}
