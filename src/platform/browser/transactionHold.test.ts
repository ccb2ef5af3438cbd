import 'fake-indexeddb/auto'
import { afterEach, expect, it, vi } from 'vitest'
import { NO_OWNER_RECORD } from '../../node/storage/store/backendStore'
import { openIdbStore } from './idbStore'
import { HOLD_MS, holdTransactions } from './transactionHold'

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

it('finishes running transactions before the page unloads, and delays new ones until the hold ends', async () => {
  const store = await openIdbStore('ab'.repeat(32), 0, {
    openWatermark: async () => null,
    ownerRecord: NO_OWNER_RECORD
  })
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction')
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  const running = store.range(1, 1)
  let hasFinished = false
  void running.then(() => (hasFinished = true))
  await holdTransactions()
  await vi.advanceTimersByTimeAsync(0)
  expect(hasFinished).toBe(true)
  transaction.mockClear()
  const read = store.range(1, 1)
  await vi.advanceTimersByTimeAsync(HOLD_MS - 1)
  expect(transaction).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(await read).toEqual([])
  await store.close()
})
