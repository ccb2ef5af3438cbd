import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Mirror, UNCONFIRMED_MS } from './mirror.svelte.ts'

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

/** A setting whose requests the test settles, in any order. */
function setting() {
  const requests = []
  const mirror = new Mirror(
    () => 'a',
    () => new Promise(resolve => requests.push(resolve))
  )
  return { mirror, requests }
}

it('shows a choice while it is on its way, and the host’s setting once it has failed', async () => {
  const { mirror, requests } = setting()
  const sent = mirror.choose('b')
  expect(mirror.get()).toBe('b')
  requests[0](false)
  await sent
  expect(mirror.get()).toBe('a')
})

it('does not wait for a request that hangs', () => {
  const { mirror } = setting()
  void mirror.choose('b')
  vi.advanceTimersByTime(UNCONFIRMED_MS)
  expect(mirror.get()).toBe('a')
})

it('keeps a later choice when an earlier one is answered', async () => {
  const { mirror, requests } = setting()
  const first = mirror.choose('b')
  void mirror.choose('c')
  requests[0](false)
  await first
  expect(mirror.get()).toBe('c')
})
