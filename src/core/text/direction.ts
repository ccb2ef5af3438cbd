/** Keeps right-to-left text, such as an Arabic or Hebrew name, from reordering the text around it. */

/** The blocks that Unicode reserves for right-to-left scripts. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

/**
 * Prepares a user's text for a place in a sentence, as `<bdi>` does in markup. Without it, “A, B”
 * with two Hebrew names reads as “B, A”. Text without right-to-left characters is returned as it is.
 */
export const isolate = (text: string): string => (RIGHT_TO_LEFT.test(text) ? `\u2068${text}\u2069` : text)

/** Returns the direction of the first letter, as `dir="auto"` does in markup. */
export const directionOf = (text: string): 'ltr' | 'rtl' =>
  RIGHT_TO_LEFT.test(/\p{L}/u.exec(text)?.[0] ?? '') ? 'rtl' : 'ltr'
