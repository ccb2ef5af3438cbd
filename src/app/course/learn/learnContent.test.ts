import { describe, expect, it } from 'vitest'
import catalogue from './catalogue.json'
import { createGenesis } from '#core/chain/genesis'
import { quorumWeight } from '#core/state/worldState'
import { roomTerms } from '#node/views/nodeViews'
import { CHAPTERS, tolerated } from '../../i18n/learn/learn.ts'
import { parseRoute } from '../../session/navigation/routes.ts'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { messageHref } from '../../session/navigation/learnLinks.ts'
import { decodeSpans } from './byteSpans.ts'

const { status, round, agents } = new FakeNetwork(7).slices()
const chapterStats = (id: string, view: { status: typeof status; round: typeof round | null }) =>
  Object.fromEntries(
    CHAPTERS.find(chapter => chapter.id === id)!.stats({ ...view.status, round: view.round, agentCount: agents.length })
  )

describe('the concept chapters', () => {
  it('has chapters on agents, roles, block flow, security and economics', () => {
    expect(CHAPTERS.map(({ id }) => id)).toEqual(['agents', 'roles', 'flow', 'security', 'economics'])
    for (const { text } of CHAPTERS) expect(text.length).toBeGreaterThan(1)
  })

  it('fills in the Learn chapters with live numbers from the current room', () => {
    const view = { status, round }
    expect(chapterStats('flow', view)['A quorum is']).toBe(`${status.quorum.needed} of ${status.quorum.weight} votes`)
    expect(chapterStats('agents', view)).toEqual({ Registered: '7 agents' })
    const slow = {
      ...status,
      room: { ...status.room, blockIntervalMs: 10_000 },
      quorum: { validators: 10, weight: 10, present: 9, needed: 7 }
    }
    expect(chapterStats('flow', { ...view, status: slow, round: null })).toEqual({
      'A block every': '10 s',
      'Timeout for each proposer': 'shown while a round is running',
      'A quorum is': '7 of 10 votes',
      'Currently online': '9 votes'
    })
    expect(chapterStats('security', { ...view, status: slow })['Byzantine votes tolerated']).toBe(
      'fewer than a third: 3 of 10 votes'
    )
    expect(chapterStats('economics', view)['The next block pays']).toBe(
      '1 unit to one agent, and 100\u00A0% of its fees to its proposer'
    )
    const open = { ...status, room: { ...status.room, terms: { ...status.room.terms, minCommittee: 1 } } }
    expect(
      [view, { ...view, status: open }].map(each => chapterStats('roles', each)['Shared voting starts with'])
    ).toEqual(['4 members; with fewer, the longest-standing member votes alone', 'the first member'])
    const terms = { ...status.room.terms, registrationGrant: '2500', epochLength: 8, lookahead: 2 }
    const payout = { amount: '34600', recipients: 7, feesToProposerPermille: 500 }
    const rich = { ...status, room: { ...status.room, terms, payout } }
    expect(chapterStats('economics', { ...view, status: rich })).toMatchObject({
      'A newcomer gets': '2.5 units',
      'The next block pays': '34.6 units to 7 members, and 50\u00A0% of its fees to its proposer'
    })
    const light = { ...status, room: { ...status.room, payout: null } }
    expect(chapterStats('economics', { ...view, status: light })['The next block pays']).toBe(
      'known only to full nodes'
    )
    expect(chapterStats('roles', { ...view, status: rich })['An eligible newcomer votes']).toBe(
      'at most 24 blocks after registering'
    )
  })

  it('reads a room’s protocol parameters from its genesis', () => {
    const genesis = createGenesis({
      name: 'x',
      time: 0,
      salt: new Uint8Array(32),
      founders: [],
      registrationGrant: 7n,
      epochLength: 6
    })
    expect(roomTerms(genesis)).toEqual({
      registrationGrant: '7',
      missedSlotPenalty: String(genesis.missedSlotPenalty),
      epochLength: 6,
      lookahead: genesis.lookahead,
      heartbeatTtl: genesis.heartbeatTtl,
      minCommittee: genesis.minCommittee,
      committeeSize: 32,
      conflicts: 'majority'
    })
  })

  it('keeps the tolerated Byzantine weight below the overlap of any two quorums, for every total weight', () => {
    for (let weight = 1; weight < 200; weight++) {
      const overlap = 2 * quorumWeight(weight) - weight
      expect(overlap).toBeGreaterThan(tolerated(weight))
      // The honest validators alone must still form a quorum.
      expect(weight - tolerated(weight)).toBeGreaterThanOrEqual(quorumWeight(weight))
      expect(3 * (tolerated(weight) + 1)).toBeGreaterThanOrEqual(weight)
    }
  })

  it('links only to existing screens', () => {
    for (const [, href] of CHAPTERS.flatMap(({ links }) => links))
      expect(parseRoute(href).screen, href).not.toBe('unknown')
  })
})

describe('the message catalogue', () => {
  it.each(catalogue.entries.map(({ name }) => name))('has a URL for the catalogue entry %s', name =>
    expect(parseRoute(messageHref(name))).toEqual({ screen: 'learn', page: 'messages', entry: name })
  )

  it('decodes an example message into its fields and their byte ranges', () => {
    const vote = catalogue.entries.find(({ name }) => name === 'vote')!.example!
    expect(decodeSpans(vote.spans).map(({ path, at, size, reading }) => [path, at, size, reading.kind])).toEqual([
      ['kind', 0, 1, 'number'],
      ['height', 1, 4, 'number'],
      ['hash', 5, 32, 'bytes'],
      ['voter', 37, 32, 'bytes'],
      ['signature', 69, 64, 'bytes']
    ])
    const { spans: announce } = catalogue.entries.find(({ name }) => name === 'announce')!.example!
    const shown = decodeSpans(announce)
    const startOf = (path: string) =>
      shown.find(
        (other, i) => other.path.startsWith(`${path}/`) || (other.path === path && announce[i]!.type !== 'offset')
      )!.at
    const offsets = shown.flatMap(({ path, reading }) => (reading.kind === 'offset' ? [[path, reading.at]] : []))
    expect(offsets.length).toBeGreaterThan(5)
    expect(offsets).toEqual(offsets.map(([path]) => [path, startOf(path as string)]))
    const hex = (text: string) => Buffer.from(text, 'utf8').toString('hex')
    const spans = [
      { path: 'name', type: 'Bytes32', size: 32, hex: hex('Moth').padEnd(64, '0') },
      { path: 'list', type: 'offset', size: 4, hex: '2c010000' },
      { path: 'time', type: 'uint64 below 2^53', size: 8, hex: '0068e5cf8b010000' },
      { path: 'amount', type: 'uint64', size: 8, hex: 'ffffffffffffffff' },
      { path: 'list', type: 'List[uint8, 4]', size: 0, hex: '' },
      { path: 'long', type: 'ByteList[999]', size: 99, hex: hex('cut off') },
      { path: 'none', type: 'Bytes32', size: 32, hex: '00'.repeat(32) }
    ]
    expect(decodeSpans(spans).map(({ at, reading }) => [at, reading])).toEqual([
      [0, { kind: 'text', text: 'Moth' }],
      [32, { kind: 'offset', at: 300 }],
      [36, { kind: 'time', text: '2023-11-14T22:13:20.000Z' }],
      [44, { kind: 'number', text: '18446744073709551615' }],
      [52, { kind: 'empty' }],
      [52, { kind: 'bytes' }],
      [151, { kind: 'bytes' }]
    ])
  })
})
