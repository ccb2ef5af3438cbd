import { afterEach, expect, it, vi } from 'vitest'
import { machineSlowdown, scaledTimeout } from './timeouts.ts'

afterEach(() => vi.unstubAllEnvs())

it('measures the machine’s slowdown factor when no environment variable provides it, and saves a factor of at least 1 in the environment', () => {
  vi.stubEnv('QUORUMBLE_PACE', undefined)
  const measured = machineSlowdown()
  expect(measured).toBeGreaterThanOrEqual(1)
  expect(Number(process.env.QUORUMBLE_PACE)).toBe(measured)
  expect(scaledTimeout(1000)).toBeGreaterThanOrEqual(1000)
})

it('multiplies a timeout by the machine’s slowdown factor and by the allowance for parallel test processes', () => {
  vi.stubEnv('QUORUMBLE_PACE', '2.5')
  expect(scaledTimeout(1001)).toBe(7508)
})
