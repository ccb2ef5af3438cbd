import 'fake-indexeddb/auto'
import { deleteDB } from 'idb'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ChannelStore } from './channelStore.ts'

const RUN = { messages: [{ index: 0 }], cursor: { openedAt: 1, length: 1, signaturesChecked: true } }

beforeEach(() => deleteDB('quorumble-channels'))
afterEach(() => void vi.restoreAllMocks())

it('still reads, and deletes the oldest channel, when it cannot write', async () => {
  const store = new ChannelStore()
  const now = vi.spyOn(Date, 'now')
  for (let channel = 0; channel < 16; channel++) {
    now.mockReturnValue(channel)
    await store.load(`${channel}`)
    store.append(`${channel}`, RUN)
  }
  expect(await store.load('15')).toEqual(RUN)
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('no room', 'QuotaExceededError')
  })
  await store.load('new')
  expect([await store.load('0'), await store.load('1')]).toEqual([null, RUN])
})
