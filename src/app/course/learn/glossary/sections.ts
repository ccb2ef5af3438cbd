/** The whole glossary, as the page and docs/reference/glossary.md show it: the course's terms, and then Quorumble's own. */
import { GLOSSARY } from '#app/i18n/learn/glossary'
import { SYNONYMS } from '#app/i18n/learn/glossaryPage'
import { OWN_TERMS } from '#app/i18n/learn/ownTerms'
import { COURSE } from '#app/session/progress/outline'
import type { AnyTermId } from '#app/i18n/learn/ownTerms'
import { TERM_INDEX, type IndexedTerm } from './termIndex.ts'

export interface GlossaryEntry {
  id: AnyTermId
  term: string
  definition: string
  synonyms?: string | undefined
  /** Where the course teaches the term. Only such a term has a run. */
  taught?: IndexedTerm
}

export const GLOSSARY_SECTIONS: readonly { title: string; entries: readonly GlossaryEntry[] }[] = [
  ...COURSE.map(({ name, title }) => ({
    title,
    entries: TERM_INDEX.filter(({ part }) => part === name).map(taught => ({
      id: taught.id,
      ...GLOSSARY[taught.id],
      synonyms: SYNONYMS[taught.id],
      taught
    }))
  })),
  ...OWN_TERMS.map(({ title, terms }) => ({
    title,
    entries: Object.entries<Omit<GlossaryEntry, 'id'>>(terms).map(([id, text]) => ({ id: id as AnyTermId, ...text }))
  }))
]

export const GLOSSARY_ENTRIES: readonly GlossaryEntry[] = GLOSSARY_SECTIONS.flatMap(({ entries }) => entries)
