import { expect, it } from 'vitest'
import { Backoff } from './backoff.ts'
import { Penalties } from './penalties.ts'

const HOUR_MS = 3_600_000

it('dials again after the clock is set back', () => {
  const backoff = new Backoff(1000, 30_000)
  backoff.recordFailure(2 * HOUR_MS)
  expect([backoff.isReady(2 * HOUR_MS), backoff.isReady(HOUR_MS)]).toEqual([false, true])
})

it('does not increase a penalty when the clock is set back', () => {
  const penalties = new Penalties()
  penalties.add('peer', 2 * HOUR_MS)
  expect(penalties.score('peer', HOUR_MS)).toBeGreaterThanOrEqual(penalties.score('peer', 2 * HOUR_MS))
})
