import { describe, expect, it } from 'vitest'
import type { BackingView, ProposerChance } from '#bridge/views/backing'
import type { BlockView, ChainView } from '#bridge/views/chain'
import type { Status } from '#bridge/views/status'
import { allianceForecast, reactionForecasts } from './forecastSentences'
import { backedHeadline, winsOfOwnTicket } from './lentBlocks'
import { loanLines } from './loanLines'

const plain = (text: string | undefined) => text?.replaceAll('\u00A0', ' ')

function viewOf(me: string, ...changes: Partial<BlockView>[]) {
  const blocks = changes.map((change, i) => ({
    hash: `h${i}`,
    parent: `h${i - 1}`,
    height: 51 + i,
    status: 'final',
    proposer: 'ada',
    proposerName: 'Ada',
    ...change
  }))
  return {
    chain: { blocks, headHash: blocks.at(-1)!.hash } as ChainView,
    status: { publicKey: me } as Status,
    names: new Map<string, string>(),
    servers: new Set<string>()
  }
}
const BY_BEN = { lender: 'ben', lenderName: 'Ben' }

describe('the headline', () => {
  const headline = (me: string, ...blocks: Partial<BlockView>[]) => backedHeadline(viewOf(me, ...blocks))?.text

  it('names the lender to the winner, to the lender and to others', () => {
    expect(['ada', 'ben', 'cy'].map(me => headline(me, {}, BY_BEN))).toEqual([
      'You won #52 with Ben’s ticket.',
      'Ada won #52 with your ticket.',
      'Ada won #52 with Ben’s ticket.'
    ])
    expect(headline('ada', BY_BEN, {})).toBe('You won block #52.')
  })

  it('calls only a final block won', () => {
    const notarised = { ...BY_BEN, status: 'notarised' } as const
    expect(headline('ada', {}, notarised)).toBe('You won block #51.')
    expect(headline('ada', {}, notarised, notarised)).toBe('Your block #53 is not final yet.')
    expect(headline('ada', {}, { ...BY_BEN, status: 'tentative' })).toBe('Your block #52 is waiting for votes.')
  })
})

it('credits a ticket only with the final blocks that it won', () => {
  const forCy = { ...BY_BEN, proposer: 'cy', proposerName: 'Cy' }
  const view = viewOf('ben', BY_BEN, { lender: 'cy' }, BY_BEN, forCy, { ...BY_BEN, status: 'stale' })
  expect(winsOfOwnTicket(view)).toEqual([
    { proposer: 'cy', name: 'Cy', heights: [54] },
    { proposer: 'ada', name: 'Ada', heights: [51, 53] }
  ])
})

describe('a forecast', () => {
  const BEN = { publicKey: 'ben', name: 'Ben' }
  const PHONE = { publicKey: 'phone', name: 'Phone' }
  const backing = (ifReacted: ProposerChance['ifReacted'], ownChance: number | null = 250): BackingView => ({
    ownChance,
    proposers: [{ publicKey: 'ben', chance: 250, lenders: 0, ifReacted }],
    lenders: 0,
    loans: [],
    ifAllied: { ben: { own: 333, other: 333 }, phone: { own: 400, other: null } }
  })

  it('gives both chances after an alliance, or only that of the side that proposes', () => {
    expect([BEN, PHONE].map(ally => plain(allianceForecast(backing(null), ally.publicKey, [ally])))).toEqual([
      'As allies, your chance goes from 25 % to 33 %, and Ben’s chance goes from 25 % to 33 %.',
      'As allies, your chance goes from 25 % to 40 %.'
    ])
    expect(allianceForecast(backing(null), 'unknown', [BEN])).toBe('')
  })

  it('admits that a love costs the lender some of its own chance', () => {
    const love = { own: 200, other: 400 }
    const sentences = reactionForecasts(backing({ love, like: love, dislike: { own: 250, other: 250 } }), BEN)
    expect(sentences.map(plain)).toEqual([
      'With your love or like, Ben’s chance goes from 25 % to 40 %, and your chance goes from 25 % to 20 %.'
    ])
  })

  it('tells the reactions apart if their effects differ', () => {
    const after = (other: number) => ({ own: null, other })
    const view = backing({ love: after(300), like: after(250), dislike: after(95) }, null)
    expect(reactionForecasts(view, BEN).map(plain)).toEqual([
      'With your love, Ben’s chance goes from 25 % to 30 %.',
      'With your like, the chances stay as they are.',
      'With your dislike, Ben’s chance goes from 25 % to 9.5 %.'
    ])
  })

  it('says why a like would cost the author', () => {
    const after = (other: number) => ({ own: null, other })
    const view = backing({ love: after(250), like: after(230), dislike: after(200) }, null)
    expect(reactionForecasts(view, BEN)).toContain('A new reaction replaces the earlier one to the same author.')
  })

  it('promises nothing for an author that does not propose, and no figure on a light node', () => {
    expect(reactionForecasts(backing(null), PHONE)).toEqual([expect.stringContaining('Phone is not a proposer')])
    expect(reactionForecasts(undefined, BEN)).toEqual([expect.not.stringContaining('%')])
  })
})

it('points an arrow at the proposer, and draws none for a member that is not on the ring', () => {
  const positions = new Map([
    ['ada', { x: -1, y: 0 }],
    ['ben', { x: 1, y: 0 }]
  ])
  const loans = ['ben', 'cy'].map(lender => ({ lender, proposer: 'ada' }))
  expect(loanLines(loans, 'ada', { positions, radius: 100, size: 300 })).toMatchObject([
    { mine: true, head: { x: -75, angle: 180 } }
  ])
})

it('ends an arrow from below under the proposer’s name', () => {
  const positions = new Map([
    ['ada', { x: 0, y: -1 }],
    ['ben', { x: 0, y: 1 }]
  ])
  const [line] = loanLines([{ lender: 'ben', proposer: 'ada' }], 'ada', { positions, radius: 100, size: 300 })
  expect(line!.head.angle).toBe(-90)
  expect(Math.abs(line!.head.y - (-100 + 54))).toBeLessThanOrEqual(1)
})
