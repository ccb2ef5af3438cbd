/**
 * Parses the numbers that users type into any field, such as `12.5`, `12,5`, `1 000`, `1'000.50` or
 * `70%`. Ambiguous input is rejected instead of guessed: `1,000` means one in some countries and a
 * thousand in others.
 */
import { numberText } from '../i18n/ui/numberInput.ts'

/**
 * The values that a field accepts. Values are scaled to integers, so with three decimal places
 * `2.5` is 2500.
 */
export interface NumberRule {
  readonly places: number
  readonly min: bigint
  readonly max: bigint
  /** Whether the value is a fraction of one, which the user may also enter as a percentage. */
  readonly share?: boolean
  /** The error message for invalid input. By default it is generated from the bounds. */
  readonly says?: string
}

export type ParsedNumber =
  | { readonly ok: true; readonly value: bigint }
  | { readonly ok: false; readonly message: string }

/** Amounts, seconds and fractions all have three decimal places. */
const DECIMAL_PLACES = 3
/** The node accepts amounts of up to 18 digits. */
const MAX_AMOUNT_THOUSANDTHS = 10n ** 18n - 1n

export const AMOUNT: NumberRule = {
  places: DECIMAL_PLACES,
  min: 1n,
  max: MAX_AMOUNT_THOUSANDTHS,
  says: numberText.amount
}
export const SHARE: NumberRule = { places: DECIMAL_PLACES, min: 0n, max: 1000n, share: true }
export const wholeNumber = (min: number, max: number): NumberRule => ({ places: 0, min: BigInt(min), max: BigInt(max) })

/**
 * Matches grouped digits, such as `1,000`, `1 000 000` or `1,00,000`, optionally followed by
 * decimals after a different separator.
 */
const GROUPED = /^\d{1,3}([ '.,])(?:\d{2,3}\1)*\d{3}(?:(?!\1)[.,](\d*))?$/
const PLAIN = /^(\d*)(?:[.,](\d*))?$/

interface Interpretation {
  readonly whole: string
  readonly fraction: string
}

export function parseNumber(typed: string, rule: NumberRule): ParsedNumber {
  const { places, min, max, share = false } = rule
  const text = typed
    .normalize('NFKC')
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/[’‘`´]/g, "'")
  const inPercent = share && /\d[.,]? ?%$/.test(text)
  const scale = inPercent ? places - 2 : places
  const found = interpretationsOf(inPercent ? text.slice(0, -1).trimEnd() : text).map(interpretation =>
    toScaledInteger(interpretation, scale)
  )
  const [value, other = value] = found.filter(each => each !== null && each >= min && each <= max) as bigint[]
  if (value === undefined)
    return {
      ok: false,
      message: rule.says ?? numberText.bounds(places, formatForInput(min, places), formatForInput(max, places))
    }
  if (value === other) return { ok: true, value }
  return { ok: false, message: numberText.ambiguous(text, formatForInput(value, scale), formatForInput(other!, scale)) }
}

/** Returns every number that the text could mean: none, one or two. */
function interpretationsOf(text: string): Interpretation[] {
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
function toScaledInteger({ whole, fraction }: Interpretation, places: number): bigint | null {
  const significant = fraction.replace(/0+$/, '')
  return significant.length > places ? null : BigInt(whole + significant.padEnd(places, '0'))
}

/**
 * Formats a value so that `parseNumber` reads it back unambiguously, such as `2.5` or `1000`. It
 * writes `1.2340` because `1.234` could also mean 1234.
 */
export function formatForInput(value: bigint, places: number): string {
  const digits = String(value).padStart(places + 1, '0')
  const whole = digits.slice(0, digits.length - places)
  const fraction = digits.slice(digits.length - places).replace(/0+$/, '')
  if (fraction === '') return whole
  return `${whole}.${fraction}${fraction.length === DECIMAL_PLACES && whole.length <= 3 && whole !== '0' ? '0' : ''}`
}
