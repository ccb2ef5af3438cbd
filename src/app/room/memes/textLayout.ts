/** Breaks a meme's text into lines and chooses its font size. A canvas does neither by itself. */
import { graphemes } from '#core/text/graphemes'

/** The distance between two lines, as a multiple of the font size. */
export const LINE_HEIGHT = 1.12
/** The smallest font size, in canvas units. The longest allowed text still fits at this size. */
const MIN_SIZE = 12
/** The factor by which the font shrinks on each attempt to fit a text. */
const SHRINK_FACTOR = 0.95
/** A word is condensed to at least this share of its width. If that is not enough, it is broken. */
const MIN_CONDENSED = 0.85

/** Characters that a line may break before or after: Chinese, Japanese and emoji. */
const BREAKS_ANYWHERE =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\u3000-\u303f\u30fb\u30fc\uff01-\uff60\p{Extended_Pictographic}\p{Regional_Indicator}]/u
/** Scripts that break between words but do not mark them, so that it takes a dictionary. */
const NEEDS_DICTIONARY = /[\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u
const NEVER_STARTS_LINE = /^[\p{Pe}\p{Pf}!,.:;?…、。々ー・！，．：；？ぁぃぅぇぉっゃゅょァィゥェォッャュョ]/u
const NEVER_ENDS_LINE = /[\p{Ps}\p{Pi}]$/u

/** Null in the oldest supported Firefox, which then breaks such text between graphemes. */
const dictionary = 'Segmenter' in Intl ? new Intl.Segmenter('th', { granularity: 'word' }) : null

/** The space for a text, and its largest font size. */
export interface TextBox {
  size: number
  width: number
  height: number
}

/** Returns the width of a text, as a multiple of the font size. */
type Measure = (text: string) => number

/** Splits a run of characters without spaces wherever a line may break. */
function piecesOf(run: string): string[] {
  const byDictionary = dictionary !== null && NEEDS_DICTIONARY.test(run)
  const wordStarts = new Set(byDictionary ? Array.from(dictionary.segment(run), ({ index }) => index) : [])
  const pieces: string[] = []
  let previous = ''
  let index = 0
  for (const grapheme of graphemes(run)) {
    const isBoundary = wordStarts.has(index) || BREAKS_ANYWHERE.test(previous + grapheme)
    if (index === 0 || (isBoundary && !NEVER_STARTS_LINE.test(grapheme) && !NEVER_ENDS_LINE.test(previous)))
      pieces.push(grapheme)
    else pieces.push(pieces.pop()! + grapheme)
    previous = grapheme
    index += grapheme.length
  }
  return pieces
}

/** Fills lines greedily. `hasBrokenWord` says whether a piece was too wide for a line of its own. */
function wrap(paragraphs: readonly string[][], width: number, measure: Measure) {
  const lines: string[] = []
  let hasBrokenWord = false
  for (const pieces of paragraphs) {
    let line = ''
    let used = 0
    for (const piece of pieces) {
      const isTooWide = measure(piece) * MIN_CONDENSED > width
      hasBrokenWord ||= isTooWide
      for (const part of isTooWide ? graphemes(piece) : [piece]) {
        if (part !== ' ' && line.trim() !== '' && used + measure(part) > width) {
          lines.push(line.trim())
          ;[line, used] = ['', 0]
        }
        line += part
        used += measure(part)
      }
    }
    lines.push(line.trim())
  }
  return { lines, hasBrokenWord }
}

/**
 * Wraps `text` to the box's width. The font shrinks from `size` until the wrapped text fits the
 * box's height, and by up to half if that keeps every word whole. The caller condenses a line that
 * is slightly too wide.
 */
export function fitText(text: string, box: TextBox, measure: Measure): { lines: string[]; size: number } {
  const widths = new Map<string, number>()
  const measureOnce: Measure = piece => widths.get(piece) ?? widths.set(piece, measure(piece)).get(piece)!
  const paragraphs = text.split('\n').map(paragraph => paragraph.split(/( )/).flatMap(piecesOf))
  const wrapAt = (size: number) => wrap(paragraphs, box.width / size, measureOnce)
  const canKeepWords = !wrapAt(box.size / 2).hasBrokenWord
  for (let { size } = box; ; size = Math.max(MIN_SIZE, Math.floor(size * SHRINK_FACTOR))) {
    const { lines, hasBrokenWord } = wrapAt(size)
    const fits = lines.length * size * LINE_HEIGHT <= box.height && !(hasBrokenWord && canKeepWords)
    if (fits || size <= MIN_SIZE) return { lines, size }
  }
}
