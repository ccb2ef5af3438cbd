/**
 * The server's `NodeStore`, kept in one LevelDB directory.
 *
 * Each transaction is written as one batch with `sync: true`, so it is atomic even if the process
 * is killed or the power fails. LevelDB has no read-write transactions. Within the process, a mutex
 * makes each read-modify-write atomic; between processes, LevelDB's lock allows only one to open
 * the directory.
 */
import { existsSync, statfsSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readdir, stat, statfs } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { StoreError } from '#node/ports'
import type { NodeStore, StoreUsage } from '#node/ports'
import { runStep, BackendStore, NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import type { OpenWatermark } from '#node/storage/store/watermarkStore'
import { Transaction } from '#node/storage/store/transaction'
import type { Changes, StorageBackend, StoreQuery, Removal, Step } from '#node/storage/store/transaction'
import { Mutex } from '../mutex'
import { newWriterId } from '../writerId'
import { destroyDatabase, inUseError, isLocked, openDatabase } from './levelDatabase'
import type { Level } from './levelDatabase'
import {
  decodeBlock,
  decodeMeta,
  decodeRow,
  entriesOf,
  encodeJson,
  keysOf,
  keyRangeOf,
  decodeJson,
  parseHeightKey,
  toPlainBytes,
  decodeSubjects,
  prefixRange
} from './levelRows'
import { removeWithRetry, renameWithRetry } from './lockedFiles'

/** Increment this when the meaning of a key changes, and make `migrate` convert the older data. */
const FORMAT_VERSION = 2

/** First letters of the keys that hold chain data, which can be fetched again from peers. */
const CHAIN_KEY_PREFIXES = 'abcefhkntu'.split('')

/** Stores the number of blocks, because counting their keys gets slower as the chain grows. */
const BLOCK_COUNT_KEY = 'm/blocks'
/**
 * The `m/` keys that describe the chain. All other `m/` keys are kept when the chain is discarded.
 */
const CHAIN_META_KEYS = ['m/final', BLOCK_COUNT_KEY]

/** Number of keys read per call when counting blocks. Larger batches would only waste memory. */
const KEY_BATCH_SIZE = 1000

/**
 * A write that fails with less free space than this is taken for a full disk. LevelDB writes this
 * much at once when it turns its log into a table.
 */
const FULL_DISK_BYTES = 4 * 1024 * 1024

/** Returns the directory in which a replacement database is built. */
const replacementPathOf = (directory: string): string => `${directory}-new`

type Operation = { type: 'put'; key: string; value: Uint8Array } | { type: 'del'; key: string }

const put = (key: string, value: Uint8Array): Operation => ({ type: 'put', key, value })
const del = (key: string): Operation => ({ type: 'del', key })

/**
 * Opens the store in `directory`, creating the directory if necessary.
 * @param openWatermark opens the signing watermark, which is stored outside the directory; null if
 *   this store deliberately has none
 * @throws StoreError 'denied' (in use by another process, or no permission), 'damaged', 'full' or
 *   'unavailable' (written by a newer server)
 */
export async function openLevelStore(directory: string, openWatermark: OpenWatermark | null): Promise<NodeStore> {
  let db: Level | null = null
  try {
    // Recover from a crash between the two renames in `moveAside`. At that point the replacement
    // database is complete and holds the secret key.
    if (!existsSync(directory) && existsSync(replacementPathOf(directory)))
      await renameWithRetry(replacementPathOf(directory), directory)
    // The directory holds the agent's secret key, so only its owner may access it.
    await mkdir(directory, { recursive: true, mode: 0o700 })
    await chmod(directory, 0o700)
    db = await openDatabase(directory)
    const backend = new LevelBackend(directory, db)
    await backend.prepare()
    return new BackendStore(backend, { openWatermark, ownerRecord: NO_OWNER_RECORD })
  } catch (error) {
    await db?.close().catch(() => undefined)
    throw toStoreError(error, directory)
  }
}

class LevelBackend implements StorageBackend {
  readonly newWriterId = newWriterId
  private blockCount = 0
  private readonly mutex = new Mutex()

  constructor(
    private readonly directory: string,
    private db: Level
  ) {}

  async prepare(): Promise<void> {
    await this.migrate()
    this.blockCount = await this.countBlocks()
    // Delete any unfinished replacement database. Otherwise the store would adopt it if an
    // operator later moved the main directory away.
    await removeWithRetry(replacementPathOf(this.directory)).catch(() => undefined)
  }

  /**
   * Upgrades a version 1 database. Version 1 stored one unchunked snapshot, never pruned and did
   * not count vote records. The snapshot can be deleted because all blocks are still present,
   * and the count starts at the number of stored votes.
   */
  private async migrate(): Promise<void> {
    const stored = await this.db.get('m/version')
    const version = stored === undefined ? 1 : Number(decodeJson(stored))
    if (version === FORMAT_VERSION) return
    if (version !== 1)
      throw new StoreError(
        'unavailable',
        `${this.directory} was written by a newer version of the server. Use that version, or choose another directory with --data.`
      )
    const votes = await this.db.keys(prefixRange('v/')).all()
    const snapshots = await this.db.keys(prefixRange('s/')).all()
    await this.batch([
      ...snapshots.map(del),
      put('m/promises', encodeJson(votes.length)),
      put('m/version', encodeJson(FORMAT_VERSION))
    ])
  }

  read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return this.runExclusive(() => runStep(step(new Transaction()), query => this.runQuery(query)))
  }

  write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return this.runExclusive(async () => {
      const changes = new Transaction()
      const result = await runStep(step(changes), query => this.runQuery(query))
      await this.apply(changes)
      return result
    })
  }

  private async runQuery(query: StoreQuery): Promise<unknown[]> {
    if ('roots' in query)
      return (await this.db.keys(prefixRange(query.roots === 'chunks' ? 'k/' : 'a/')).all()).map(key => key.slice(2))
    if ('range' in query) return this.readRange(query)
    const { get, keys } = query
    if (get === 'blocks') return this.readBlocks(keys)
    const values = await this.db.getMany(keys.map(key => `${get === 'meta' ? 'm' : 'k'}/${key}`))
    return values.map(
      (value, i) =>
        value && (get === 'meta' ? decodeMeta(keys[i]!, value) : { root: keys[i], bytes: toPlainBytes(value) })
    )
  }

  private async readRange(query: Extract<StoreQuery, { range: unknown }>): Promise<unknown[]> {
    const { range, of, limit, newestFirst } = query
    const listed = await this.db.iterator({ ...keyRangeOf(query), limit, reverse: newestFirst }).all()
    if (range === 'blocks') return this.readBlocks(listed.map(([key]) => lastKeySegment(key)))
    if (of === undefined) return listed.map(([key, value]) => decodeRow(range, key, value))
    const headerKeys = listed.map(([key]) => `e/${lastKeySegment(key)}`)
    return (await this.db.getMany(headerKeys)).map((value, i) => value && decodeRow(range, headerKeys[i]!, value))
  }

  private async readBlocks(hashes: readonly string[]): Promise<unknown[]> {
    const [values, subjects] = await Promise.all(
      ['b', 'u'].map(prefix => this.db.getMany(hashes.map(hash => `${prefix}/${hash}`)))
    )
    return hashes.map((hash, i) => values![i] && decodeBlock(hash, values![i], subjects![i]))
  }

  private async apply({ removals, additions }: Changes): Promise<void> {
    const removedKeys = (
      await Promise.all(removals.map(async removal => ('row' in removal ? keysOf(removal) : this.keysInRange(removal))))
    ).flat()
    const entries = additions.flatMap(entriesOf)
    const countDelta = await this.blockCountDelta(
      removedKeys,
      entries.map(([key]) => key)
    )
    const count = countDelta === 0 ? [] : [put(BLOCK_COUNT_KEY, encodeJson(this.blockCount + countDelta))]
    await this.batch([...removedKeys.map(del), ...entries.map(([key, value]) => put(key, value)), ...count])
    this.blockCount += countDelta
  }

  /**
   * Returns the change in the number of blocks. Blocks that already exist must not be counted
   * twice: a vote writes its block, and the following commit writes it again.
   */
  private async blockCountDelta(removedKeys: readonly string[], added: readonly string[]): Promise<number> {
    const isBlock = (key: string): boolean => key.startsWith('h/')
    const after = new Set(added.filter(isBlock))
    const touched = [...new Set([...removedKeys.filter(isBlock), ...after])]
    if (touched.length === 0) return 0
    return after.size - (await this.db.getMany(touched)).filter(value => value !== undefined).length
  }

  /**
   * Reads the stored block count. Falls back to counting keys if there is none, as in a database
   * from an earlier release or one whose chain was discarded.
   */
  private async countBlocks(): Promise<number> {
    const stored = await this.db.get(BLOCK_COUNT_KEY)
    if (stored !== undefined) return Number(decodeJson(stored))
    const keys = this.db.keys(keyRangeOf({ range: 'blocks' }))
    try {
      let count = 0
      for (let read = await keys.nextv(KEY_BATCH_SIZE); read.length > 0; read = await keys.nextv(KEY_BATCH_SIZE))
        count += read.length
      return count
    } finally {
      await keys.close()
    }
  }

  private async keysInRange({ table, from, to }: Exclude<Removal, { row: unknown }>): Promise<string[]> {
    const listed = await this.db.keys(keyRangeOf({ range: table, from, to })).all()
    if (table !== 'blocks') return listed
    const positions = listed.map(parseHeightKey)
    const subjects = await this.db.getMany(positions.map(({ hash }) => `u/${hash}`))
    return positions.flatMap((position, i) =>
      keysOf({ table, row: { ...position, subjects: decodeSubjects(subjects[i]) } })
    )
  }

  private batch(operations: Operation[]): Promise<void> {
    return this.db.batch(operations, { sync: true })
  }

  usage(): Promise<StoreUsage> {
    return this.runExclusive(async () => {
      const [lowest] = await this.db.keys({ ...keyRangeOf({ range: 'blocks' }), limit: 1 }).all()
      const lowestBlock = lowest === undefined ? 0 : parseHeightKey(lowest).height
      return {
        kind: 'disk',
        ...(await diskUsage(this.directory)),
        persisted: true,
        blocks: this.blockCount,
        lowestBlock
      }
    })
  }

  /**
   * Discards the chain. This server may hold the room's only complete copy, so the old database is
   * moved aside intact if possible. The data that must be kept is copied to a new database.
   */
  forgetChain(): Promise<void> {
    return this.runExclusive(async () => {
      if (await this.moveAside()) return
      // Delete the pointer to the final block first. If the rest is only partly deleted, the next
      // start discards the chain again.
      await this.batch(CHAIN_META_KEYS.map(del))
      this.blockCount = 0
      for (const prefix of CHAIN_KEY_PREFIXES) await this.db.clear(prefixRange(`${prefix}/`))
    })
  }

  /**
   * Moves the database aside and replaces it with one that holds only the votes and the metadata
   * that is not about the chain.
   * @returns false, with nothing changed, if the parent directory is not writable or is on another
   *   file system
   */
  private async moveAside(): Promise<boolean> {
    const next = replacementPathOf(this.directory)
    let replacement: Level | null = null
    let aside: string
    try {
      const stored: Operation[] = []
      for (const kind of ['m', 'v'])
        for (const [key, value] of await this.db.iterator(prefixRange(`${kind}/`)).all())
          if (!CHAIN_META_KEYS.includes(key)) stored.push(put(key, value))
      await removeWithRetry(next)
      await mkdir(next, { mode: 0o700 })
      replacement = await openDatabase(next)
      await replacement.batch(stored, { sync: true })
      await replacement.close()
      aside = await mkdtemp(`${this.directory}-damaged-`)
    } catch {
      await replacement?.close().catch(() => undefined)
      await removeWithRetry(next).catch(() => undefined)
      return false
    }
    const old = join(aside, basename(this.directory))
    let isAside = false
    await this.db.close()
    try {
      await renameWithRetry(this.directory, old)
      isAside = true
      await renameWithRetry(next, this.directory)
      this.blockCount = 0
      return true
    } catch {
      if (isAside) await renameWithRetry(old, this.directory)
      await removeWithRetry(next)
      await removeWithRetry(aside)
      return false
    } finally {
      this.db = await openDatabase(this.directory)
    }
  }

  erase(): Promise<void> {
    return this.runExclusive(async () => {
      await this.db.close()
      await destroyDatabase(this.directory)
      await mkdir(this.directory, { recursive: true, mode: 0o700 })
      this.db = await openDatabase(this.directory)
      await this.migrate()
      this.blockCount = 0
    })
  }

  /** Waits for queued writes to finish before closing. */
  async close(): Promise<void> {
    await this.runExclusive(() => this.db.close()).catch(() => undefined)
  }

  private runExclusive<T>(work: () => Promise<T>): Promise<T> {
    return this.mutex.run(
      async () => {
        if (this.db.status !== 'open') throw new StoreError('closed', 'The store was closed.')
        try {
          return await work()
        } catch (error) {
          throw toStoreError(error, this.directory)
        }
      },
      () => new StoreError('unavailable', 'The disk cannot keep up: too many database operations are waiting.')
    )
  }
}

