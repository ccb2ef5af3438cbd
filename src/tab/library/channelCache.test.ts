import 'fake-indexeddb/auto'
import { deleteDB, openDB } from 'idb'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { withChannelCache } from './channelCache'

const TEXTS = ['zero', 'one', 'two']
const messages = (from: number, to: number, texts = TEXTS) =>
  texts.map((text, index) => ({ index, text })).slice(from, to)

beforeEach(() => Promise.all(['quorumble', 'quorumble-channels'].map(name => deleteDB(name))))

/** Stores a run as release 0.6.0 did. */
async function storeOldRun(from: number, length: number, texts = TEXTS): Promise<void> {
  const db = await openDB('quorumble-channels', 1, {
    upgrade(upgrading) {
      upgrading.createObjectStore('runs')
      upgrading.createObjectStore('channels', { keyPath: 'key' })
    }
  })
  const cursor = { openedAt: 1, length, digest: 'ab', height: 5 }
  await db.put('runs', { messages: messages(from, length, texts), cursor }, ['room/a', length])
  db.close()
}

async function storedLength(): Promise<number | undefined> {
  const db = await openDB('quorumble-channels', 1)
  const runs = await db.getAll('runs').finally(() => db.close())
  return runs.at(-1)?.cursor.length
}

/** Opens a channel in a new tab, and returns what it has read and the messages from which it has asked. */
async function visit({ signs = true, isPruned = false, length = 3, channel = 'a' } = {}) {
  const asked: number[] = []
  const read = withChannelCache('room', async (_channel, cursor) => {
    asked.push(cursor.length)
    if (cursor.serverSigns && !signs) return { ok: false, code: 'signatures-unavailable' }
    if (isPruned && cursor.length === 0) return { ok: false, code: 'channel-pruned' }
    const signaturesChecked = signs && cursor.signaturesChecked
    const next = { openedAt: 1, length, digest: 'ab', height: 9, signaturesChecked, serverSigns: signs }
    return { ok: true, value: { messages: messages(cursor.length, length), cursor: next, progress: null } }
  })
  const step = await read(channel, null, -1)
  if (!step.ok) return { code: step.code }
  await vi.waitFor(async () => expect(await storedLength()).toBe(length), { timeout: 10_000 })
  return { texts: step.value.messages.map(({ text }) => text), checked: step.value.cursor.signaturesChecked, asked }
}

it('keeps checked messages checked over a reload, and fetches only new ones', async () => {
  await visit({ length: 2 })
  expect(await visit()).toEqual({ texts: TEXTS, checked: true, asked: [2] })
})

it.each(['a', 'another'])('remembers over a reload that the server supplies signatures (channel %s)', async channel => {
  await visit()
  expect(await visit({ signs: false, channel })).toEqual({ code: 'signatures-unavailable' })
})

describe('messages that release 0.6.0 has stored', () => {
  it('are used, as unchecked, while the server is of that release too', async () => {
    await storeOldRun(0, 2)
    expect(await visit({ signs: false })).toEqual({ texts: TEXTS, checked: false, asked: [2] })
  })

  it('are replaced by checked ones when the server has been upgraded', async () => {
    await storeOldRun(0, 1, ['forged'])
    expect(await visit({ length: 1 })).toEqual({ texts: ['zero'], checked: true, asked: [1, 0] })
    await vi.waitFor(async () => expect(await visit()).toMatchObject({ texts: TEXTS, checked: true }))
    expect(await visit()).toEqual({ texts: TEXTS, checked: true, asked: [3] })
  })

  it('are used, as unchecked, if the server has pruned them', async () => {
    await storeOldRun(0, 2)
    expect(await visit({ isPruned: true })).toMatchObject({ texts: TEXTS, checked: false })
  })

  it('do not become checked by following checked ones', async () => {
    await visit({ length: 2 })
    await storeOldRun(2, 3)
    expect(await visit({ isPruned: true })).toMatchObject({ texts: TEXTS, checked: false })
  })
})
