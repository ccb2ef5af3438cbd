import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { ApiResult } from '#shared/apiResult'
import { awaitProof } from './awaitProof.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Answers with each failure in turn, and then with a file. */
async function outcome(codes: string[], keepWaiting: () => boolean) {
  const prove = async (): Promise<ApiResult<string>> => {
    const code = codes.shift()
    return code === undefined ? { ok: true, value: 'file' } : { ok: false, code, message: '' }
  }
  const result = awaitProof(prove, keepWaiting)
  await vi.runAllTimersAsync()
  return result
}

it('asks again until the block can be proved', async () => {
  expect(await outcome(['nothing-final', 'not-yet', 'not-yet'], () => true)).toEqual({ ok: true, value: 'file' })
})

it('reports a failure that waiting cannot cure', async () => {
  expect(await outcome(['not-yet', 'too-old'], () => true)).toMatchObject({ code: 'too-old' })
})

it('stops when the proof is no longer wanted', async () => {
  expect(await outcome(['not-yet'], () => false)).toMatchObject({ code: 'not-yet' })
})
