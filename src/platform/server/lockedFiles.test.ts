import { renameSync } from 'node:fs'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { renameWithRetrySync, retryWhileLocked } from './lockedFiles.ts'

vi.mock('node:fs', () => ({ renameSync: vi.fn() }))

const failure = (code: string): Error => Object.assign(new Error(code), { code })

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

async function outcomeOf(operation: () => Promise<string>): Promise<unknown> {
  const outcome = retryWhileLocked(operation).catch((error: unknown) => error)
  await vi.runAllTimersAsync()
  return outcome
}

it.each(['EPERM', 'EBUSY', 'EACCES'])('repeats an operation until %s has passed', async code => {
  const operation = vi.fn().mockResolvedValue('done')
  operation.mockRejectedValueOnce(failure(code)).mockRejectedValueOnce(failure(code))
  expect(await outcomeOf(operation)).toBe('done')
})

it('gives up on a lock that lasts', async () => {
  expect(await outcomeOf(() => Promise.reject(failure('EBUSY')))).toMatchObject({ code: 'EBUSY' })
})

it('does not repeat an operation that fails for another reason', async () => {
  const operation = vi.fn().mockRejectedValue(failure('ENOSPC'))
  expect(await outcomeOf(operation)).toMatchObject({ code: 'ENOSPC' })
  expect(operation).toHaveBeenCalledOnce()
})

it('repeats a synchronous rename too', () => {
  vi.mocked(renameSync).mockImplementationOnce(() => {
    throw failure('EPERM')
  })
  renameWithRetrySync('from', 'to')
  expect(renameSync).toHaveBeenCalledTimes(2)
})
