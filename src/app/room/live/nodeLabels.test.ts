import { expect, it } from 'vitest'
import { commonText } from '../../i18n/index.ts'
import { explainRanking } from '../../i18n/room/rankingExplanations.ts'
import { NodeState } from '../../session/nodeState.svelte.ts'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { familyText } from '../../ui/familyText.ts'
import { shouldAnnounce } from './feedEvents.ts'
import { liveNodes } from './ringLayout.ts'
import { proposerLabel } from './stripBlocks.ts'

const { agents, peers, status } = new FakeNetwork(5).slices()
const server = agents[0]!.publicKey

it('remembers that a peer is a server after its connection has closed', async () => {
  const view = new NodeState()
  const linked = peers.map(peer => (peer.publicKey === server ? { ...peer, transport: 'websocket' as const } : peer))
  for (const each of [linked, []])
    view.apply({ version: 1, slices: { peers: each }, events: [], pulses: [], droppedPulses: 0 })
  await expect.poll(() => [[...view.servers], view.peers]).toEqual([[server], []])
})

it('labels the server, the nodes of this tab and the server’s bots', () => {
  const named = agents.map((agent, i) => (i === 3 ? { ...agent, name: 'Practice-1', isBot: true } : agent))
  const nodes = liveNodes(named, peers, status, { servers: new Set([server]), inTab: [agents[2]!.publicKey] })
  const kinds = named.map(({ publicKey }) => nodes.find(node => node.publicKey === publicKey)!.kind)
  expect(kinds).toEqual(['server', null, 'bot', 'bot', null])
})

it('calls the server the server until its name is known', () => {
  const label = (names: [string, string][], proposerName: string) =>
    proposerLabel({ servers: new Set([server]), names: new Map(names) }, { proposer: server, proposerName } as never)
  expect([label([], 'agent 128720'), label([[server, 'Lighthouse']], 'Lighthouse')]).toEqual([
    'The server',
    'Lighthouse'
  ])
})

it('marks every other node as out of reach once the user has cut all links, including those without a link', () => {
  const nodes = liveNodes(agents, [{ ...peers[0]!, cut: true }], status)
  expect(nodes.map(({ mine, cut }) => mine !== cut)).toEqual(agents.map(() => true))
})

it('gives the votes out of all votes, and the quorum separately', () =>
  expect([commonText.now.votes(0, 5), commonText.now.needed(4)]).toEqual(['0 of 5 votes', '4 needed']))

it('uses neither "midnight" nor "ticket" on the first screen and on Live', () => {
  const { first, only, fallback, clock, emptyIn, willPropose } = familyText({
    family: 'midnight',
    mode: 'lowestHash'
  })
  const stories = [first('Fern', false, 7), only('Fern', false), fallback('Fern', false, 'Moth')]
  const texts = [
    commonText.now.heading,
    commonText.now.lead(5),
    commonText.now.joinNote,
    ...stories,
    ...clock,
    emptyIn('0:01'),
    willPropose
  ]
  expect(texts.join(' ')).not.toMatch(/midnight|ticket/i)
})

it.each(['lowestHash', 'vrf', 'firstToQuorum'])(
  'does not claim that all nodes always propose at the same time in the mode %s',
  mode => {
    const { rule } = familyText({ family: 'midnight', mode })
    expect(rule).not.toContain('same time')
    expect(explainRanking({ family: 'midnight', mode }, true)).toContain('take turns')
  }
)

it('shows no toast for a fork', () => {
  const event = { seq: 1, at: 0, text: '', height: 1, hash: null, agents: [] }
  expect((['reorg', 'no-quorum'] as const).map(kind => shouldAnnounce({ ...event, kind }, 1))).toEqual([false, true])
})
