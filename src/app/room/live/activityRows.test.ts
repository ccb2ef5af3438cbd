import { expect, it } from 'vitest'
import { activityRows, MAX_ACTIVITY_ROWS, type ActivityFilter } from './activityRows.ts'

const NOTHING = { events: [], memes: [], transactions: [], receipts: [], poll: null, me: 'me', toldHeights: [] }
const events = (overrides: object[]) =>
  overrides.map((event, i) => ({ seq: i, at: i, height: i, text: '', agents: [], ...event }))
const keys = (activity: object, filter: ActivityFilter = 'all') =>
  activityRows({ ...NOTHING, ...activity }, filter).map(({ key }) => key)

it('leaves out routine blocks, reactions and all but the latest lost turn, and can show only the user’s rows', () => {
  const activity = {
    events: events([
      { kind: 'social', topic: 'offer', mine: true, agents: ['me', 'fern'] },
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
    memes: [
      { id: 'theirs', height: 7, mine: false },
      { id: 'own', height: 2, mine: true }
    ]
  }
  expect(keys(activity)).toEqual(['9', '8', 'theirs', '5', '4', 'own', '0'])
  expect(keys(activity, 'mine')).toEqual(['4', 'own', '0'])
  expect(keys({ ...activity, toldHeights: [4] }, 'mine')).toEqual(['own', '0'])
})

it('shows only the latest report on catching up, and none on the node’s start', () =>
  expect(keys({ events: events([{ kind: 'sync' }, { kind: 'sync' }, { kind: 'sync', height: null }]) })).toEqual(['1']))

it('replaces an offer with its answer, but not a later offer between the same agents', () => {
  const between = (topic: string, ...agents: string[]) => ({ kind: 'social', topic, agents })
  const story = [between('offer', 'a', 'b'), between('offer', 'a', 'c'), between('declined', 'b', 'a')]
  expect(keys({ events: events([...story, between('offer', 'b', 'a')]) })).toEqual(['3', '2', '1'])
})

it('keeps a pending payment on top of a busy room, and leaves an offer to the user to its pinned row', () => {
  const offered = { kind: 'social', topic: 'offer', mine: true, agents: ['fern', 'me'] }
  const rows = keys({
    events: events([...Array.from({ length: 200 }, () => ({ kind: 'joined' })), offered]),
    transactions: [{ id: 'payment', status: 'pending', transaction: { kind: 'transfer', fields: {} } }]
  })
  expect(rows.slice(0, 2)).toEqual(['payment', '199'])
  expect(rows).toHaveLength(MAX_ACTIVITY_ROWS)
})

it('lists a final payment at its block and a failed one where it was sent, but no other transaction', () => {
  const transaction = { kind: 'transfer', fields: {} }
  const transactions = [
    { id: 'final', status: 'final', height: 2, transaction },
    { id: 'failed', status: 'dropped', submittedAt: 0.5, transaction },
    { id: 'agent', status: 'final', height: 1, transaction, byAgent: true },
    { id: 'meme', status: 'final', height: 1, transaction: { kind: 'meme' } }
  ]
  const joins = events([0, 1, 2, 3].map(() => ({ kind: 'joined' })))
  expect(keys({ events: joins, transactions })).toEqual(['3', 'final', '2', '1', 'failed', '0'])
})

it('lists a received payment and an ended poll at their blocks, and the payment among the user’s rows', () => {
  const joins = events([0, 1, 2].map(() => ({ kind: 'joined' })))
  const activity = { events: joins, receipts: [{ id: 'received', height: 1 }], poll: { until: 2 } }
  expect(keys(activity)).toEqual(['poll', '2', 'received', '1', '0'])
  expect(keys(activity, 'mine')).toEqual(['received'])
})

it('shows only the latest of a repeated line, so that other news stays in the list', () => {
  const trouble = Array.from({ length: 40 }, (_, i) => [
    { kind: 'reorg', text: i % 2 === 0 ? 'One block was replaced.' : '2 blocks were replaced.' },
    { kind: 'warning', text: `Rejected block #${i}.` },
    { kind: 'social', topic: 'declined', agents: ['a', 'b'] }
  ]).flat()
  const news = [{ kind: 'joined' }, { kind: 'warning', text: 'The disk is full.' }]
  const cheats = ['a', 'b'].map(key => ({ kind: 'evidence', text: 'Bot-1 signed twice.', agents: [key] }))
  expect(keys({ events: events([...news, ...cheats, ...trouble]) })).toEqual(['123', '122', '121', '3', '2', '1', '0'])
})

it('still tells a newcomer that has caught up about its snapshot', () => {
  const sync = [{ kind: 'sync' }, { kind: 'sync', topic: 'snapshot' }, { kind: 'sync' }, { kind: 'sync' }]
  expect(keys({ events: events(sync) })).toEqual(['3', '1'])
})