/** Returns the part of a key after the last slash, which is a hash or a height. */
const lastKeySegment = (key: string): string => key.slice(key.lastIndexOf('/') + 1)

async function diskUsage(directory: string): Promise<{ usedBytes: number | null; quotaBytes: number | null }> {
  try {
    const names = await readdir(directory)
    // Compaction may delete a file after it was listed. Such a file counts as 0 bytes.
    const sizes = await Promise.all(
      names.map(name =>
        stat(join(directory, name)).then(
          file => file.size,
          () => 0
        )
      )
    )
    const usedBytes = sizes.reduce((sum, size) => sum + size, 0)
    const fileSystem = await statfs(directory)
    return { usedBytes, quotaBytes: usedBytes + fileSystem.bavail * fileSystem.bsize }
  } catch {
    return { usedBytes: null, quotaBytes: null }
  }
}

/** LevelDB gives no error number, and on Windows its text is in the language of the system. */
function isDiskFull(directory: string): boolean {
  try {
    const { bavail, bsize } = statfsSync(directory)
    return bavail * bsize < FULL_DISK_BYTES
  } catch {
    return false
  }
}

/**
 * Converts any error to a `StoreError`. Also checks `cause`, because LevelDB wraps the reason for a
 * failed open in its own error.
 */
function toStoreError(error: unknown, directory: string): StoreError {
  if (error instanceof StoreError) return error
  const { code, message, cause } = Object(error) as {
    code?: string
    message?: string
    cause?: { code?: string; message?: string }
  }
  const codes = [code, cause?.code]
  const text = `${message ?? String(error)} ${cause?.message ?? ''}`
  if (isLocked(error)) return inUseError(directory)
  if (
    codes.includes('EACCES') ||
    codes.includes('EPERM') ||
    codes.includes('EROFS') ||
    /permission denied|read-only file system/i.test(text)
  ) {
    return new StoreError(
      'denied',
      `${directory} cannot be written: permission denied. Choose another directory with --data, or change its owner.`
    )
  }
  if (codes.includes('ENOTDIR') || codes.includes('EEXIST'))
    return new StoreError('denied', `${directory} is not a directory. Choose another one with --data.`)
  if (
    codes.includes('ENOSPC') ||
    /no space left|quota exceeded/i.test(text) ||
    (codes.includes('LEVEL_IO_ERROR') && isDiskFull(directory))
  )
    return new StoreError('full', `The disk that holds ${directory} is full. Free some space and start again.`)
  if (codes.includes('LEVEL_CORRUPTION'))
    return new StoreError(
      'damaged',
      `The database in ${directory} is damaged. Move it elsewhere and start again to download the chain from peers.`
    )
  if (codes.includes('LEVEL_DATABASE_NOT_OPEN')) return new StoreError('closed', 'The store was closed.')
  return new StoreError('unavailable', `The database in ${directory} failed: ${text.trim()}`)
}
