import { afterEach, expect, it, vi } from 'vitest'
import { machineSlowdown, scaledTimeout } from './timeouts.mjs'

afterEach(() => vi.unstubAllEnvs())

it('measures the slowdown if it is not set, stores it in the environment, and never shortens a timeout', () => {
  vi.stubEnv('QUORUMBLE_PACE', undefined)
  const measured = machineSlowdown()
  expect(measured).toBeGreaterThanOrEqual(1)
  expect(Number(process.env.QUORUMBLE_PACE)).toBe(measured)
  expect(scaledTimeout(1000)).toBeGreaterThanOrEqual(1000)
})

it('multiplies a timeout by the slowdown and the contention factor', () => {
  vi.stubEnv('QUORUMBLE_PACE', '2.5')
  expect(scaledTimeout(1001)).toBe(7508)
})
