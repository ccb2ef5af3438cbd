/**
 * Parses the numbers that users type into any field, such as `12.5`, `12,5`, `1 000`, `1'000.50` or
 * `70%`. Ambiguous input is rejected instead of guessed: `1,000` means one in some countries and a
 * thousand in others.
 */
import { numberText } from '../i18n/numbers'

/**
 * The values that a field accepts. Values are scaled to integers, so with three decimal places
 * `2.5` is 2500.
 */
export interface NumberRule {
  readonly places: number
  readonly least: bigint
  readonly most: bigint
  /** Whether the value is a fraction of one, which the user may also enter as a percentage. */
  readonly share?: boolean
  /** The error message for invalid input. By default it is generated from the bounds. */
  readonly says?: string
}

export type TypedNumber = { readonly ok: true; readonly value: bigint } | { readonly ok: false; readonly message: string }

/** Amounts, seconds and fractions all have three decimal places. */
const THOUSANDTHS = 3
/** The node accepts amounts of up to 18 digits. */
const MOST_MILLI = 10n ** 18n - 1n

export const AMOUNT: NumberRule = { places: THOUSANDTHS, least: 1n, most: MOST_MILLI, says: numberText.amount }
export const SHARE: NumberRule = { places: THOUSANDTHS, least: 0n, most: 1000n, share: true }
export const wholeNumber = (least: number, most: number): NumberRule => ({ places: 0, least: BigInt(least), most: BigInt(most) })

/**
 * Matches grouped digits, such as `1,000`, `1 000 000` or `1,00,000`, optionally followed by
 * decimals after a different separator.
 */
const GROUPED = /^\d{1,3}([ '.,])(?:\d{2,3}\1)*\d{3}(?:(?!\1)[.,](\d*))?$/
const PLAIN = /^(\d*)(?:[.,](\d*))?$/

interface Reading {
  readonly whole: string
  readonly fraction: string
}

export function readNumber(typed: string, rule: NumberRule): TypedNumber {
  const { places, least, most, share = false } = rule
  const text = typed
    .normalize('NFKC')
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/[’‘`´]/g, "'")
  const inPercent = share && /\d[.,]? ?%$/.test(text)
  const scale = inPercent ? places - 2 : places
  const found = readingsOf(inPercent ? text.slice(0, -1).trimEnd() : text).map(reading => valueOf(reading, scale))
  const [value, other = value] = found.filter(each => each !== null && each >= least && each <= most) as bigint[]
  if (value === undefined) return { ok: false, message: rule.says ?? numberText.bounds(places, plainNumber(least, places), plainNumber(most, places)) }
  if (value === other) return { ok: true, value }
  return { ok: false, message: numberText.ambiguous(text, plainNumber(value, scale), plainNumber(other!, scale)) }
}

/** Returns every number that the text could mean: none, one or two. */
function readingsOf(text: string): Reading[] {
  const grouped = GROUPED.exec(text)
  const plain = /\d/.test(text) ? PLAIN.exec(text) : null
  const asPlain = plain === null ? [] : [{ whole: plain[1]!, fraction: plain[2] ?? '' }]
  // A grouped number never starts with zero, so `0,123` is a decimal.
  if (grouped === null || text.startsWith('0')) return asPlain
  const fraction = grouped[2] ?? ''
  const end = grouped[2] === undefined ? text.length : text.length - fraction.length - 1
  return [{ whole: text.slice(0, end).replace(/\D/g, ''), fraction }, ...asPlain]
}

/** @returns null if the number has more decimal places than the field allows */
function valueOf({ whole, fraction }: Reading, places: number): bigint | null {
  const kept = fraction.replace(/0+$/, '')
  return kept.length > places ? null : BigInt(whole + kept.padEnd(places, '0'))
}

/**
 * Formats a value so that `parseNumber` reads it back unambiguously, such as `2.5` or `1000`. It
 * writes `1.2340` because `1.234` could also mean 1234.
 */
export function plainNumber(value: bigint, places: number): string {
  const digits = String(value).padStart(places + 1, '0')
  const whole = digits.slice(0, digits.length - places)
  const fraction = digits.slice(digits.length - places).replace(/0+$/, '')
  if (fraction === '') return whole
  return `${whole}.${fraction}${fraction.length === THOUSANDTHS && whole.length <= 3 && whole !== '0' ? '0' : ''}`
}
