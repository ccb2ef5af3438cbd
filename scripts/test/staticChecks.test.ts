import { expect, it, vi } from 'vitest'
import { runCheck } from './staticChecks.ts'

const PASSES = { ok: true, timedOut: false, seconds: 1, output: '' }
const FAILS = { ...PASSES, ok: false }
const HANGS = { ...FAILS, timedOut: true }

it.each([
  ['a tool that hangs once gives its verdict at the second start', [HANGS, PASSES], { ok: true, seconds: 2 }],
  ['a tool that hangs twice fails', [HANGS, HANGS, PASSES], { ok: false, timedOut: true, seconds: 2 }],
  ['a tool that fails is not started again', [FAILS, PASSES], { ok: false, seconds: 1 }]
])('%s', async (_, results, expected) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  expect(await runCheck('unused', () => Promise.resolve(results.shift()!))).toMatchObject(expected)
  log.mockRestore()
})
