import { describe, expect, it } from 'vitest'
import { parseLabLink } from '#shared/lab/labLink'
import { agreementText } from '#app/i18n/course/agreement'
import { livenessText } from '#app/i18n/course/liveness'
import { longestChainText } from '#app/i18n/course/longestChain'
import { proposersText } from '#app/i18n/course/proposers'
import { realSystemsText } from '#app/i18n/course/realSystems'
import { safetyText } from '#app/i18n/course/safety'
import { GLOSSARY } from '#app/i18n/learn/glossary'
import { parseRoute } from '#app/session/navigation/routes'
import { parseLabPath } from '#app/lab/labRoutes'
import { glossaryHref } from '#app/session/navigation/learnLinks'
import { searchTerms } from './searchTerms.ts'
import { GLOSSARY_ENTRIES } from './sections.ts'
import { TERM_INDEX } from './termIndex.ts'
import { TERM_RUNS } from './termRuns.ts'

const LESSON_TEXT = {
  ...agreementText,
  ...livenessText,
  ...longestChainText,
  ...proposersText,
  ...realSystemsText,
  ...safetyText
}
const idsFor = (query: string) => searchTerms(query).map(({ id }) => id)

describe('the glossary', () => {
  it('lists every term of the field once, with an address and a lesson that introduces it', () => {
    expect(TERM_INDEX.map(({ id }) => id).sort()).toEqual(Object.keys(GLOSSARY).sort())
    for (const { id, lesson } of TERM_INDEX) {
      expect(parseRoute(glossaryHref(id))).toEqual({ screen: 'learn', page: 'glossary', entry: id })
      expect(LESSON_TEXT[lesson].terms, lesson).toContain(id)
    }
  })

  it('links only to runs and pages that the lab knows', () => {
    for (const href of Object.values(TERM_RUNS)) {
      const route = parseRoute(href)
      if (route.screen === 'proof' && route.subject === 'example') continue
      if (route.screen !== 'lab') throw new Error(`${href} is not in the lab`)
      // The lab shows its default run for a path or a query that it cannot read.
      const isKnown = route.path === '' ? parseLabLink(route.query) !== null : parseLabPath(route.path).show !== 'run'
      expect(isKnown, href).toBe(true)
    }
  })

  it('finds a term by another protocol’s word and by its American spelling', () => {
    expect(idsFor('prevote')).toEqual(['notarisation'])
    expect(idsFor('Nakamoto')).toEqual(['longest-chain'])
    expect(idsFor(' Reorganization ')[0]).toBe('reorganisation')
    expect(idsFor('51%')[0]).toBe('majority-attack')
    expect(idsFor('proof-of-stake')[0]).toBe('proof-of-stake')
    expect(idsFor('zebra')).toEqual([])
  })

  it('lists matches by name before terms that only mention the word', () => {
    expect(idsFor('quorum').slice(0, 2)).toEqual(['quorum', 'quorum-intersection'])
    expect(idsFor('quorum')).toContain('finality')
  })

  it.each([
    ['lottery ticket', 'ticket'],
    ['stake proof', 'proof-of-stake'],
    ['fault, byzantine', 'byzantine-fault'],
    ['tendermint prevote', 'notarisation'],
    ['stale blocks', 'stale-block']
  ])('finds “%s” with its words in either order', (query, id) => {
    expect(idsFor(query)[0]).toBe(id)
    expect(idsFor(query.split(' ').toReversed().join(' '))[0]).toBe(id)
  })

  it.each([
    ['ledger', 'state-machine-replication'],
    ['linearizability', 'linearizability'],
    ['linearisability', 'linearizability'],
    ['counterexample', 'counterexample'],
    ['twins', 'twins'],
    ['finalization', 'finality']
  ])('lists for “%s” the entry %s first', (query, id) => expect(idsFor(query)[0]).toBe(id))

  it('finds nothing for a search without a word', () => expect(idsFor('???')).toEqual([]))

  it('needs every word, and finds a name however it is spaced', () => {
    expect(idsFor('lottery zebra')).toEqual([])
    expect(idsFor('doublespend')).toEqual(['double-spend'])
    expect(idsFor('time out')[0]).toBe('timeout')
  })

  it('lists the term of that very name first', () => {
    expect(idsFor('fork')[0]).toBe('fork')
    expect(idsFor('safety')[0]).toBe('safety')
    expect(idsFor('validators')[0]).toBe('validator')
  })

  it('gives every entry its own address and name, and finds it first by that name', () => {
    expect(new Set(GLOSSARY_ENTRIES.map(({ id }) => id)).size).toBe(GLOSSARY_ENTRIES.length)
    for (const { id, term } of GLOSSARY_ENTRIES) {
      expect(parseRoute(glossaryHref(id))).toEqual({ screen: 'learn', page: 'glossary', entry: id })
      expect(idsFor(term)[0], term).toBe(id)
    }
  })

  it.each(['tentative', 'committee', 'backing', 'anchor', 'seat', 'standby', 'commit vote', 'light node', 'testnet'])(
    'has an entry for “%s”, which the screens use',
    words => expect(searchTerms(words)[0].term.toLowerCase()).toBe(words)
  )

  it.each([
    ['ally', 'alliance'],
    ['allies', 'alliance'],
    ['pending', 'transaction'],
    ['notarised', 'notarisation'],
    ['finalisation vote', 'commit-vote'],
    ['network id', 'genesis'],
    ['fingerprint', 'log-hash']
  ])('explains “%s” under %s', (words, id) => expect(idsFor(words)).toContain(id))
})
