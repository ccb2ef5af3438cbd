import { describe, expect, it } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import type { Candidate } from '#shared/views/chain'
import type { NodeInfoView, StorageView } from '#shared/views/diagnostics'
import type { EventView } from '#shared/views/events'
import type { PeerView } from '#shared/views/network'
import type { Status } from '#shared/views/status'
import { conditionText } from '../i18n/shell/problemBanner.ts'
import { MAX_ROOM_RELAYS } from '../session/navigation/routes.ts'
import { FakeNetwork } from '../testing/fakeBackend.ts'
import { displayStatus } from '../room/chain/blockStatus.ts'
import { conditionOf, type ConditionInput } from '../room/nodeCondition.ts'
import { shouldAnnounce, linkParts, speechBubbles } from '../room/live/feedEvents.ts'
import { byteSize, clockTime, countdown, duration, interval } from '../i18n/format.ts'
import { liveNodes, RING_CROWD_THRESHOLD, ringAngles, ringPosition } from '../room/live/ringLayout.ts'
import { inviteRelays } from '../room/joining/inviteRelays.ts'
import { reuseUnchangedRows } from '../session/reuseRows.ts'
import { blocksWonBy, matchingBlocks } from '../room/chain/blockSearch.ts'

const slices = new FakeNetwork(4).slices()

