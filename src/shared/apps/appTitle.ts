/** Reads an application's title as a browser would, in one pass, because any student can offer a file. */
import type { AppFile } from './apps.ts'

/** The most characters in a title, which must fit into the projector's heading. */
const MAX_TITLE_LENGTH = 48

const COMMENT = /<!--[^]*?(?:-->|$)/
/** A `<title>` within one of these elements is not the document's. */
const OTHER_CONTENT = /<(script|style|svg|template|textarea|noscript)(?=[\s>])[^]*?(?:<\/\1|$)/
const TITLE = /<title(?=[\s>])[^>]*>?(?<text>[^]*?)(?:<\/title|$)/
const PARTS = new RegExp([COMMENT, OTHER_CONTENT, TITLE].map(({ source }) => source).join('|'), 'gi')

function declaredTitle(html: string): string {
  for (const { groups } of html.matchAll(PARTS)) if (groups?.['text'] !== undefined) return groups['text']
  return ''
}

/**
 * Returns the file's `<title>`, or else its name, without control characters.
 * @param decode replaces HTML's entities. Their table is large, so the page loads it late.
 */
export function readTitle({ fileName, html }: AppFile, decode: (html: string) => string): string {
  const tidy = (text: string): string => text.replaceAll(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ').trim()
  const declared = tidy(decode(declaredTitle(html))).replace(/ · Quorumble$/, '')
  const characters = Array.from(declared || tidy(fileName) || 'Untitled')
  return characters.slice(0, MAX_TITLE_LENGTH).join('') + (characters.length > MAX_TITLE_LENGTH ? '…' : '')
}
