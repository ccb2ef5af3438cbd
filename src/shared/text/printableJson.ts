/** `JSON.stringify` leaves these as they are, although they can end a line, reorder it or control a terminal. */
const UNPRINTABLE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu

/** Returns JSON that stays on one line and is safe to print, whatever its strings contain. */
export const printableJson = (value: object): string =>
  JSON.stringify(value).replaceAll(UNPRINTABLE, each => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`)
