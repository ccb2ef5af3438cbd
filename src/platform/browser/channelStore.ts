/** Stores the verified messages of channels in IndexedDB. It is only a cache, so no call rejects. */
import type { DBSchema } from 'idb'
import { openDatabase } from './idbOpen.ts'

const DATABASE = 'quorumble-channels'
/** The number of channels that a site stores. The one that was opened longest ago is deleted first. */
const MAX_CACHED_CHANNELS = 16

/** Consecutive messages, and the cursor behind them. */
interface ChannelRun {
  messages: { index: number }[]
  cursor: { openedAt: number; length: number }
}

/** Earlier releases also stored messages without checking their signatures. Those are fetched again. */
type StoredRun = ChannelRun & { cursor: { signaturesChecked?: boolean } }

interface Schema extends DBSchema {
  /** Keyed by channel, and by the length of the channel after the run. The runs of two tabs may overlap. */
  runs: { key: [string, number]; value: StoredRun }
  channels: { key: string; value: { key: string; usedAt: number } }
}

const runsOf = (key: string): IDBKeyRange => IDBKeyRange.bound([key, 0], [key, Infinity])

const open = () =>
  openDatabase<Schema>(DATABASE, 1, {
    upgrade(db) {
      db.createObjectStore('runs')
      db.createObjectStore('channels', { keyPath: 'key' })
    }
  })
type Database = Awaited<ReturnType<typeof open>>

/** Deletes before it writes, so that a full cache can still make space. */
async function noteUse(db: Database, key: string): Promise<void> {
  const others = (await db.getAll('channels')).filter(channel => channel.key !== key)
  for (const old of others.sort((a, b) => b.usedAt - a.usedAt).slice(MAX_CACHED_CHANNELS - 1)) {
    await db.delete('runs', runsOf(old.key))
    await db.delete('channels', old.key)
  }
  await db.put('channels', { key, usedAt: Date.now() })
}

/** Returns the stored start of a channel, and makes space for the rest. */
async function load(db: Database, key: string): Promise<ChannelRun | null> {
  // A database that has no space left can still be read.
  await noteUse(db, key).catch(() => undefined)
  const messages: ChannelRun['messages'] = []
  let cursor: ChannelRun['cursor'] | null = null
  for (const run of await db.getAll('runs', runsOf(key))) {
    const start = run.messages[0]?.index ?? 0
    const isSameChannel = cursor === null || run.cursor.openedAt === cursor.openedAt
    if (run.cursor.signaturesChecked !== true || !isSameChannel || start > messages.length) continue
    // A run replaces what it overlaps.
    messages.length = start
    for (const message of run.messages) messages.push(message)
    cursor = run.cursor
  }
  return cursor && { messages, cursor }
}

export class ChannelStore<Run extends ChannelRun> {
  #queue: Promise<unknown> = Promise.resolve()

  load(key: string): Promise<Run | null> {
    return this.#inTurn(db => load(db, key) as Promise<Run | null>)
  }

  append(key: string, run: Run): void {
    const stored = { ...run, cursor: { ...run.cursor, signaturesChecked: true } }
    void this.#inTurn(db => db.put('runs', stored, [key, run.cursor.length]))
  }

  discard(key: string): void {
    void this.#inTurn(db => db.delete('runs', runsOf(key)))
  }

  /** WebKit can block a database if a worker ends with several transactions in flight. */
  #inTurn<T>(work: (db: Database) => Promise<T>): Promise<T | null> {
    const attempt = async (): Promise<T> => {
      const db = await open()
      return work(db).finally(() => db.close())
    }
    return (this.#queue = this.#queue.then(attempt).catch(() => null))
  }
}
