import 'fake-indexeddb/auto'
import { afterEach, expect, it, vi } from 'vitest'
import { EMPTY_BATCH } from '#node/ports'
import { NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import { openIdbStore } from './idbStore.ts'
import { openPlotFolder } from './plotFolder.ts'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** Counts the transactions that start from now on, and the most that are in flight at once. */
function countTransactions() {
  const count = { total: 0, inFlight: 0, peak: 0 }
  const start = IDBDatabase.prototype.transaction
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...args) {
    const tx = start.apply(this, args)
    count.total++
    count.peak = Math.max(count.peak, ++count.inFlight)
    for (const end of ['complete', 'abort']) tx.addEventListener(end, () => count.inFlight--)
    return tx
  })
  return count
}

it('runs concurrent requests to a node’s database one at a time, and finishes them before it closes', async () => {
  const store = await openIdbStore('ab'.repeat(32), 0, { openWatermark: null, ownerRecord: NO_OWNER_RECORD })
  const count = countTransactions()
  await Promise.all([store.range(1, 1), store.commit(EMPTY_BATCH), store.usage(), store.range(2, 1)])
  await Promise.all([store.range(1, 1), store.range(2, 1), store.close()])
  expect(count).toEqual({ total: 6, inFlight: 0, peak: 1 })
})

it('runs concurrent requests to plots in IndexedDB one at a time', async () => {
  vi.stubGlobal('navigator', {})
  const folder = await openPlotFolder(new Uint8Array(32))
  const file = await folder.open('a.plot')
  const count = countTransactions()
  await Promise.all([file.write(0, Uint8Array.of(1)), file.read(0, 1), file.size(), folder.names(), folder.remove('b')])
  expect(count).toEqual({ total: 5, inFlight: 0, peak: 1 })
})
