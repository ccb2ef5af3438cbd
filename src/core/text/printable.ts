/** These can end a line, reorder it or control a terminal. */
const UNPRINTABLE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu

/** Makes a stranger's text safe to show, by writing its controls as escapes such as `\n` and `\u202e`. */
export const printable = (text: string): string =>
  text.replaceAll(UNPRINTABLE, each =>
    each < ' ' ? JSON.stringify(each).slice(1, -1) : `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`
  )
