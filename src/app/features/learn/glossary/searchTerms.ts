/** Searches the glossary. */
import { GLOSSARY } from '#app/i18n/learn/glossary'
import { SYNONYMS } from '#app/i18n/learn/glossaryPage'
import { TERM_INDEX } from './termIndex'
import type { IndexedTerm } from './termIndex'

/** Ignores case, punctuation and the American spelling that most papers use. */
const normalise = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll('iz', 'is')
    .replace(/[^\p{L}\p{N}]+/gu, '')

/** Returns the terms that match: first by name, then by a synonym, then by their definition. */
export function searchTerms(query: string): IndexedTerm[] {
  const needle = normalise(query)
  const matching = (textOf: (term: IndexedTerm) => string) =>
    TERM_INDEX.filter(term => normalise(textOf(term)).includes(needle))
  return [
    ...new Set([
      ...matching(({ id }) => GLOSSARY[id].term),
      ...matching(({ id }) => SYNONYMS[id] ?? ''),
      ...matching(({ id }) => GLOSSARY[id].definition)
    ])
  ]
}
