/**
 * Encodes an abstention, a validator's commitment to stop voting (R13), into the block hash field
 * of a stored vote record.
 */

export interface AbstentionRange {
  /** The first height that the abstention covers. */
  readonly from: number
  /** A recovery checkpoint at or above this height ends the abstention. */
  readonly until: number
}

/**
 * The number of hex digits for each number of an encoded abstention, and for the whole hash field
 * that holds these numbers.
 */
const FIELD_DIGITS = 8
const HASH_DIGITS = 64

/**
 * Encodes an abstention as 64 hex digits. An `until` of 0 means that it has ended.
 * @param serial Orders the stored abstentions. The highest one is current.
 */
export function encodeAbstention({ from, until }: AbstentionRange, serial: number): string {
  return [from, until, serial]
    .map(value => value.toString(16).padStart(FIELD_DIGITS, '0'))
    .join('')
    .padEnd(HASH_DIGITS, '0')
}

export function decodeAbstention(text: string): AbstentionRange & { serial: number } {
  const field = (index: number): number =>
    Number.parseInt(text.slice(index * FIELD_DIGITS, (index + 1) * FIELD_DIGITS), 16)
  return { from: field(0), until: field(1), serial: field(2) }
}
