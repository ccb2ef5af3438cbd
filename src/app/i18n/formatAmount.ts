/**
 * Formats amounts for display. The chain counts in thousandths, so amounts have three decimal
 * places.
 */

const DECIMAL_PLACES = 3

/**
 * @param thousandths the amount as a string of decimal digits
 * @returns the amount without trailing zeros, such as `12.5`
 */
export function formatAmount(thousandths: string): string {
  const digits = thousandths.padStart(DECIMAL_PLACES + 1, '0')
  const fraction = digits.slice(-DECIMAL_PLACES).replace(/0+$/, '')
  const whole = digits.slice(0, -DECIMAL_PLACES)
  return fraction === '' ? whole : `${whole}.${fraction}`
}

/** Formats a balance with its thousands grouped, such as `2,214.9`. */
export const formatBalance = (thousandths: string): string =>
  formatAmount(thousandths).replace(/^\d+/, whole => BigInt(whole).toLocaleString('en'))
