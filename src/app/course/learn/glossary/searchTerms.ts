/** Searches the glossary. */
import { GLOSSARY_ENTRIES, type GlossaryEntry } from './sections.ts'

/** Ignores case, punctuation, a plural's s and the American spelling that most papers use. */
function wordsOf(text: string): string[] {
  const british = text.toLowerCase().replaceAll('iz', 'is')
  const words = british.match(/[\p{L}\p{N}]+/gu) ?? []
  return words.map(word => word.replace(/(.{3})s$/, '$1'))
}

/** Returns the terms that have every word, in any order: first in their name, then in a synonym, then anywhere. */
export function searchTerms(query: string): GlossaryEntry[] {
  const wanted = wordsOf(query)
  if (wanted.length === 0) return []
  const entries = GLOSSARY_ENTRIES.map(entry => ({
    entry,
    // Names are compared without their spaces, so that “doublespend” and “time out” find theirs.
    name: wordsOf(entry.term).join(''),
    synonyms: wordsOf(entry.synonyms ?? '').join(''),
    definition: wordsOf(entry.definition)
  }))
  const ranked = [
    ...entries.filter(({ name }) => name === wanted.join('')),
    ...entries.filter(({ name }) => wanted.every(word => name.includes(word))),
    ...entries.filter(({ name, synonyms }) => wanted.every(word => name.includes(word) || synonyms.includes(word))),
    ...entries.filter(({ name, synonyms, definition }) =>
      wanted.every(
        word => name.includes(word) || synonyms.includes(word) || definition.some(each => each.startsWith(word))
      )
    )
  ]
  return [...new Set(ranked)].map(({ entry }) => entry)
}
