/** Encodes an abstention (R13) into the block hash field of a vote record. */

export interface Rest {
  /** The first height that the abstention covers. */
  readonly from: number
  /** A recovery checkpoint at or above this height ends the abstention. */
  readonly until: number
}

/** The widths, in hex digits, of each encoded number and of the hash field that holds them. */
const DIGITS = 8
const HASH_DIGITS = 64

/**
 * Encodes an abstention as 64 hex digits. An `until` of 0 means that it has ended.
 * @param serial Orders the stored abstentions. The highest one is current.
 */
export function textOfRest({ from, until }: Rest, serial: number): string {
  return [from, until, serial]
    .map(value => value.toString(16).padStart(DIGITS, '0'))
    .join('')
    .padEnd(HASH_DIGITS, '0')
}

export function restOfText(text: string): Rest & { serial: number } {
  const word = (place: number): number => Number.parseInt(text.slice(place * DIGITS, (place + 1) * DIGITS), 16)
  return { from: word(0), until: word(1), serial: word(2) }
}
