/** Finds the names that every object inherits in a string, and puts harmless words in their place. */

export const PROTO = '__proto__'

const INHERITED_NAMES = [
  ...['constructor', 'hasOwnProperty', 'isPrototypeOf', 'propertyIsEnumerable', 'toLocaleString', 'toString'],
  ...['valueOf', PROTO, '__defineGetter__', '__defineSetter__', '__lookupGetter__', '__lookupSetter__']
]

/** Puts a letter in the place of a word's last but one, in the same case. Few rules notice that. */
const respell = (word: string, letter: string): string =>
  word.replace(/[a-z](?=[^a-z]*[a-z]_*$)/i, old => (old === old.toLowerCase() ? letter : letter.toUpperCase()))

/** Returns a word that no object inherits, such as "constructqr". */
export const harmlessFormOf = (name: string): string => respell(name, 'q')

/** Rules often split a text into words, drop its punctuation or lower its case. The pattern allows for that. */
const patternOf = (word: string): RegExp =>
  new RegExp(word.replaceAll(/\B/g, '[^a-zA-Z_]*'), word === word.toLowerCase() ? 'gi' : 'g')

const SPELLINGS = INHERITED_NAMES.map(name => ({
  name,
  pattern: patternOf(name),
  harmlessPattern: patternOf(harmlessFormOf(name)),
  replacedLetter: name.replaceAll('_', '').slice(-2, -1)
}))

/** Most texts have no name, which is quicker to find out than trying each pattern. */
const NAME_OR_ACCENT = new RegExp([...SPELLINGS.map(({ pattern }) => pattern.source), '[^ -~]'].join('|'), 'i')

/** Also finds a name within a sentence, or behind accents. */
export function namesIn(text: string): string[] {
  if (!NAME_OR_ACCENT.test(text)) return []
  const letters = text.normalize('NFKD')
  return SPELLINGS.filter(({ pattern }) => letters.search(pattern) !== -1).map(({ name }) => name)
}

export function toHarmless(text: string): string {
  if (namesIn(text).length === 0) return text
  return SPELLINGS.reduce((result, { pattern }) => result.replaceAll(pattern, harmlessFormOf), text.normalize('NFKD'))
}

export function fromHarmless(text: string): string {
  if (!/q/i.test(text)) return text
  for (const { harmlessPattern, replacedLetter } of SPELLINGS)
    text = text.replaceAll(harmlessPattern, word => respell(word, replacedLetter))
  return text
}
