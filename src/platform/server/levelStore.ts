/**
 * The server's `NodeStore`, kept in one LevelDB directory.
 *
 * Each transaction is written as one batch with `sync: true`, so it is atomic even if the process
 * is killed or the power fails. LevelDB has no read-write transactions. Within the process, a mutex
 * makes each read-modify-write atomic; between processes, LevelDB's lock allows only one to open
 * the directory.
 *
 * A failed write can leave part of a record in LevelDB's log. LevelDB would append later records
 * behind it, report them as stored, and discard them all at its next start. The store therefore
 * accepts no further write until it has reopened the database, which starts a new log.
 */
import { existsSync } from 'node:fs'
import { chmod, mkdir, mkdtemp } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { StoreError } from '#node/ports'
import type { NodeStore, StoreUsage } from '#node/ports'
import { runStep, BackendStore, NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import type { OpenWatermark } from '#node/storage/store/watermarkStore'
import { Transaction } from '#node/storage/store/transaction'
import type { Changes, StorageBackend, StoreQuery, Removal, Step } from '#node/storage/store/transaction'
import { Mutex } from '../mutex.ts'
import { newWriterId } from '../writerId.ts'
import { ignoreFolderInGit } from './gitIgnore.ts'
import { forgetLengths, isUnused, recordLengths, refuseDamagedDatabase } from './levelDamage.ts'
import { destroyDatabase, openDatabase } from './levelDatabase.ts'
import type { Level } from './levelDatabase.ts'
import { diskFullError, toStoreError } from './levelErrors.ts'
import { diskUsage, hasSpaceToOpen } from './levelFiles.ts'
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
} from './levelRows.ts'
import { removeWithRetry, renameWithRetry } from './lockedFiles.ts'

/** Increment this when the meaning of a key changes, and make `migrate` convert the older data. */
const FORMAT_VERSION = 2

const IDENTITY_KEY = 'm/identity'
/** Stores the number of blocks, because counting their keys gets slower as the chain grows. */
const BLOCK_COUNT_KEY = 'm/blocks'
/**
 * The `m/` keys that describe the chain. All other `m/` keys are kept when the chain is discarded.
 */
const CHAIN_META_KEYS = ['m/final', BLOCK_COUNT_KEY]

/** Number of keys read per call when counting blocks. Larger batches would only waste memory. */
const KEY_BATCH_SIZE = 1000

/** Returns the directory in which a replacement database is built. */
const replacementPathOf = (directory: string): string => `${directory}-new`

type Operation = { type: 'put'; key: string; value: Uint8Array } | { type: 'del'; key: string }

const put = (key: string, value: Uint8Array): Operation => ({ type: 'put', key, value })
const del = (key: string): Operation => ({ type: 'del', key })

/** Returns whether `openLevelStore` would find a database, whole or not, instead of creating one. */
export const hasDatabase = async (directory: string): Promise<boolean> =>
  existsSync(replacementPathOf(directory)) || !(await isUnused(directory).catch(() => false))

/**
 * Opens the store in `directory`, or creates it if the directory has never held one.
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
    await refuseDamagedDatabase(directory)
    // The directory holds the agent's secret key, so only its owner may access it.
    await mkdir(directory, { recursive: true, mode: 0o700 })
    await chmod(directory, 0o700)
    await ignoreFolderInGit(directory)
    db = await openDatabase(directory)
    const backend = new LevelBackend(directory, db)
    await backend.prepare()
    return new BackendStore(backend, { openWatermark, ownerRecord: NO_OWNER_RECORD })
  } catch (error) {
    await db?.close().catch(() => undefined)
    const failure = toStoreError(error, directory)
    if (failure.code !== 'full') throw failure
    throw new StoreError('full', `${failure.message} Free some space and start again.`)
  }
}

class LevelBackend implements StorageBackend {
  private readonly directory: string
  private db: Level
  readonly newWriterId = newWriterId
  private blockCount = 0
  /** Set from a failed write until the database has been reopened. */
  private mustReopen = false
  private isClosed = false
  private readonly mutex = new Mutex()

  constructor(directory: string, db: Level) {
    this.directory = directory
    this.db = db
  }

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
      if (this.mustReopen) await this.reopen()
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
    const writesKey = entries.some(([key]) => key === IDENTITY_KEY)
    const replacesKey = writesKey && (await this.db.has(IDENTITY_KEY))
    await this.batch([...removedKeys.map(del), ...entries.map(([key, value]) => put(key, value)), ...count])
    this.blockCount += countDelta
    // LevelDB would keep the earlier value in its files, which may be the key without its passphrase.
    if (replacesKey) await this.db.compactRange(IDENTITY_KEY, IDENTITY_KEY)
    if (writesKey) await recordLengths(this.directory)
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

  private async batch(operations: Operation[]): Promise<void> {
    try {
      await this.db.batch(operations, { sync: true })
    } catch (error) {
      this.mustReopen = true
      throw error
    }
  }

  /**
   * Closes the database and opens it again. While the disk lacks the space for that, the database
   * stays open, so that it can still be read.
   */
  private async reopen(): Promise<void> {
    if (!(await hasSpaceToOpen(this.directory))) throw diskFullError(this.directory)
    await this.db.close()
    // If the folder has gone, as with an unplugged drive, an empty database must not take its place.
    this.db = await openDatabase(this.directory, { createIfMissing: false })
    // A write that failed only when it was flushed may be in the log after all.
    this.blockCount = await this.countBlocks()
    this.mustReopen = false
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
   * moved aside intact. The data that must be kept is copied to a new database.
   */
  forgetChain(): Promise<void> {
    return this.runExclusive(async () => {
      if (this.mustReopen) await this.reopen()
      if (await this.moveAside()) return
      throw new StoreError(
        'unavailable',
        `The chain in ${this.directory} cannot be read, and the folder cannot be moved aside to fetch the chain again. Nothing has been deleted. Free some space, and check the permissions of the folder around it.`
      )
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
      await ignoreFolderInGit(next)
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
      await forgetLengths(this.directory)
      await destroyDatabase(this.directory)
      await mkdir(this.directory, { recursive: true, mode: 0o700 })
      this.db = await openDatabase(this.directory)
      await this.migrate()
      this.blockCount = 0
    })
  }

  /** Waits for queued writes to finish before closing. */
  async close(): Promise<void> {
    const close = async (): Promise<void> => {
      if (this.isClosed) return
      this.isClosed = true
      // After the lock is released, the directory may belong to another process or be moved.
      await recordLengths(this.directory)
      await this.db.close()
    }
    await this.mutex.run(close, tooManyOperations).catch(() => undefined)
  }

  private runExclusive<T>(work: () => Promise<T>): Promise<T> {
    return this.mutex.run(async () => {
      if (this.isClosed) throw new StoreError('closed', 'The store was closed.')
      try {
        // An earlier attempt to open the database has failed.
        if (this.db.status !== 'open') await this.reopen()
        return await work()
      } catch (error) {
        throw toStoreError(error, this.directory)
      }
    }, tooManyOperations)
  }
}

const tooManyOperations = (): StoreError =>
  new StoreError('unavailable', 'The disk cannot keep up: too many database operations are waiting.')

/** Returns the part of a key after the last slash, which is a hash or a height. */
const lastKeySegment = (key: string): string => key.slice(key.lastIndexOf('/') + 1)