describe('conditionOf', () => {
  const peer = (finalHeight: number): PeerView => ({ ...slices.peers[0]!, finalHeight })
  const input = (change: Partial<ConditionInput> & { statusOverrides?: Partial<Status> } = {}): ConditionInput => ({
    status: { ...slices.status, ...change.statusOverrides },
    chain: slices.chain,
    peers: slices.peers,
    storage: slices.storage,
    validation: slices.info.validation,
    browserOnline: true,
    serverLink: { problem: null, isIsolated: false },
    noPeersMs: 0,
    sleptMs: 0,
    missingInPause: null,
    ...change
  })
  const kind = (change: Parameters<typeof input>[0]) => conditionOf(input(change)).kind
  const memory: StorageView = { ...slices.storage, kind: 'memory' }
  const quorum = { validators: 7, weight: 7, present: 3, needed: 5 }
  const stalled = { quorum, stalledSince: 1 }

  it('reports the condition "fine" for a healthy node', () => expect(kind({})).toBe('fine'))
  it('reports a mismatch between the node’s state and the quorum-signed state before any other problem', () => {
    const mismatch = { height: 7, expected: 'a', computed: 'b' }
    expect(
      conditionOf(input({ validation: { checkedHeight: 7, checks: 1, mismatch }, browserOnline: false, peers: [] }))
    ).toEqual({
      kind: 'state-mismatch',
      height: 7
    })
  })
  it('reports the condition "alone" for a node without peers', () =>
    expect(kind({ peers: [], statusOverrides: { quorum: { validators: 1, weight: 1, present: 1, needed: 1 } } })).toBe(
      'alone'
    ))
  it('reports no missing votes while blocks become final', () =>
    expect(kind({ statusOverrides: { quorum } })).toBe('fine'))
  it('reports the online, total and required validator weights when there is no quorum', () =>
    expect(conditionOf(input({ statusOverrides: stalled }))).toEqual({
      kind: 'no-quorum',
      present: 3,
      weight: 7,
      needed: 5
    }))
  it('blames the connection, and not a missing vote, when the node cannot reach its server', () => {
    const stalled = { statusOverrides: { quorum }, missingInPause: ['Ada'], peers: [] }
    expect(kind({ ...stalled, serverLink: { problem: 'connecting', isIsolated: true } })).toBe('connecting')
    for (const problem of ['refused', 'dropped', 'cut', 'portal', 'unreachable'] as const)
      expect(kind({ ...stalled, serverLink: { problem, isIsolated: true } })).toBe('no-server-link')
  })
  it('reports a blocked WebSocket, but not a stopped server, while other peers keep the room going', () => {
    expect(kind({ serverLink: { problem: 'unreachable', isIsolated: false } })).toBe('fine')
    expect(kind({ serverLink: { problem: 'refused', isIsolated: false } })).toBe('no-server-link')
  })
  it('says that finality waits for the anchor, and blames no other validator', () => {
    const waits = { kind: 'paused', cause: 'anchor', missing: [] }
    const awaited = { anchor: 'awaited', quorum } as const
    expect(conditionOf(input({ statusOverrides: awaited, missingInPause: ['Ada'] }))).toEqual(waits)
    expect(kind({ statusOverrides: awaited, peers: [{ ...peer(1), cut: true }] })).toBe('cut')

    const serverLink = { problem: 'unreachable', isIsolated: false } as const
    const seated = { anchor: 'seated', height: slices.status.finalHeight } as const
    expect(kind({ statusOverrides: seated, serverLink })).toBe('fine')
    expect(conditionOf(input({ statusOverrides: { ...seated, quorum }, serverLink }))).toEqual(waits)
  })
  it.each([
    ['seated', 'unreachable', true],
    ['awaited', 'refused', false],
    ['handed-over', 'unreachable', false],
    [undefined, 'unreachable', false]
  ] as const)(
    'tells an isolated node whether finality waits (anchor %s, server %s)',
    (anchor, problem, isAnchorAwaited) =>
      expect(
        conditionOf(input({ statusOverrides: { anchor }, peers: [], serverLink: { problem, isIsolated: true } }))
      ).toMatchObject({ kind: 'no-server-link', isAnchorAwaited })
  )
  it('does not promise a light node that a server which lacks its final block will resume the room', () =>
    expect(kind({ statusOverrides: { anchor: 'awaited', reasonCode: 'ahead-of-peers', stalledSince: 1 } })).toBe(
      'ahead-of-peers'
    ))
  it('says that the server was restored, rather than that finality waits for it', () =>
    expect(conditionOf(input({ serverTrouble: 'restored', statusOverrides: { anchor: 'awaited' } }))).toMatchObject({
      kind: 'paused',
      cause: 'restored'
    }))
  it('mentions a handover only if there is no problem', () => {
    expect(kind({ statusOverrides: { anchor: 'handed-over' } })).toBe('handed-over')
    expect(kind({ statusOverrides: { anchor: 'handed-over', ...stalled } })).toBe('no-quorum')
  })
  it('reports a paused room rather than a storage problem when both occur', () =>
    expect(conditionOf(input({ missingInPause: ['Ada'], storage: memory, statusOverrides: { quorum } }))).toEqual({
      kind: 'paused',
      cause: 'quorum',
      missing: ['Ada']
    }))
  it('reports no problem when the online validators form exactly a quorum', () =>
    expect(kind({ statusOverrides: { quorum: { ...quorum, present: 5 } } })).toBe('fine'))
  it('reports that the room is waiting for its authority when it stalls despite having enough validators', () => {
    const statusOverrides = { reasonCode: 'called', reason: 'Nothing becomes final until Lighthouse is back.' } as const
    expect(conditionOf(input({ statusOverrides }))).toEqual({ kind: 'called' })
  })
  it('reports the condition "standstill" when a light node sees a stall, unless the node knows that there is no quorum', () => {
    const statusOverrides = { role: 'light', reasonCode: 'light', stalledSince: 1 } as const
    expect(kind({ statusOverrides })).toBe('standstill')
    expect(kind({ statusOverrides, peers: [] })).toBe('standstill')
    expect(kind({ statusOverrides: { ...statusOverrides, quorum } })).toBe('no-quorum')
    expect(kind({ statusOverrides: { ...statusOverrides, stalledSince: null } })).toBe('fine')
  })
  it('reports the condition "offline" only when the browser is offline and no peer is connected', () => {
    expect(kind({ browserOnline: false })).toBe('fine')
    expect(conditionOf(input({ browserOnline: false, peers: [], noPeersMs: 120_000 }))).toEqual({
      kind: 'offline',
      sinceMs: 120_000
    })
  })
  it('reports clock skew of a minute or more only if there is no other problem', () => {
    const statusOverrides = { roomAheadMs: 600_000 }
    expect(conditionOf(input({ statusOverrides }))).toEqual({ kind: 'clock', roomAheadMs: 600_000 })
    expect(kind({ statusOverrides: { roomAheadMs: -60_000 } })).toBe('clock')
    expect(kind({ statusOverrides: { roomAheadMs: 59_999 } })).toBe('fine')
    expect(kind({ statusOverrides: { ...statusOverrides, ...stalled } })).toBe('no-quorum')
    expect(conditionText.clock(600_000, false)).toMatch(/^This computer’s clock is 10 minutes behind the room’s[.]/)
    expect(conditionText.clock(-7_200_000, true)).toMatch(/^This phone’s clock is 2 hours ahead of the room’s[.]/)
    expect(conditionText.clock(365 * 86_400_000, true)).toMatch(
      /^Blocks are dated 365 days ahead[.] Either this phone’s/
    )
  })
  it('reports that the tab was suspended until its node has caught up', () => {
    const behind = { peers: [peer(slices.status.finalHeight + 41)], sleptMs: 180_000 }
    expect(conditionOf(input(behind))).toEqual({ kind: 'asleep', sleptMs: 180_000, behind: 41 })
    expect(kind({ ...behind, peers: [peer(slices.status.finalHeight)] })).toBe('fine')
  })
  it('reports denied storage and nearly full storage', () => {
    expect(kind({ storage: memory })).toBe('storage-denied')
    expect(kind({ storage: { ...slices.storage, usedBytes: 91, quotaBytes: 100 } })).toBe('storage-full')
    expect(kind({ storage: { ...slices.storage, usedBytes: 90, quotaBytes: 100 } })).toBe('fine')
    expect(kind({ storage: { ...slices.storage, usedBytes: null } })).toBe('fine')
  })
  it('reports the parts received, the bytes received and the time remaining during state sync', () => {
    const syncing = {
      phase: 'fetching' as const,
      height: 129,
      done: 12,
      total: 40,
      bytes: 84_000,
      peers: 3,
      etaMs: 2300
    }
    expect(conditionOf(input({ statusOverrides: { syncing, reasonCode: 'syncing' } }))).toEqual({
      kind: 'fetching',
      sync: syncing
    })
    expect(conditionText.fetching(syncing)).toBe(
      'Fetching a snapshot of block #129 from 3 peers: 12 of 40 parts checked against the state root, the fingerprint that the validators signed (84.0 kB), about 2 s left.'
    )
    expect(conditionText.fetching({ ...syncing, phase: 'checking', height: null, total: 0 })).toBe(
      'Your node is far behind, so it will fetch a snapshot (all balances and other data) instead of every block. It first checks who signed it.'
    )
  })
  it('reports syncing rather than a storage problem when both occur', () =>
    expect(kind({ storage: memory, statusOverrides: { reasonCode: 'syncing' } })).toBe('syncing'))
})

