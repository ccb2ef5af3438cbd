import { describe, expect, it } from 'vitest'
import { recentEvents } from './recentEvents'

const events = overrides =>
  overrides.map((event, i) => ({ seq: i, at: i, height: i, hash: `h${i}`, agents: ['fern'], text: '', ...event }))
const texts = (overrides, agents = [], now = 0) =>
  recentEvents(events(overrides), agents, meme => meme !== 'hidden', now).map(({ text }) => text)

describe('recent events near the headline', () => {
  it('lists the node’s latest winning block and the latest event of each other agent', () => {
    expect(
      texts([
        { kind: 'joined', agents: ['wren'], text: 'Wren-88 joined.' },
        { kind: 'lost', topic: 'heldBack', mine: true, text: 'You lost block #1.' },
        { kind: 'joined', text: 'Fern-7 joined.' },
        { kind: 'won', agents: ['me'] },
        { kind: 'social', topic: 'meme', subject: 'a', text: '#4: Fern-7 published a meme.' }
      ])
    ).toEqual(['Fern-7 published a meme.', 'Your block #3 won.', 'Wren-88 joined.'])
  })
  it('omits routine blocks, hidden memes and reactions to the memes of others', () => {
    expect(
      texts([
        { kind: 'social', topic: 'meme', subject: 'hidden', text: '#0: Fern-7 published a meme: “Rude”.' },
        { kind: 'social', topic: 'reaction', text: '#1: Fern-7 loved Wren-88’s meme.', aside: true },
        { kind: 'final', text: 'Block #3 is final.' },
        { kind: 'no-quorum', agents: [] }
      ])
    ).toEqual([])
  })
  it('keeps an answer to the user for half a minute, however much else happens', () => {
    const answer = { kind: 'social', topic: 'reaction', mine: true, aside: true, text: '#0: Fern-7 loved your meme.' }
    const chatter = ['fern', 'a', 'b', 'c'].map(agent => ({ kind: 'social', agents: [agent], text: agent }))
    expect(texts([answer, ...chatter])).toEqual(['c', 'b', 'Fern-7 loved your meme.'])
    expect(texts([answer, ...chatter], [], 31_000)).toEqual(['c', 'b', 'a'])
  })
  it('drops a departure after a minute, or as soon as the agent is back', () => {
    const departure = [{ kind: 'left', text: 'Fern-7 no longer votes.' }]
    expect(texts(departure, [{ publicKey: 'fern', status: 'left' }])).toHaveLength(1)
    expect(texts(departure, [{ publicKey: 'fern', status: 'left' }], 61_000)).toEqual([])
    expect(texts(departure, [{ publicKey: 'fern', status: 'active' }])).toEqual([])
  })
})
