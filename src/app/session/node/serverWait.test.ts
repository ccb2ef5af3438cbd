import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ServerWait } from './serverWait.svelte.ts'

const OWN = { cause: 'unavailable', kind: 'own', address: 'host', status: 502 } as const
const DEFAULT_ROOM = { ...OWN, kind: 'default-room' } as const

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('waits without limit, until the user skips the server or cancels the start', () => {
  const wait = new ServerWait()
  const keepWaiting = wait.begin(false, () => true)
  vi.advanceTimersByTime(3_600_000)
  expect([keepWaiting(DEFAULT_ROOM), wait.problem]).toEqual([true, DEFAULT_ROOM])
  wait.skip()
  expect([keepWaiting(DEFAULT_ROOM), wait.problem]).toEqual([false, null])
  expect(wait.begin(false, () => false)(OWN)).toBe(false)
})

it('lets a room link go ahead: at once without the default room, and soon without the page’s server', () => {
  const keepWaiting = new ServerWait().begin(true, () => true)
  expect([keepWaiting(DEFAULT_ROOM), keepWaiting(OWN)]).toEqual([false, true])
  vi.advanceTimersByTime(60_000)
  expect(keepWaiting(OWN)).toBe(false)
})