describe('speechBubbles', () => {
  const event = (at: number, agent: string, speech?: string): EventView => ({
    seq: at,
    at,
    kind: 'social',
    text: '',
    height: 1,
    hash: null,
    agents: [agent],
    ...(speech === undefined ? {} : { says: speech })
  })
  it('shows each agent’s latest message in a speech bubble for a few seconds', () => {
    const events = [
      event(1000, 'a', 'Allies?'),
      event(2000, 'b', 'Hm.'),
      event(3000, 'a', 'Nice one!'),
      event(4000, 'c')
    ]
    expect([...speechBubbles(events, 5000)].map(([agent, { says }]) => [agent, says])).toEqual([
      ['a', 'Nice one!'],
      ['b', 'Hm.']
    ])
    expect([...speechBubbles(events, 12_500).keys()]).toEqual(['a'])
  })
  it('drops an offer’s bubble once the offer has its answer', () => {
    const offer = { ...event(1000, 'a', 'Allies?'), topic: 'offer' as const, agents: ['a', 'b'] }
    const answer = { ...event(2000, 'b', 'Allies!'), topic: 'alliance' as const, agents: ['b', 'a'] }
    expect([...speechBubbles([offer, answer], 3000).keys()]).toEqual(['b'])
    expect([...speechBubbles([answer, offer], 3000).keys()]).toEqual(['b', 'a'])
  })
  it('prefers a remark to the user to a later one', () => {
    const events = [{ ...event(1000, 'a', 'Nice meme!'), mine: true as const }, event(2000, 'a', 'Hm.')]
    expect(speechBubbles(events, 3000).get('a')!.says).toBe('Nice meme!')
  })
})

