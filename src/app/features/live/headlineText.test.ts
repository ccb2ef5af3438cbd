import { describe, expect, it } from 'vitest'
import { liveNodes } from './ringLayout'
import { FakeNetwork } from '../../testing/fakeBackend'
import { headlineText, countReachableNodes, type HeadlineFacts } from './headlineText'

const network = new FakeNetwork(5)
const { agents, peers, status, chain } = network.slices()
const head = chain.blocks.at(-1)!
const own = agents.find(({ mine }) => mine)!
const headline = (change: Partial<HeadlineFacts> = {}) =>
  headlineText({
    status,
    head,
    nodes: liveNodes(agents, peers, status),
    peers,
    hasSent: false,
    hasMeme: false,
    events: [],
    ...change
  })

describe('Live screen headline', () => {
  it('reports the node’s vote for the winning block', () =>
    expect(headline({ head: { ...head, voted: true } })).toBe('You voted for Moth-42’s block, and it won.'))
  it('does not report a vote that the node did not cast', () => {
    expect(headline()).toBe('Moth-42’s block won.')
    expect(headline({ hasSent: true })).toBe('You proposed a block, but Moth-42’s block won.')
  })
  it('reports that the node’s own block won, and mentions its meme', () => {
    const mine = { ...head, proposer: own.publicKey, voted: true as const }
    expect(headline({ head: mine })).toBe('Your block won.')
    expect(headline({ head: mine, hasMeme: true })).toBe('Your block won, and it carries your meme.')
  })
  it('does not call a block the winner if it is tentative (built without a quorum)', () => {
    expect(headline({ head: { ...head, status: 'tentative', voted: true } })).toBe(
      'Moth-42’s block is waiting for votes.'
    )
    expect(headline({ head: { ...head, status: 'tentative', proposer: own.publicKey } })).toBe(
      'Your block is waiting for votes.'
    )
  })
  it('gives the headline to an answer to the user for two blocks', () => {
    const text = '#7: Fern loved your meme: “Superb.”'
    const answer = (age: number) => [
      {
        seq: 1,
        at: 0,
        kind: 'social',
        text,
        height: head.height - age,
        hash: '',
        agents: ['fern'],
        mine: true
      } as const
    ]
    expect([0, 1, 2].map(age => headline({ events: answer(age) as never }))).toEqual([
      'Fern loved your meme.',
      'Fern loved your meme.',
      'Moth-42’s block won.'
    ])
  })
  it('reports that a light node verified the block', () =>
    expect(headline({ status: { ...status, role: 'light' } })).toBe('You verified that Moth-42’s block is final.'))
  it('says who is online instead of whose block won when at most one other node is online', () => {
    const few = agents.map(agent => ({ ...agent, online: agent === agents[0] }))
    expect(headline({ nodes: liveNodes(few, peers, status) })).toBe('You and Moth-42 are here.')
    expect(headline({ nodes: [], peers: [] })).toBe('Only you are here now.')
  })
  it('reports that the user has cut this node off from its peers', () =>
    expect(headline({ peers: peers.map(peer => ({ ...peer, cut: true })) })).toBe(
      'You are cut off from the other nodes.'
    ))
})

it('counts only online nodes as reachable, and counts zero when this node has no connection', () => {
  const nodes = liveNodes(
    agents.map((agent, i) => ({ ...agent, online: i < 2 })),
    peers,
    status
  )
  const awake = agents.slice(0, 2).filter(({ mine }) => !mine).length
  expect(peers.length).toBeGreaterThan(awake)
  expect(countReachableNodes(nodes, peers)).toBe(awake)
  expect(countReachableNodes(nodes, [])).toBe(0)
})
