/**
 * Validates and sanitises meme text, which is displayed to other users. The rules use fixed code
 * point ranges instead of Unicode categories because they affect transaction validity, and browsers
 * may implement different Unicode versions.
 */
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'

/**
 * The maximum number of combining marks on one letter. Real writing systems need up to four, and
 * taller stacks obscure nearby content.
 */
const MAX_COMBINING_MARKS = 4

type Range = readonly [first: number, last: number]

/**
 * Control characters, direction overrides, invisible characters, private-use characters and
 * non-characters. U+200C and U+200D are allowed because Persian and emoji need them.
 */
const FORBIDDEN: readonly Range[] = [
  [0x00, 0x09],
  [0x0b, 0x1f],
  [0x7f, 0x9f],
  [0xad, 0xad],
  [0x34f, 0x34f],
  [0x61c, 0x61c],
  [0x115f, 0x1160],
  [0x17b4, 0x17b5],
  [0x180b, 0x180f],
  [0x200b, 0x200b],
  [0x200e, 0x200f],
  [0x2028, 0x202e],
  [0x2060, 0x206f],
  [0x3164, 0x3164],
  [0xd800, 0xf8ff],
  [0xfdd0, 0xfdef],
  [0xfeff, 0xfeff],
  [0xffa0, 0xffa0],
  [0xfff0, 0xfffb],
  [0xfffe, 0xffff],
  [0xe0000, 0x10ffff]
]
/** Marks that are drawn on top of the preceding letter. */
const COMBINING_MARKS: readonly Range[] = [
  [0x300, 0x36f],
  [0x483, 0x489],
  [0x1ab0, 0x1aff],
  [0x1dc0, 0x1dff],
  [0x20d0, 0x20ff],
  [0xfe20, 0xfe2f]
]
/** Characters that are blank in every font. Text that contains only these is invisible. */
const BLANK: readonly Range[] = [
  [0x0a, 0x0a],
  [0x20, 0x20],
  [0xa0, 0xa0],
  [0x1680, 0x1680],
  [0x2000, 0x200d],
  [0x202f, 0x202f],
  [0x205f, 0x205f],
  [0x2800, 0x2800],
  [0x3000, 0x3000],
  [0xfe00, 0xfe0f]
]

const within = (ranges: readonly Range[], codePoint: number): boolean =>
  ranges.some(([first, last]) => codePoint >= first && codePoint <= last)

export interface TextRule {
  /** The maximum length in code points. */
  readonly maxLength: number
  /** The maximum number of lines. A value of 1 forbids line breaks. */
  readonly maxLines: number
}

/** Limits for a text layer. Six lines still fit on a phone. */
export const LAYER_TEXT_RULE: TextRule = { maxLength: 160, maxLines: 6 }
/** Limits for a text-only meme: a long post, with as many lines as the canvas can show legibly. */
export const TEXT_RULE: TextRule = { maxLength: 1000, maxLines: 24 }
/** Limits for a caption, which is short enough to be read aloud with the picture. */
export const CAPTION_RULE: TextRule = { maxLength: 280, maxLines: 4 }
/** Limits for a tag, which is one word or a short phrase. */
export const TAG_RULE: TextRule = { maxLength: 24, maxLines: 1 }

/** Returns the reason why the text cannot be displayed to other users, or null if it is valid. */
export function checkMemeText(text: string, { maxLength, maxLines }: TextRule): Failure | null {
  let length = 0
  let lines = 1
  let combiningRun = 0
  let visible = false
  for (const character of text) {
    const codePoint = character.codePointAt(0)!
    if (++length > maxLength) return fail('text-too-long', `the text is longer than ${maxLength} characters`)
    if (codePoint === 0x0a && ++lines > maxLines)
      return fail(
        'text-too-long',
        maxLines === 1 ? 'the text must not contain a line break' : `the text has more than ${maxLines} lines`
      )
    if (within(FORBIDDEN, codePoint)) return fail('bad-text', 'the text contains a control or invisible character')
    combiningRun = within(COMBINING_MARKS, codePoint) ? combiningRun + 1 : 0
    if (combiningRun > MAX_COMBINING_MARKS)
      return fail('bad-text', `a letter has more than ${MAX_COMBINING_MARKS} combining marks`)
    visible ||= !within(BLANK, codePoint)
  }
  return visible ? null : fail('empty-text', 'the text has no visible characters')
}

const UNLIMITED: TextRule = { maxLength: Infinity, maxLines: Infinity }

/**
 * Normalises user input and removes forbidden characters. If a rule is given, it also truncates the text to its
 * limits. The result may be empty.
 */
export function sanitiseMemeText(text: string, { maxLength, maxLines } = UNLIMITED): string {
  let sanitised = ''
  let length = 0
  let lines = 1
  let combiningRun = 0
  for (const character of text.normalize('NFC').replace(/\r\n?/g, '\n').replace(/\t/g, ' ')) {
    const codePoint = character.codePointAt(0)!
    if (within(FORBIDDEN, codePoint)) continue
    combiningRun = within(COMBINING_MARKS, codePoint) ? combiningRun + 1 : 0
    if (combiningRun > MAX_COMBINING_MARKS) continue
    if (codePoint === 0x0a && ++lines > maxLines) break
    if (++length > maxLength) break
    sanitised += character
  }
  return sanitised
}
