/** Searches the glossary. */
import { GLOSSARY } from '#app/i18n/learn/glossary'
import { SYNONYMS } from '#app/i18n/learn/glossaryPage'
import { TERM_INDEX } from './termIndex'
import type { IndexedTerm } from './termIndex'

/** Ignores case, punctuation, a plural's s and the American spelling that most papers use. */
function wordsOf(text: string): string[] {
  const british = text.toLowerCase().replaceAll('iz', 'is')
  const words = british.match(/[\p{L}\p{N}]+/gu) ?? []
  return words.map(word => word.replace(/(?<=.{3})s$/, ''))
}

/** Returns the terms that have every word, in any order: first in their name, then in a synonym, then anywhere. */
export function searchTerms(query: string): IndexedTerm[] {
  const wanted = wordsOf(query)
  const entries = TERM_INDEX.map(entry => ({
    entry,
    // Names are compared without their spaces, so that “doublespend” and “time out” find theirs.
    name: wordsOf(GLOSSARY[entry.id].term).join(''),
    synonyms: wordsOf(SYNONYMS[entry.id] ?? '').join(''),
    definition: wordsOf(GLOSSARY[entry.id].definition)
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
