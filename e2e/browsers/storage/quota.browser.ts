/**
 * Exceeds the small quota that the suite has given the browser, with writes of many requests. The tests run in
 * order, because Chromium and WebKit go on counting the space that a failed write has taken.
 */
import { deleteDB } from 'idb'
import { beforeAll, describe, expect, it } from 'vitest'
import { commands } from 'vitest/browser'
import { IdbOutboxStore } from '#library/browser/idbOutboxStore'
import type { OutboxEntry } from '#library/outbox/outboxStore'
import { EMPTY_BATCH } from '#node/ports'
import { NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import { openDatabase } from '#platform/browser/idbOpen'
import { openIdbStore } from '#platform/browser/idbStore'
import { openPlotFolder } from '#platform/browser/plotFolder'

declare module 'vitest/browser' {
  interface BrowserCommands {
    liftQuota(): Promise<void>
  }
}

/** The size of a block, an action or a piece of a plot. */
const ROW_BYTES = 16 * 1024
/** So many rows take more than the quota. */
const TOO_MANY = 640
/** The rows that another database holds until the tests need its space. */
const BALLAST_ROWS = 96

/** Stores rows, which are numbered from 1. */
interface Rows {
  write(from: number, count: number): Promise<unknown>
  count(): Promise<number>
}

const range = (from: number, count: number) => Array.from({ length: count }, (_, i) => from + i)

/** Random bytes, because the engines compress what they store. */
function noise(rows = 1): Uint8Array {
  const bytes = new Uint8Array(rows * ROW_BYTES)
  for (const row of range(0, rows)) crypto.getRandomValues(bytes.subarray(row * ROW_BYTES, (row + 1) * ROW_BYTES))
  return bytes
}

async function blocks(): Promise<Rows> {
  const store = await openIdbStore('ab'.repeat(32), 0, { openWatermark: null, ownerRecord: NO_OWNER_RECORD })
  await store.init(Uint8Array.of(1))
  return {
    write(from, count) {
      const added = range(from, count).map(height => ({ hash: `${height}`, height, bytes: noise(), subjects: [] }))
      const { height, hash } = added.at(-1)!
      return store.commit({ ...EMPTY_BATCH, blocks: added, final: { height, hash } })
    },
    count: async () => (await store.usage()).blocks
  }
}

function entry(number: number): OutboxEntry {
  const action = { channel: 'list', text: btoa(String.fromCharCode.apply(null, Array.from(noise()))) }
  return { owner: 'a', number, tab: 'a', acceptedAt: 1, action, signed: null, outcome: null }
}

function actions(call: 'add' | 'commit'): Rows {
  const store = new IdbOutboxStore(call)
  return {
    write(from, count) {
      const entries = range(from, count).map(entry)
      return call === 'add' ? store.add(entries) : store.commit({ revision: from, nextNonce: 0 }, entries)
    },
    count: async () => (await store.read()).open.length
  }
}

async function plot(): Promise<Rows> {
  const file = await (await openPlotFolder(new Uint8Array(32))).open('a.plot')
  return {
    write: (from, count) => file.write((from - 1) * ROW_BYTES, noise(count)),
    count: async () => (await file.size()) / ROW_BYTES
  }
}

const STORES = [
  { name: 'an outbox’s commit', rows: actions('commit'), full: { name: 'QuotaExceededError' } },
  { name: 'an outbox’s add', rows: actions('add'), full: { name: 'QuotaExceededError' } },
  { name: 'a node’s store', rows: await blocks(), full: { code: 'full' } },
  { name: 'a plot', rows: await plot(), full: { code: 'storage-full' } }
]

beforeAll(async () => {
  for (const { rows } of STORES) await rows.write(1, 1)
  const ballast = await openDatabase('ballast', 1, { upgrade: db => void db.createObjectStore('rows') })
  await ballast.put('rows', noise(BALLAST_ROWS), 0)
  ballast.close()
})

it.each(STORES)('$name says that the storage is full, and keeps nothing of the write', async ({ rows, full }) => {
  await expect(rows.write(2, TOO_MANY)).rejects.toMatchObject(full)
  expect(await rows.count()).toBe(1)
})

describe('once there is space', () => {
  beforeAll(() => Promise.all([deleteDB('ballast'), commands.liftQuota()]))

  it.each(STORES)('$name works again at the first attempt', async ({ rows }) => {
    await rows.write(2, 1)
    expect(await rows.count()).toBe(2)
  })
})
