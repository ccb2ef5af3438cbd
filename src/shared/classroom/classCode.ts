/** The code that admits a device to a class. Students type its short form, and a link or a QR code carries the long one. */

/** Without vowels, a code spells no word, and has no letter that looks like a digit. */
export const CODE_ALPHABET = 'BCDFGHJKLMNPQRSTVWXZ'
/** The letters of the code that students type, which allow 25 billion codes. */
export const CODE_LENGTH = 8

/** The parameter, in the hash of a class's link, that holds the long form. A browser sends no hash, so no proxy logs it. */
export const INVITATION_PARAMETER = 'class'

/** Accepts any case, separators, and the full-width letters of Chinese and Japanese keyboards. */
export const normaliseCode = (typed: string): string =>
  typed
    .normalize('NFKC')
    .replace(/[^\p{L}\p{N}]/gu, '')
    .toUpperCase()

/** Catches what cannot be a code, so that it does not count as a guess. */
export function problemOfTypedCode(code: string): 'missing' | 'incomplete' | 'wrong' | null {
  if (code === '') return 'missing'
  if (code.length !== CODE_LENGTH) return 'incomplete'
  return Array.from(code).every(letter => CODE_ALPHABET.includes(letter)) ? null : 'wrong'
}

/** Splits a code in two halves, which are easier to read from the back of a hall. */
export const formatCode = (code: string): string => `${code.slice(0, CODE_LENGTH / 2)}-${code.slice(CODE_LENGTH / 2)}`

export const invitationUrl = (pageUrl: string, secret: string): string =>
  `${pageUrl}#/?${INVITATION_PARAMETER}=${secret}`
