import { expect, it } from 'vitest'
import type { BlockView, Candidate, ChainView } from '#shared/views/chain'
import { headlineBlock, headlineText } from './headlineText.ts'

const block = { height: 7, proposer: 'moth', proposerName: 'Moth', status: 'final', rank: 1 } as BlockView
const headline = (change: Partial<BlockView>, me: string | null = 'me', ranking: Partial<Candidate>[] = []) =>
  headlineText({ ...block, ...change }, ranking as Candidate[], me === null ? null : { publicKey: me })

it('names the block and its winner, and reports only a vote that the node cast', () => {
  expect(headline({})).toBe('Moth won block #7.')
  expect(headline({ voted: true })).toBe('Moth won block #7. Your node agreed.')
  expect(headline({ voted: true }, 'moth')).toBe('You won block #7.')
})

it('calls nobody "you" in the simulation', () => expect(headline({ voted: true }, null)).toBe('Moth won block #7.'))

it('does not call a block the winner while it lacks a quorum', () => {
  expect(headline({ status: 'tentative', voted: true })).toBe('Moth’s block #7 is waiting for votes.')
  expect(headline({ status: 'tentative' }, 'moth')).toBe('Your block #7 is waiting for votes.')
})

it('says who lost the turn because nodes held back', () => {
  const ranking = [{ proposer: 'fern', name: 'Fern', rank: 0, setback: 'opinions' as const }]
  expect(['fern', 'moth', 'me'].map(me => headline({}, me, ranking))).toEqual([
    'Nodes held back, so you lost block #7 to Moth.',
    'Nodes held back, so Fern lost block #7 to you.',
    'Nodes held back, so Fern lost block #7 to Moth.'
  ])
})

it('calls a notarised block neither won nor lost, because a rival can still replace it', () => {
  const ranking = [{ proposer: 'me', name: 'Ada', rank: 0, setback: 'opinions' as const }]
  expect(headline({ status: 'notarised' }, 'moth')).toBe('Your block #7 is not final yet.')
  expect(headline({ status: 'notarised', voted: true }, 'me', ranking)).toBe('Moth’s block #7 is not final yet.')
})

it('stays with the final block until the next is final, unless finality falls behind', () => {
  function heightShown(...statuses: BlockView['status'][]) {
    const blocks = statuses.map((status, height) => ({ hash: `h${height}`, parent: `h${height - 1}`, height, status }))
    return headlineBlock({ blocks, headHash: blocks.at(-1)!.hash } as ChainView)?.height
  }
  expect(heightShown('final', 'proposed')).toBeUndefined()
  expect(heightShown('final', 'notarised')).toBe(1)
  expect(heightShown('final', 'final', 'notarised', 'proposed')).toBe(1)
  expect(heightShown('final', 'final', 'final')).toBe(2)
  expect(heightShown('final', 'final', 'notarised', 'notarised')).toBe(3)
  expect(heightShown('final', 'final', 'tentative')).toBe(2)
})
