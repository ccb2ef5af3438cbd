/**
 * A question's text is one string: a heading, then any numbered statements on lines of their own, and last any code
 * between two fences.
 */

export interface QuestionParts {
  heading: string
  statements: string[]
  code: string | null
}

const FENCE = '```'
const OPENING = `\n${FENCE}\n`
const CLOSING = `\n${FENCE}`

export const withCode = (prose: string, code: string | null): string =>
  code === null ? prose : `${prose}${OPENING}${code}${CLOSING}`

export function partsOf(text: string): QuestionParts {
  const codeAt = text.endsWith(CLOSING) ? text.indexOf(OPENING) : -1
  const [heading = '', ...statements] = (codeAt < 0 ? text : text.slice(0, codeAt)).split('\n')
  return { heading, statements, code: codeAt < 0 ? null : text.slice(codeAt + OPENING.length, -CLOSING.length) }
}

/** Returns the text without its fences, for a caption, a screen reader or a spreadsheet. */
export function withoutFences(text: string): string {
  const { heading, statements, code } = partsOf(text)
  return [heading, ...statements, ...(code === null ? [] : [code])].join('\n')
}

/** The length of the text without its code. */
export function proseLength(text: string): number {
  const { heading, statements } = partsOf(text)
  return [heading, ...statements].join('\n').length
}
