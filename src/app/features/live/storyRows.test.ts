import { expect, it } from 'vitest'
import { storyRows } from './storyRows'

const events = overrides => overrides.map((event, i) => ({ seq: i, height: i, agents: [], ...event }))
const keys = rows => rows.map(({ key }) => key)

it('keeps what concerns the user apart, and leaves out routine blocks and all but the latest lost turn', () => {
  const { yours, room } = storyRows(
    events([
      { kind: 'social', topic: 'offer', mine: true },
      { kind: 'lost', topic: 'heldBack', mine: true },
      { kind: 'social', topic: 'meme', mine: true },
      { kind: 'social', topic: 'reaction', mine: true, aside: true },
      { kind: 'lost', topic: 'heldBack', mine: true },
      { kind: 'final', topic: 'heldBack' },
      { kind: 'final' },
      { kind: 'won' },
      { kind: 'social', topic: 'broken' },
      { kind: 'warning', height: null }
    ]),
    [
      { id: 'theirs', height: 7, mine: false },
      { id: 'own', height: 2, mine: true }
    ] as never
  )
  expect(keys(yours)).toEqual(['own', '0', '4'])
  expect(keys(room)).toEqual(['9', '8', 'theirs', '5'])
})

it('replaces an offer with its answer, but not a later offer between the same agents', () => {
  const between = (topic: string, ...agents: string[]) => ({ kind: 'social', topic, agents })
  const story = [between('offer', 'a', 'b'), between('offer', 'a', 'c'), between('declined', 'b', 'a')]
  expect(keys(storyRows(events([...story, between('offer', 'b', 'a')]), []).room)).toEqual(['3', '2', '1'])
})
