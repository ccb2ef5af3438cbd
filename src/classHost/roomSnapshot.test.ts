import { expect, it } from 'vitest'
import { roomSnapshotOf, votesToResume } from './roomSnapshot.ts'

it.each([
  ['anchored', 32, 0],
  ['proven', 6, 3],
  ['proven', 32, 21],
  ['none', 32, 22],
  ['proven', 3e12, 2e12 - 1]
] as const)('a paused room with %s recovery and %i votes resumes with %i (R14)', (recovery, total, votes) =>
  expect(votesToResume(recovery, total)).toBe(votes)
)

it.each([
  ['its own seated anchor', 'seated', true, { isHostAnchor: true, recovery: 'anchored' }],
  ['another server as its anchor', 'awaited', false, { isHostAnchor: false, anchor: 'seated' }],
  ['an anchor that has no seat yet', 'handed-over', true, { isHostAnchor: false, recovery: 'proven' }]
])('describes a room with %s', (_, anchor, mine, expected) => {
  const room = { recovery: 'anchored', authority: { mine }, terms: {} }
  const node = { status: () => ({ anchor, room, paused: null }) }
  expect(roomSnapshotOf(node, [], '', 0)).toMatchObject(expected)
})
