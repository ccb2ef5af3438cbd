import 'fake-indexeddb/auto'
import { deleteDB, openDB } from 'idb'
import { beforeEach, expect, it, vi } from 'vitest'
import { withChannelCache } from './channelCache.ts'

const TEXTS = ['zero', 'one', 'two']
const messages = (from: number, to: number, texts = TEXTS) =>
  texts.map((text, index) => ({ index, text })).slice(from, to)

beforeEach(() => Promise.all(['quorumble', 'quorumble-channels'].map(name => deleteDB(name))))

/** Stores a run as earlier releases did. Release 0.6.0 wrote no `signaturesChecked`. */
async function storeOldRun(from: number, length: number, texts = TEXTS, fields = {}): Promise<void> {
  const db = await openDB('quorumble-channels', 1, {
    upgrade(upgrading) {
      upgrading.createObjectStore('runs')
      upgrading.createObjectStore('channels', { keyPath: 'key' })
    }
  })
  const cursor = { openedAt: 1, length, digest: 'ab', height: 5, ...fields }
  await db.put('runs', { messages: messages(from, length, texts), cursor }, ['room/a', length])
  db.close()
}

async function storedLength(): Promise<number | undefined> {
  const db = await openDB('quorumble-channels', 1)
  const runs = await db.getAll('runs').finally(() => db.close())
  return runs.at(-1)?.cursor.length
}

/** Opens a channel in a new tab, and returns what it has read and the messages from which it has asked. */
async function visit({ isPruned = false, length = 3 } = {}) {
  const asked: number[] = []
  const read = withChannelCache('room', async (_channel, cursor) => {
    asked.push(cursor.length)
    if (isPruned && cursor.length === 0) return { ok: false, code: 'channel-pruned' }
    const next = { openedAt: 1, length, digest: 'ab', height: 9 }
    return { ok: true, value: { messages: messages(cursor.length, length), cursor: next, progress: null } }
  })
  const step = await read('a', null, -1)
  if (!step.ok) return { code: step.code }
  await vi.waitFor(async () => expect(await storedLength()).toBe(length), { timeout: 10_000 })
  return { texts: step.value.messages.map(({ text }) => text), asked }
}

it('keeps messages over a reload, and fetches only new ones', async () => {
  await visit({ length: 2 })
  expect(await visit()).toEqual({ texts: TEXTS, asked: [2] })
})

it('keeps the checked messages of release 0.9.0, even if the server has pruned them', async () => {
  await storeOldRun(0, 2, TEXTS, { signaturesChecked: true, serverSigns: true })
  expect(await visit({ isPruned: true })).toEqual({ texts: TEXTS, asked: [2] })
})

it.each([{}, { signaturesChecked: false }])('never uses messages that were stored with %o', async fields => {
  await storeOldRun(0, 1, ['forged'], fields)
  expect(await visit({ isPruned: true })).toEqual({ code: 'channel-pruned' })
  expect(await visit({ length: 2 })).toEqual({ texts: ['zero', 'one'], asked: [0] })
  await storeOldRun(2, 3, ['zero', 'one', 'forged'], fields)
  expect(await visit()).toEqual({ texts: TEXTS, asked: [2] })
})
