import { expect, it } from 'vitest'
import { hasCountdown, isFinalising } from './roomProgress.ts'

const RUNNING = { role: 'full', paused: null, stalledSince: null } as const
const STALLED = { ...RUNNING, stalledSince: 1000 }
const PAUSED = { ...STALLED, paused: { since: 1000, missing: [], newcomers: 0 } }

it('reports progress only while blocks become final', () =>
  expect([RUNNING, STALLED, PAUSED].map(isFinalising)).toEqual([true, false, false]))

it('has no countdown in a paused room, nor in a stall on a node that hears no votes', () => {
  expect([RUNNING, STALLED, PAUSED].map(hasCountdown)).toEqual([true, true, false])
  expect(hasCountdown({ ...RUNNING, role: 'light' })).toBe(true)
  expect(hasCountdown({ ...STALLED, role: 'light' })).toBe(false)
  expect(hasCountdown({ ...STALLED, isFollowing: true })).toBe(false)
})
