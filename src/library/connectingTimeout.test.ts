import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { ConnectionView } from '#shared/views/status'
import { MAX_CONNECTING_MS, startConnectingTimeout } from './connectingTimeout.ts'

beforeEach(() => void vi.useFakeTimers({ now: 0 }))
afterEach(() => void vi.useRealTimers())

it.each<[ConnectionView['state'], number, number]>([
  ['connected', 0, 15_000],
  ['connected', 10_000, 25_000],
  ['connected', 30_000, 60_000],
  ['server-unreachable', 2000, 15_000],
  ['websocket-blocked', 40_000, 40_000],
  ['connecting', 0, MAX_CONNECTING_MS]
])('ends a wait of 15 s for a node that is %s from %i ms on at %i ms', (later, from, expected) => {
  const ends: number[] = []
  const status = () => ({ connection: { state: Date.now() < from ? 'connecting' : later, message: '' } })
  startConnectingTimeout(status, 15_000, () => ends.push(Date.now()))
  vi.runAllTimers()
  expect(ends).toEqual([expect.closeTo(expected, -1)])
})
