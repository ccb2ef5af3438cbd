import { expect, it } from 'vitest'
import type { BlockView, Candidate } from '#bridge/views/chain'
import { headlineText } from './headlineText'

const block = { height: 7, proposer: 'moth', proposerName: 'Moth', status: 'final', rank: 1 } as BlockView
const headline = (change: Partial<BlockView>, me: string | null = 'me', ranking: Partial<Candidate>[] = []) =>
  headlineText({ ...block, ...change }, ranking as Candidate[], me === null ? null : { publicKey: me })

it('names the block and its winner, and reports only a vote that the node cast', () => {
  expect(headline({})).toBe('Moth won block #7.')
  expect(headline({ voted: true })).toBe('Moth won block #7, with your vote.')
  expect(headline({ voted: true }, 'moth')).toBe('You won block #7.')
})

it('calls nobody "you" in the simulation', () => expect(headline({ voted: true }, null)).toBe('Moth won block #7.'))

it('does not call a block the winner while it lacks a quorum', () => {
  expect(headline({ status: 'tentative', voted: true })).toBe('Moth’s block #7 is waiting for votes.')
  expect(headline({ status: 'tentative' }, 'moth')).toBe('Your block #7 is waiting for votes.')
})

it('says who lost the turn because voters held back', () => {
  const ranking = [{ proposer: 'fern', name: 'Fern', rank: 0, setback: 'opinions' as const }]
  expect(['fern', 'moth', 'me'].map(me => headline({}, me, ranking))).toEqual([
    'Voters held back, so you lost block #7 to Moth.',
    'Voters held back, so Fern lost block #7 to you.',
    'Voters held back, so Fern lost block #7 to Moth.'
  ])
})
