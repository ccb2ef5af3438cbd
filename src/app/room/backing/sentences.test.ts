import { describe, expect, it } from 'vitest'
import type { AllianceView } from '#shared/social/alliances'
import { MAX_ALLIANCES_SHOWN } from '#core/limits'
import type { BackingView, Loan, ProposerChance } from '#shared/views/backing'
import type { BlockView, ChainView } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import { winnerText } from '../chain/winnerText.ts'
import { allianceTicketLines } from './allianceTickets.ts'
import { allianceForecast, reactionForecasts } from './forecastSentences.ts'
import { backedHeadline, winsOfOwnTicket } from './lentBlocks.ts'
import { loanLines } from './loanLines.ts'
import type { KnownAlliances } from './loanReason.ts'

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

it('names the lender in the headline to the winner, to the lender and to others', () => {
  const [lent, own] = viewOf('ada', BY_BEN, {}).chain.blocks
  expect(['ada', 'ben', 'cy'].map(me => backedHeadline(lent!, me))).toEqual([
    'You won #51 with Ben’s ticket.',
    'Ada won #51 with your ticket.',
    'Ada won #51 with Ben’s ticket.'
  ])
  expect(backedHeadline(own!, 'ada')).toBeNull()
})

describe('an alliance’s tickets', () => {
  const members = [
    { publicKey: 'ada', name: 'Ada', signed: true },
    { publicKey: 'ben', name: 'Ben', signed: true }
  ]
  const loans: Loan[] = [
    { lender: 'ben', proposer: 'ada', reasons: ['ally'], share: 500 },
    { lender: 'ada', proposer: 'ben', reasons: ['ally', 'love'], share: 1000 },
    { lender: 'cy', proposer: 'ada', reasons: ['ally'], share: 1000 }
  ]
  function lines(change: Partial<AllianceView>, brokenAt: number | null, ...blocks: Partial<BlockView>[]) {
    const alliance = { members, status: 'active' as const, formedAt: 51, until: 900, ...change }
    return allianceTicketLines(alliance, brokenAt, { me: 'ada', chain: viewOf('ada', ...blocks).chain, loans }).map(
      plain
    )
  }

  it('lists the loans between its members, and the final blocks that they have won since it formed', () => {
    const forBen = { proposer: 'ben', proposerName: 'Ben', lender: 'ada' }
    const notarised = { ...BY_BEN, status: 'notarised' } as const
    expect(lines({}, null, BY_BEN, BY_BEN, { lender: 'cy' }, forBen, BY_BEN, notarised)).toEqual([
      'Ben lends you 50 % of a ticket.',
      'You lend Ben a ticket.',
      'Of the recent blocks, Ben’s ticket won you #52 and #55.',
      'Your ticket won #54 for Ben.'
    ])
  })

  it('says so if the ally’s ticket has won nothing', () =>
    expect(lines({}, null, {}, {}).at(-1)).toBe('Ben’s ticket has won you none of the recent blocks.'))

  it('credits an alliance with nothing after its end', () => {
    const onlyWin = ['Of the recent blocks, Ben’s ticket won you #52.']
    expect(lines({ status: 'broken' }, 52, {}, BY_BEN, BY_BEN)).toEqual(onlyWin)
    expect(lines({ status: 'expired', until: 52 }, null, {}, BY_BEN, BY_BEN)).toEqual(onlyWin)
    expect(lines({ status: 'broken' }, null, {}, BY_BEN)).toEqual([])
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
  const lines = loanLines(loans, 'ada', { positions, radius: 100, size: 300 })
  expect(lines).toMatchObject([{ mine: true }])
  const { x, y, angle } = lines[0]!.head
  expect(Math.hypot(x + 100, y)).toBeLessThan(50)
  expect(Math.abs(angle - (Math.atan2(-y, -100 - x) * 180) / Math.PI)).toBeLessThan(15)
})

it('ends an arrow from below at the proposer, clear of its name', () => {
  const positions = new Map([
    ['ada', { x: 0, y: -1 }],
    ['ben', { x: 0, y: 1 }]
  ])
  const [line] = loanLines([{ lender: 'ben', proposer: 'ada' }], 'ada', { positions, radius: 100, size: 300 })
  expect(line!.head.y).toBeLessThan(-100 + 24)
  expect(Math.hypot(line!.head.x, line!.head.y + 100)).toBeGreaterThanOrEqual(25)
})

describe('the explanation of a block that a lent ticket won', () => {
  const block = { height: 81, proposer: 'ada', proposerName: 'Ada', ...BY_BEN }
  const pact = { members: [{ publicKey: 'ada' }, { publicKey: 'ben' }], status: 'active', formedAt: 70, until: 900 }
  function explain(me: string, alliances: object[], standings: object | null = {}) {
    const social = { alliances, standings } as KnownAlliances
    return winnerText([], block, { family: 'midnight', mode: 'backed' }, true, { me, social })
  }

  it('calls the user "you", as lender and as proposer', () => {
    expect(explain('ben', [pact])).toMatch(/^Ada’s block .* You lent Ada the winning ticket, as an ally\.$/)
    expect(explain('ada', [pact])).toMatch(/^Your block .* Ben lent you the winning ticket, as an ally\.$/)
  })

  it('credits a meme if the two were not allies then', () => {
    for (const alliances of [[], [{ ...pact, formedAt: 81 }], [{ ...pact, status: 'expired', until: 80 }]])
      expect(explain('ben', alliances)).toContain('ticket, for a meme that you loved or liked.')
  })

  it('gives both reasons if the node cannot tell', () => {
    const full = Array.from({ length: MAX_ALLIANCES_SHOWN }, () => ({ ...pact, members: [] }))
    for (const text of [explain('cy', [{ ...pact, status: 'broken' }]), explain('cy', full), explain('cy', [], null)])
      expect(text).toContain('as an ally or for a meme that Ben loved or liked.')
  })
})
