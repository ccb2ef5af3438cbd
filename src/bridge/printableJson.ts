/** These can end a line, reorder it or control a terminal, and `JSON.stringify` escapes only some of them. */
const UNPRINTABLE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu

/** Replaces those characters with their escapes in JSON, such as `\n` and `\u202e`. */
export const printable = (text: string): string =>
  text.replaceAll(UNPRINTABLE, each =>
    each < ' ' ? JSON.stringify(each).slice(1, -1) : `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`
  )

/** Returns JSON that stays on one line and is safe to print, whatever its strings contain. */
export const printableJson = (value: object): string => printable(JSON.stringify(value))
