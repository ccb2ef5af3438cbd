import { describe, expect, it } from 'vitest'
import { recentEvents } from './recentEvents'

const me = { publicKey: 'me', name: 'Moth-42' }
const events = overrides =>
  overrides.map((event, i) => ({ seq: i, at: i, height: i, hash: `h${i}`, agents: ['fern'], text: '', ...event }))
const texts = (overrides, agents = [], now = 0) =>
  recentEvents(events(overrides), me, { hash: 'head' }, agents, now).map(({ text }) => text)

describe('recent events near the headline', () => {
  it('lists the node’s latest winning block and the latest event of each other agent', () => {
    expect(
      texts([
        { kind: 'joined', agents: ['wren'], text: 'Wren-88 joined.' },
        { kind: 'won', agents: ['me'] },
        { kind: 'joined', text: 'Fern-7 joined.' },
        { kind: 'won', agents: ['me'] },
        { kind: 'social', text: '#4: Fern-7 publishes a meme (text): “Hi Moth-42”.' }
      ])
    ).toEqual(['Fern-7 publishes a meme (text): “Hi Moth-42”.', 'Your block #3 won.', 'Wren-88 joined.'])
  })
  it('calls the user “you” in recent events, and omits events about the head block, reactions and the user’s own actions', () => {
    expect(
      texts([
        { kind: 'social', text: '#0: Fern-7 proposes an alliance to Moth-42.' },
        { kind: 'social', text: '#1: Fern-7 reacts to a meme: love.', aside: true },
        { kind: 'social', agents: ['me'], text: '#2: Moth-42 publishes a meme (text).' },
        { kind: 'final', text: 'Block #3 is final.' },
        { kind: 'won', agents: ['me'], hash: 'head' },
        { kind: 'no-quorum', agents: [] }
      ])
    ).toEqual(['Fern-7 proposes an alliance to you.'])
  })
  it('drops a departure after a minute, or as soon as the agent is back', () => {
    const departure = [{ kind: 'left', text: 'Fern-7 no longer votes.' }]
    expect(texts(departure, [{ publicKey: 'fern', status: 'left' }])).toHaveLength(1)
    expect(texts(departure, [{ publicKey: 'fern', status: 'left' }], 61_000)).toEqual([])
    expect(texts(departure, [{ publicKey: 'fern', status: 'active' }])).toEqual([])
  })
  it.each([
    ['Moth-42 2 accepts an alliance.', 'Moth-42 2 accepts an alliance.'],
    ['Fern-7 proposes an alliance to Moth-421.', 'Fern-7 proposes an alliance to Moth-421.'],
    [
      'Moth-42 2 proposes an alliance to Old Moth-42, Moth-42, Wren-88.',
      'Moth-42 2 proposes an alliance to Old Moth-42, you, Wren-88.'
    ]
  ])('keeps another agent’s name intact when it contains the user’s name, in the event “%s”', (sentence, expected) => {
    expect(texts([{ kind: 'social', text: `#0: ${sentence}` }])).toEqual([expected])
  })
})
