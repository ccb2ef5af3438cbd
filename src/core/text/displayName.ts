/**
 * A display name is a name as its owner writes it, in any script. The chain's rule for names
 * (`checkName`) allows only 32 bytes and no joiners, so the on-chain name is derived from the
 * display name. Nothing in this file decides whether a transaction is valid.
 */
import { checkName } from '../names.ts'
import { graphemes } from './graphemes.ts'

/** The most characters (graphemes) in a name that a person types. The chain stores its start. */
export const MAX_DISPLAY_NAME_LENGTH = 64
/**
 * The most UTF-16 units in a display name. A grapheme can be of any size, and every student
 * downloads every name in the class.
 */
const MAX_DISPLAY_NAME_UNITS = 256

const DETAILS = {
  empty: 'a name needs at least one visible character, so type a letter, a digit or an emoji',
  'too-long': `a name can have at most ${MAX_DISPLAY_NAME_LENGTH} characters, so shorten it`,
  control:
    'a name must not contain line breaks, control characters or direction overrides, so type it instead of pasting it',
  'private-use': 'a name must not contain symbols that other devices cannot display, so remove them',
  'stacked-marks': 'a letter in the name has too many accents or other marks, so remove some'
}

export type NameProblem = keyof typeof DETAILS

export type CheckedName =
  | {
      readonly ok: true
      /** The normalised display name. */
      readonly value: string
      /** The start of the name, without joiners. It passes `checkName`. */
      readonly onChain: string
      /** Whether `onChain` lacks the end of the name. */
      readonly isCut: boolean
    }
  | { readonly ok: false; readonly code: 'bad-name'; readonly problem: NameProblem; readonly detail: string }

const CONTROL = /[\p{Cc}\p{Zl}\p{Zp}\u202d\u202e]/u
const PRIVATE_USE = /[\p{Co}\p{Cs}\p{Noncharacter_Code_Point}]/u
/** Burmese puts up to six marks on a letter, but no script repeats one or piles up accents. */
const STACKED_MARKS = /\p{M}{8}|\p{Script=Inherited}{5}|(\p{M})\1\1/u
/** Characters that take no space or are blank, including the Hangul fillers and blank Braille. */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}\u2800]/gu
/**
 * Captures the invisible characters that change how the character before them is drawn: the tags of
 * a flag such as Scotland's, and a variation selector or a joiner (ZWNJ, ZWJ, Mongolian separator).
 */
const SHAPING =
  /((?<=\u{1f3f4})[\u{e0030}-\u{e007a}]{3,7}\u{e007f}|(?<=[^\s\p{Cf}\p{Default_Ignorable_Code_Point}\u2800])\p{Variation_Selector}?(?:\u200c|\u200d|\u180e|(?<=\p{Variation_Selector})))/u
const SHAPING_OR_INVISIBLE = new RegExp(`${SHAPING.source}|${INVISIBLE.source}`, 'gu')

const tidySpaces = (text: string): string => text.replaceAll(/\s+/gu, ' ').trim()
const withoutFormatting = (text: string): string => text.replaceAll(/\p{Cf}/gu, '')
const reject = (problem: NameProblem): CheckedName => ({
  ok: false,
  code: 'bad-name',
  problem,
  detail: DETAILS[problem]
})

/**
 * Validates and normalises a typed name. Invisible characters that have no effect are dropped
 * rather than rejected, because they come with pasted text and the user cannot see what to delete.
 */
export function checkDisplayName(text: string): CheckedName {
  if (CONTROL.test(text.trim())) return reject('control')
  if (PRIVATE_USE.test(text)) return reject('private-use')
  const value = tidySpaces(text.replaceAll(SHAPING_OR_INVISIBLE, '$1')).normalize('NFC')
  if (!/[^\s\p{M}\p{Cf}]/u.test(value)) return reject('empty')
  if (STACKED_MARKS.test(withoutFormatting(value))) return reject('stacked-marks')
  if (value.length > MAX_DISPLAY_NAME_UNITS) return reject('too-long')
  const parts = graphemes(value)
  if (parts.length > MAX_DISPLAY_NAME_LENGTH) return reject('too-long')
  for (let count = parts.length; count > 0; count--) {
    const onChain = checkName(withoutFormatting(parts.slice(0, count).join('')))
    if (onChain.ok) return { ok: true, value, onChain: onChain.value, isCut: count < parts.length }
  }
  return reject('stacked-marks')
}

/** Returns the on-chain name that is derived from a display name, or null if that is invalid. */
export function onChainName(displayName: string): string | null {
  const checked = checkDisplayName(displayName)
  return checked.ok ? checked.onChain : null
}

/** Names that differ only in invisible characters, spacing or Unicode form have the same key. */
export const comparisonKey = (name: string): string => tidySpaces(name.replaceAll(INVISIBLE, '').normalize('NFKC'))
