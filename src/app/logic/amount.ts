/**
 * Formats amounts for display. The chain counts in thousandths, so amounts have three decimal
 * places.
 */

const THOUSANDTHS = 3

/**
 * @param thousandths the amount as a string of decimal digits
 * @returns the amount without trailing zeros, such as `12.5`
 */
export function amountText(milli: string): string {
  const digits = milli.padStart(THOUSANDTHS + 1, '0')
  const fraction = digits.slice(-THOUSANDTHS).replace(/0+$/, '')
  const whole = digits.slice(0, -THOUSANDTHS)
  return fraction === '' ? whole : `${whole}.${fraction}`
}
