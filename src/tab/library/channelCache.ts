/**
 * Stores the verified messages of channels in IndexedDB, so that a returning tab fetches only newer
 * ones. It is only a cache: after any failure, the tab reads the channel from its start.
 */
import type { DBSchema } from 'idb'
import type { ChannelCursor, ChannelMessage } from '../../bridge/channels'
import type { NodeCalls } from '../../library/nodeSource'
import { openDatabase } from '../../platform/browser/idbOpen'

const DATABASE = 'quorumble-channels'
/** The number of channels that a site stores. The one that was opened longest ago is deleted first. */
const MAX_CACHED_CHANNELS = 16

/** Consecutive messages, and the cursor behind them. */
interface Run {
  messages: ChannelMessage[]
  cursor: ChannelCursor
}

interface Schema extends DBSchema {
  /** Keyed by channel, and by the length of the channel after the run. The runs of two tabs may overlap. */
  runs: { key: [string, number]; value: Run }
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

/** Returns the stored start of a channel, and makes space for the rest. */
async function load(db: Database, key: string): Promise<Run | null> {
  await db.put('channels', { key, usedAt: Date.now() })
  for (const old of (await db.getAll('channels')).sort((a, b) => b.usedAt - a.usedAt).slice(MAX_CACHED_CHANNELS)) {
    await db.delete('runs', runsOf(old.key))
    await db.delete('channels', old.key)
  }
  const messages: ChannelMessage[] = []
  let cursor: ChannelCursor | null = null
  for (const run of await db.getAll('runs', runsOf(key))) {
    const isSameChannel = cursor === null || run.cursor.openedAt === cursor.openedAt
    if (!isSameChannel || run.messages[0]!.index > messages.length) continue
    for (const message of run.messages) if (message.index === messages.length) messages.push(message)
    cursor = run.cursor
  }
  return cursor && { messages, cursor }
}

export function withChannelCache(networkId: string, read: NodeCalls['readChannel']): NodeCalls['readChannel'] {
  // WebKit can block a database if a worker ends with several transactions in flight.
  let queue: Promise<unknown> = Promise.resolve()
  const inTurn = <T>(work: (db: Database) => Promise<T>): Promise<T | null> => {
    const attempt = async (): Promise<T> => {
      const db = await open()
      return work(db).finally(() => db.close())
    }
    return (queue = queue.then(attempt).catch(() => null)) as Promise<T | null>
  }
  /** What has been loaded for the readers that are still catching up. */
  const loaded = new Map<string, Run | null>()

  return async function readChannel(channel, cursor, above): ReturnType<NodeCalls['readChannel']> {
    const key = `${networkId}/${channel}`
    if (cursor === null && !loaded.has(key)) loaded.set(key, await inTurn(db => load(db, key)))
    const stored = cursor === null ? (loaded.get(key) ?? null) : null
    // The stored messages count only once a newer final state has confirmed their digest.
    const step = await read(channel, cursor ?? (stored && { ...stored.cursor, height: 0 }), above)
    if (stored !== null && !step.ok && ['channel-expired', 'bad-reply'].includes(step.code)) {
      loaded.set(key, null)
      await inTurn(db => db.delete('runs', runsOf(key)))
      return readChannel(channel, null, above)
    }
    if (!step.ok || step.value.progress !== null) return step
    if (cursor === null) loaded.delete(key)
    const { messages, cursor: next } = step.value
    if (messages.length > 0) void inTurn(db => db.put('runs', { messages, cursor: next }, [key, next.length]))
    return stored === null ? step : { ok: true, value: { ...step.value, messages: stored.messages.concat(messages) } }
  }
}
