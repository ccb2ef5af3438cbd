/** Finds the glossary's terms in the sentences of an answer. */
import { TERM_SPELLINGS } from '../../i18n/room/whyTerms.ts'
import type { AnyTermId } from '../../i18n/learn/ownTerms.ts'

/** A run of text. `term` is the entry that it links to, if any. */
export interface Piece {
  text: string
  term?: AnyTermId
}

const TERMS = Object.keys(TERM_SPELLINGS) as AnyTermId[]
const GROUPS = TERMS.map(term => `(${TERM_SPELLINGS[term]})`).join('|')
/** Matches only whole words in lower case, so that a name such as “Anchor” or “quorum-7” is no term. */
const ANY_TERM = new RegExp(`(?:^|[ (])(?:${GROUPS})(?![\\p{L}\\p{N}-])`, 'gu')

/** Returns a function that cuts texts into pieces. Over all its calls, it links only the first mention of each term. */
export function termLinker(): (text: string) => Piece[] {
  const linked = new Set<AnyTermId>()
  return text => {
    const pieces: Piece[] = []
    let position = 0
    for (const match of text.matchAll(ANY_TERM)) {
      const [whole, ...groups] = match as (string | undefined)[]
      const index = groups.findIndex(group => group !== undefined)
      const [term, spelling] = [TERMS[index]!, groups[index]!]
      if (linked.has(term)) continue
      linked.add(term)
      const end = match.index + whole!.length
      pieces.push({ text: text.slice(position, end - spelling.length) }, { text: spelling, term })
      position = end
    }
    return [...pieces, { text: text.slice(position) }]
  }
}
