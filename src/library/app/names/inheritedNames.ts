/** Finds the names that every object inherits in a stranger's text, and puts harmless words in their place. */

export const PROTO = '__proto__'

const INHERITED_NAMES = [
  ...['constructor', 'hasOwnProperty', 'isPrototypeOf', 'propertyIsEnumerable', 'toLocaleString', 'toString'],
  ...['valueOf', PROTO, '__defineGetter__', '__defineSetter__', '__lookupGetter__', '__lookupSetter__']
]

/** Rules often split a text into words, drop its punctuation or lower its case. The patterns allow for that. */
const PATTERNS = INHERITED_NAMES.map(name => {
  const flags = name === name.toLowerCase() ? 'gi' : 'g'
  return { name, pattern: new RegExp(name.replaceAll(/\B/g, '[^a-zA-Z_]*'), flags) }
})

/** Most texts match neither, which is quicker to find out than trying each pattern. */
const ANY_NAME = new RegExp(PATTERNS.map(({ pattern }) => pattern.source).join('|'), 'i')
const ESCAPE_OR_ACCENT = /\\|[^ -~]/

/** Returns a word that no object inherits. Only its last letter but one differs, which few rules notice. */
export const harmlessFormOf = (name: string): string =>
  name.replace(/[a-z](?=[^a-z]*[a-z]_*$)/i, letter => (letter === letter.toLowerCase() ? 'q' : 'Q'))

/** Spells out the letters that a JSON text hides behind an escape or an accent. */
function normalise(text: string): string {
  const unescape = (escape: string, code?: string): string => {
    const character = code === undefined ? escape : String.fromCharCode(parseInt(code, 16)).normalize('NFKD')
    return /^\w/.test(character) ? character : escape
  }
  return text.normalize('NFKD').replaceAll(/\\(?:u([\da-f]{4})|.)/gi, unescape)
}

export interface Screened {
  /** The inherited names in the text. */
  readonly names: readonly string[]
  /** The text with a harmless word in place of each. */
  readonly harmless: string
}

/** @param text an action's JSON, a sender's name or a string of the state */
export function screen(text: string): Screened {
  const names: string[] = []
  if (!ANY_NAME.test(text) && !ESCAPE_OR_ACCENT.test(text)) return { names, harmless: text }
  let harmless = normalise(text)
  for (const { name, pattern } of PATTERNS) {
    if (harmless.search(pattern) === -1) continue
    names.push(name)
    harmless = harmless.replaceAll(pattern, harmlessFormOf)
  }
  return { names, harmless: names.length === 0 ? text : harmless }
}
