/**
 * Generates random Unicode text that users might type or paste into an input field, including text
 * with hidden characters. Each kind of text has a verdict that states how every input field must
 * treat it.
 */
import type { Draw } from './sample.ts'

/**
 * How a field must treat a text:
 * - `plain`: accept it unchanged if it fits.
 * - `hidden`: never accept it unchanged, because it contains invisible or direction-changing
 *   characters.
 * - `open`: each field decides.
 */
export type TypedVerdict = 'plain' | 'hidden' | 'open'

export interface TypedKind {
  readonly verdict: TypedVerdict
  readonly make: (draw: Draw) => string
}

type Range = readonly [first: number, last: number]

const pick = <T>(draw: Draw, list: readonly T[]): T => list[draw(list.length)]!
const codePointIn = (draw: Draw, [first, last]: Range): string => String.fromCodePoint(first + draw(last - first + 1))
const repeatRandomly = (draw: Draw, maxCount: number, make: () => string): string =>
  Array.from({ length: 1 + draw(maxCount) }, make).join('')

/** Matches a visible letter. Unicode defines some letters that are intentionally blank. */
const LETTER = /^(?!\p{Default_Ignorable_Code_Point})\p{L}$/u
/**
 * Four equally likely ranges: modern alphabets, Chinese and Korean, historic scripts, and rare
 * Chinese characters.
 */
const SCRIPTS: readonly Range[] = [
  [0x41, 0x33ff],
  [0x3400, 0xd7a3],
  [0x10000, 0x1e943],
  [0x20000, 0x2a6df]
]
/**
 * A word's letters come from this many consecutive code points, since the letters of one script are
 * adjacent in Unicode.
 */
const ALPHABET_CODE_POINTS = 40

/** Returns a word in a single script, normalised to NFC as fields store it. */
function word(draw: Draw): string {
  const start = codePointIn(draw, pick(draw, SCRIPTS)).codePointAt(0)!
  const letters: string[] = []
  for (let point = start; letters.length === 0 || point < start + ALPHABET_CODE_POINTS; point++) {
    const letter = String.fromCodePoint(point)
    if (LETTER.test(letter) && letter.normalize('NFC') === letter) letters.push(letter)
  }
  // In some scripts, normalisation combines adjacent letters into one.
  return repeatRandomly(draw, 8, () => pick(draw, letters)).normalize('NFC')
}

const betweenWords = (draw: Draw, hidden: string): string => `${word(draw)}${hidden}${word(draw)}`

const PERSON_EMOJI: Range = [0x1f466, 0x1f469]
const FACES: Range = [0x1f600, 0x1f64f]
const SKIN: Range = [0x1f3fb, 0x1f3ff]
const FLAG_LETTERS: Range = [0x1f1e6, 0x1f1ff]
const COMBINING_MARKS: Range = [0x300, 0x33f]
const HIGH_SURROGATES: Range = [0xd800, 0xdbff]
const LOW_SURROGATES: Range = [0xdc00, 0xdfff]
/**
 * Control characters, excluding tab, line feed and carriage return, which fields treat as
 * whitespace.
 */
const CONTROLS: readonly Range[] = [
  [0x00, 0x08],
  [0x0e, 0x1f],
  [0x7f, 0x84],
  [0x86, 0x9f]
]
/** Bidirectional marks, embeddings, overrides and isolates. */
const DIRECTIONS: readonly Range[] = [
  [0x200e, 0x200f],
  [0x202a, 0x202e],
  [0x2066, 0x2069]
]
const BLANKS: readonly Range[] = [
  [0xa0, 0xa0],
  [0x1680, 0x1680],
  [0x2000, 0x200d],
  [0x2028, 0x2029],
  [0x202f, 0x202f],
  [0x205f, 0x2060],
  [0x2800, 0x2800],
  [0x3000, 0x3000],
  [0x3164, 0x3164],
  [0xfeff, 0xfeff]
]

