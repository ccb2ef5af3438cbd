import { describe, expect, it } from 'vitest'
import type { BlockView, Candidate } from '#shared/views/chain'
import { winnerText } from './winnerText.ts'
import { decidedHead, winnerStory } from './winnerStory.ts'

const candidate = (rank: number, name: string, ticket: string, more: Partial<Candidate> = {}): Candidate => ({
  proposer: name.padEnd(64, '0'),
  name,
  rank,
  ticket,
  hash: `${name}-block`,
  votes: 0,
  opinions: { approve: 0, reject: 0 },
  disqualified: false,
  mine: false,
  ...more
})
const proposedBy = (c: Candidate) => ({ height: 7, proposer: c.proposer, proposerName: c.name })

const moth = candidate(0, 'Moth', '03a1bc00')
const fern = candidate(1, 'Fern', '9f2e0000')
const ash = candidate(2, 'Ash', 'c0000000')

const silent = (c: Candidate): Candidate => ({ ...c, hash: null })

const MIDNIGHT = { family: 'midnight', mode: 'lowestHash' }
const rulesFor = (family: string, mode = '') => ({ family, mode })

describe('explaining why a block won (R1)', () => {
  it('addresses the user as "you" only in a live network', () => {
    const me = { ...moth, mine: true }
    expect(winnerText([me, fern], proposedBy(me), MIDNIGHT, true)).toBe('You won the lottery for block #7.')
    expect(winnerText([], { ...proposedBy(me), totalWeight: 1 }, MIDNIGHT, false)).toContain('only validator')
    expect(winnerText([], { ...proposedBy(me), checkpointHeight: 9 }, MIDNIGHT, false)).toBe(
      'Moth’s block was declared final by the room’s authority (its creator), in a recovery checkpoint.'
    )
    expect(winnerText([me, fern], proposedBy(me), MIDNIGHT, false)).toBe('Moth won the lottery for block #7.')
  })

  it('mentions the user’s proposer rank only if the consensus rules choose the winning block by rank', () => {
    const me = { ...ash, mine: true }
    expect(winnerText([moth, fern, me], proposedBy(moth), MIDNIGHT, true)).toBe(
      'Moth won the lottery for block #7; you were ranked third.'
    )
    expect(winnerText([moth, fern, me], proposedBy(moth), rulesFor('midnight', 'firstToQuorum'), true)).toBe(
      'Moth’s block was the first to collect enough votes.'
    )
  })

  it('reports the user’s position in the proposer list ("second"), even if the rank numbers have gaps', () => {
    const me = { ...candidate(9, 'Wren', ''), mine: true }
    expect(winnerText([candidate(2, 'Moth', ''), me], proposedBy(moth), rulesFor('spacetime'), true)).toBe(
      'Moth’s proof of space was closest to the challenge; you were ranked second.'
    )
  })

  it('names the skipped proposers when a lower-ranked proposer wins', () => {
    expect(winnerText([silent(moth), silent(fern), ash], proposedBy(ash), MIDNIGHT, false)).toBe(
      'Ash won because Moth and Fern, who ranked higher, sent no block in time.'
    )
  })

  it('gives the true cause if the user’s agent skipped its turn, or if a block lost to opinions', () => {
    const sentence = (first: Partial<Candidate>) =>
      winnerText([{ ...moth, ...first }, fern], proposedBy(fern), rulesFor('chaos'), true)
    expect(sentence({ mine: true, hash: null, setback: 'interval' })).toBe(
      'Fern won: your agent’s block interval made it skip its turn.'
    )
    expect(sentence({ mine: true, hash: null, setback: 'script' })).toContain('script')
    expect(sentence({ setback: 'opinions' })).toBe('Fern took over: validators held back, so Moth lost the turn.')
  })

  it('does not say that a proposer sent no block if its block arrived', () => {
    expect(winnerText([moth, silent(fern), ash], proposedBy(ash), MIDNIGHT, false)).toBe(
      'Ash’s block won the vote, although Moth ranked higher.'
    )
    expect(winnerText([{ ...moth, disqualified: true }, fern], proposedBy(fern), MIDNIGHT, false)).toBe(
      'Fern won because Moth ranked higher but signed two different blocks.'
    )
  })

  it('names only two of the skipped proposers and gives a count of the rest', () => {
    const last = candidate(3, 'Wren', 'd0000000')
    expect(winnerText([moth, fern, ash, last], proposedBy(last), MIDNIGHT, false)).toContain('Moth, Fern and 1 more')
  })

  it('mentions no rival proposer when the winner was the only candidate', () => {
    expect(winnerText([moth], proposedBy(moth), MIDNIGHT, false)).toBe('Moth was the only proposer.')
  })

  it('says that the reason for a win is unknown if the winning proposer is missing from the ranking', () => {
    expect(winnerStory([], proposedBy(moth))).toEqual({ kind: 'unknown', proposerName: 'Moth' })
    expect(winnerStory([fern], proposedBy(moth)).kind).toBe('unknown')
  })

  it('explains a block’s win in different words for each consensus family', () => {
    const ranking = [silent(moth), fern]
    const stories = ['chaos', 'midnight', 'spacetime', 'vision'].map(family => [
      winnerText(
        ranking.map(each => (family === 'spacetime' ? { ...each, ticket: '' } : each)),
        proposedBy(moth),
        rulesFor(family),
        false
      ),
      winnerText(
        ranking.map(each => (family === 'spacetime' ? { ...each, ticket: '' } : each)),
        proposedBy(fern),
        rulesFor(family),
        false
      )
    ])
    expect(stories).toEqual([
      ['It was Moth’s turn, and the block arrived in time.', 'Fern took over because Moth missed the turn.'],
      ['Moth won the lottery for block #7.', 'Fern won because Moth, who ranked higher, sent no block in time.'],
      [
        'Moth’s proof of space was closest to the challenge.',
        'Fern’s block won because a better proof from Moth did not arrive in time.'
      ],
      [
        'Moth was chosen at random as the leader and proposed a block in time.',
        'Fern took over as a backup because Moth did not propose in time.'
      ]
    ])
  })

  it('attributes a win to the lottery when the proof-of-space (spacetime) family has no registered disk space', () => {
    expect(winnerText([moth, fern], proposedBy(moth), rulesFor('spacetime', 'proofOfSpace'), false)).toBe(
      'Moth won the lottery for block #7.'
    )
  })
})

describe('decidedHead', () => {
  const block = (hash: string, parent: string, status: BlockView['status']) => ({ hash, parent, status }) as BlockView

  it('returns the head block’s parent while the head block is still only a proposal', () => {
    const blocks = [block('a', 'genesis', 'final'), block('b', 'a', 'notarised'), block('c', 'b', 'proposed')]
    expect(decidedHead(blocks, 'c')?.hash).toBe('b')
    expect(decidedHead(blocks, 'b')?.hash).toBe('b')
  })

  it('returns the head block if it is tentative (built without a quorum)', () => {
    expect(decidedHead([block('a', 'genesis', 'tentative')], 'a')?.hash).toBe('a')
  })

  it('returns no decided block for an empty chain', () => {
    expect(decidedHead([], 'x')).toBeNull()
  })
})