describe('ring layout', () => {
  it('places nodes on the unit circle and leaves a gap at the top', () => {
    for (const count of [1, 2, 5, 6, 48]) {
      const positions = ringAngles(count).map(angle => ringPosition(angle))
      expect(positions).toHaveLength(count)
      for (const position of positions) {
        expect(Math.hypot(position.x, position.y)).toBeCloseTo(1)
        expect(Math.hypot(position.x, position.y + 1)).toBeGreaterThan(0.05)
      }
    }
  })

  it('orders the ring of nodes: this node first, then the others by name, with offline agents last if the room is large', () => {
    const agent = (name: string, more: Partial<AgentView>): AgentView => ({
      ...slices.agents[0]!,
      publicKey: name.padEnd(64, '0'),
      name,
      mine: false,
      online: false,
      status: 'active',
      ...more
    })
    const agents = [
      agent('gone', {}),
      agent('zoe', { online: true }),
      agent('phone', { status: 'left', online: true }),
      agent('left', { status: 'left' }),
      agent('me', { mine: true, status: 'left' }),
      agent('amy', { online: true })
    ]
    expect(liveNodes(agents, [], slices.status).map(node => node.name)).toEqual(['me', 'amy', 'gone', 'phone', 'zoe'])
    const crowd = [...agents, ...Array.from({ length: RING_CROWD_THRESHOLD }, (_, i) => agent(`zz${i}`, {}))]
    expect(
      liveNodes(crowd, [], slices.status)
        .slice(0, 5)
        .map(node => node.name)
    ).toEqual(['me', 'amy', 'phone', 'zoe', 'gone'])
  })

  it('shows this tab’s agent on the ring even before the agent is registered on the chain', () => {
    const others = slices.agents.filter(({ mine }) => !mine)
    const [me, ...otherNodes] = liveNodes(others, [], slices.status)
    expect(me).toMatchObject({ publicKey: slices.status.publicKey, name: slices.status.name, mine: true, online: true })
    expect(otherNodes).toHaveLength(others.length)
  })

  it('matches a node to its peer connection by public key', () => {
    const peers = [{ ...slices.peers[0]!, cut: true, transport: 'relayed' as const }]
    const node = liveNodes(slices.agents, peers, slices.status).find(n => n.publicKey === peers[0]!.publicKey)
    expect(node).toMatchObject({ cut: true, transport: 'relayed', peerId: peers[0]!.peerId })
  })
})

describe('displayStatus', () => {
  const ranking = [{ proposer: 'p', disqualified: true }] as Candidate[]
  it('shows the status "fault" for a block whose proposer equivocated, unless the block is final', () => {
    expect(displayStatus({ status: 'proposed', proposer: 'p' }, ranking)).toBe('fault')
    expect(displayStatus({ status: 'final', proposer: 'p' }, ranking)).toBe('final')
    expect(displayStatus({ status: 'stale', proposer: 'q' }, ranking)).toBe('stale')
    expect(displayStatus({ status: 'notarised', proposer: 'p' }, undefined)).toBe('notarised')
  })
})

describe('event feed', () => {
  const event = (seq: number, kind: EventView['kind'], more: Partial<EventView> = {}): EventView => ({
    seq,
    at: 1000,
    kind,
    text: `event ${seq}`,
    height: null,
    hash: null,
    agents: [],
    ...more
  })

  it('announces recent faults, but not old ones, wins or routine events', () => {
    expect(shouldAnnounce(event(1, 'won'), 1500)).toBe(false)
    expect(shouldAnnounce(event(1, 'no-quorum'), 1500)).toBe(true)
    expect(shouldAnnounce(event(1, 'no-quorum'), 60_000)).toBe(false)
    expect(shouldAnnounce(event(1, 'final'), 1500)).toBe(false)
    expect(shouldAnnounce(event(1, 'reorg'), 1500)).toBe(false)
  })

  it('turns the block number in an event’s text into a link, without matching part of a longer number', () => {
    const about = { height: 12, hash: 'ab' }
    expect(linkParts(event(1, 'final', { ...about, text: 'Block #12 is final.' }))).toEqual({
      before: 'Block ',
      label: '#12',
      after: ' is final.'
    })
    expect(linkParts(event(1, 'final', { ...about, text: 'After #128.' }))).toEqual({
      before: 'After #128. ',
      label: '#12',
      after: ''
    })
    expect(linkParts(event(1, 'peer'))).toBeNull()
  })
})