function emoji(draw: Draw): string {
  const personEmoji = (): string => codePointIn(draw, PERSON_EMOJI) + (draw(2) === 0 ? codePointIn(draw, SKIN) : '')
  return pick(draw, [
    () => codePointIn(draw, FACES),
    () => Array.from({ length: 2 + draw(3) }, personEmoji).join('\u200d'),
    () => codePointIn(draw, FLAG_LETTERS) + codePointIn(draw, FLAG_LETTERS),
    () => `${draw(10)}\ufe0f\u20e3`,
    // Incomplete emoji sequences, as left by a field that truncates by character count.
    () => codePointIn(draw, FLAG_LETTERS),
    () => `${personEmoji()}\u200d`
  ])()
}

function markup(draw: Draw): string {
  const name = pick(draw, ['b', 'img', 'svg', 'script', 'style', 'a', 'iframe'])
  const attribute = pick(draw, [
    '',
    ' onload=go()',
    ' href="javascript:go()"',
    " src='x' onerror='go()'",
    ' style="position:fixed"'
  ])
  return pick(draw, [
    `<${name}${attribute}>${word(draw)}</${name}>`,
    `"><${name}${attribute}`,
    `<!--${word(draw)}`,
    `&lt;${name}&gt;&#${draw(70_000)};`,
    `[${word(draw)}](javascript:go())`,
    `{{${word(draw)}}}`,
    `\${${word(draw)}}`
  ])
}

const formula = (draw: Draw): string =>
  pick(draw, ['=', '+', '-', '@', '\t=']) +
  pick(draw, [`SUM(A1:A${1 + draw(99)})`, `${draw(99)}/0`, `HYPERLINK("#";"${word(draw)}")`, `'x'!A1|B2`])

/** Strings that have a special meaning to programs, and numbers in various notations. */
const SPECIAL_STRINGS = [
  'null',
  'undefined',
  'NaN',
  'true',
  'None',
  '__proto__',
  'constructor',
  'toString',
  '-0',
  '1e999',
  '0x1F',
  '1.000,50',
  '٣٤',
  '½',
  "' or ''='",
  '../..',
  'C:\\CON'
]

export const TYPED_TEXT: Readonly<Record<string, TypedKind>> = {
  'a word of any script': { verdict: 'plain', make: word },
  'several words': { verdict: 'plain', make: draw => Array.from({ length: 2 + draw(4) }, () => word(draw)).join(' ') },
  'strings with a special meaning to programs': { verdict: 'plain', make: draw => pick(draw, SPECIAL_STRINGS) },
  markup: { verdict: 'plain', make: markup },
  formulas: { verdict: 'open', make: formula },
  emoji: { verdict: 'open', make: draw => repeatRandomly(draw, 6, () => emoji(draw)) },
  'combining marks': {
    verdict: 'open',
    make: draw =>
      repeatRandomly(
        draw,
        5,
        () => pick(draw, ['', word(draw)]) + repeatRandomly(draw, 12, () => codePointIn(draw, COMBINING_MARKS))
      )
  },
  'a very long word': { verdict: 'open', make: draw => word(draw).repeat(50 + draw(500)) },
  'many lines': {
    verdict: 'open',
    make: draw => repeatRandomly(draw, 60, () => word(draw) + pick(draw, ['\n', '\r\n', '\r', '\n\n', '\t', '\u0085']))
  },
  'look-alikes of spaces': {
    verdict: 'open',
    make: draw =>
      repeatRandomly(draw, 6, () => codePointIn(draw, pick(draw, BLANKS)) + pick(draw, ['', '', word(draw)]))
  },
  'control characters': {
    verdict: 'hidden',
    make: draw => betweenWords(draw, codePointIn(draw, pick(draw, CONTROLS)))
  },
  'direction marks': { verdict: 'hidden', make: draw => betweenWords(draw, codePointIn(draw, pick(draw, DIRECTIONS))) },
  'an unpaired surrogate': {
    verdict: 'hidden',
    make: draw =>
      betweenWords(
        draw,
        pick(
          draw,
          [HIGH_SURROGATES, LOW_SURROGATES].map(range => codePointIn(draw, range))
        )
      )
  },
  nothing: { verdict: 'open', make: draw => pick(draw, ['', ' ', '\n', ' \t ']) }
}