describe('number formatting', () => {
  it('rounds a countdown up to whole seconds and never goes below zero', () => {
    expect([6001, 6000, 1, 0, -500, 65_000, 3_727_000].map(countdown)).toEqual([
      '0:07',
      '0:06',
      '0:01',
      '0:00',
      '0:00',
      '1:05',
      '1:02:07'
    ])
  })
  it('rounds durations and sizes', () => {
    expect([400, 7400, 180_000, 7_200_000].map(duration)).toEqual(['0.4 s', '7 s', '3 min', '2 h'])
    expect([0, 999, 1412, 14_000_000, 298_000_000].map(byteSize)).toEqual([
      '0 B',
      '999 B',
      '1.4 kB',
      '14.0 MB',
      '298 MB'
    ])
  })
  it('formats a short block interval without rounding it', () =>
    expect([100, 1500, 2000, 10_000, 600_000].map(interval)).toEqual(['0.1 s', '1.5 s', '2 s', '10 s', '10 min']))
  it('formats the time of day with seconds', () =>
    expect(clockTime(Date.UTC(2026, 0, 1, 12, 34, 56))).toMatch(/^\d\d:34:56$/))
})

describe('reuseUnchangedRows', () => {
  it('reuses the previous row object only if the row has not changed', () => {
    const before = [
      { id: 'a', n: 1 },
      { id: 'b', n: 1 }
    ]
    const after = reuseUnchangedRows(
      before,
      [
        { id: 'b', n: 2 },
        { id: 'a', n: 1 }
      ],
      row => row.id
    )
    expect(after[1]).toBe(before[0])
    expect(after[0]).toEqual({ id: 'b', n: 2 })
    expect(after[0]).not.toBe(before[1])
  })
})

describe('block search', () => {
  const { blocks } = slices.chain
  it('finds blocks by height, hash prefix and proposer name, newest first', () => {
    expect(matchingBlocks(blocks, '5').every(b => b.height === 5)).toBe(true)
    expect(matchingBlocks(blocks, '5').length).toBeGreaterThan(0)
    expect(matchingBlocks(blocks, blocks[0]!.hash.slice(0, 10))).toEqual([blocks[0]])
    const byName = matchingBlocks(blocks, 'moth')
    expect(byName.length).toBeGreaterThan(0)
    expect(byName.every(b => b.proposerName === 'Moth-42')).toBe(true)
    expect(byName.map(b => b.height)).toEqual(byName.map(b => b.height).toSorted((a, b) => b - a))
  })
  it('lists the blocks that a proposer won and omits its losing (stale) blocks', () => {
    const { proposer } = blocks.find(({ status }) => status === 'final')!
    const sent = blocks.filter(block => block.proposer === proposer)
    const lost = { ...sent[0]!, hash: 'ff', height: 900, status: 'stale' as const }
    expect(blocksWonBy([...blocks, lost], proposer)).toEqual(
      sent.filter(({ status }) => status === 'final' || status === 'notarised').toSorted((a, b) => b.height - a.height)
    )
    expect(blocksWonBy(blocks, 'nobody')).toEqual([])
  })
  it('does not treat a two-character query as a hash prefix', () =>
    expect(matchingBlocks(blocks, blocks[0]!.hash.slice(0, 2)).some(b => b === blocks[0])).toBe(
      blocks[0]!.hash.startsWith(String(blocks[0]!.height))
    ))
})

describe('inviteRelays', () => {
  const info = (relays: NodeInfoView['relays']): NodeInfoView => ({ ...slices.info, relays })
  it('lists connected relays first and omits failed and duplicate relays', () => {
    const relays = inviteRelays(
      ['/link', '/dead'],
      ['/server'],
      info([
        { address: '/dead', state: 'failed', error: 'x' },
        { address: '/works', state: 'connected', error: null },
        { address: '/server', state: 'connecting', error: null }
      ])
    )
    expect(relays).toEqual(['/works', '/server', '/link'])
  })
  it('limits the number of relays so that the invitation link fits in a QR code', () =>
    expect(
      inviteRelays(
        Array.from({ length: 40 }, (_, i) => `/${i}`),
        [],
        null
      )
    ).toHaveLength(MAX_ROOM_RELAYS))
})
