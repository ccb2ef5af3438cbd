/**
 * The server's `NodeStore`, kept in one LevelDB directory.
 *
 * Each transaction is written as one batch with `sync: true`, so it is atomic even if the process
 * is killed or the power fails. LevelDB has no read-write transactions. Within the process, a mutex
 * makes each read-modify-write atomic; between processes, LevelDB's lock allows only one to open
 * the directory.
 */
import { existsSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readdir, rename, rm, stat, statfs } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { StoreError } from '../../node/ports'
import type { NodeStore, StoreUsage } from '../../node/ports'
import { answered, MediumStore, NO_NOTE } from '../../node/store/mediumStore'
import type { OpenMark } from '../../node/store/promiseMark'
import { Transaction } from '../../node/store/transaction'
import type { Changes, Medium, Question, Removal, Step } from '../../node/store/transaction'
import { freshWriter } from '../freshWriter'
import { decodeBlock, decodeMeta, decodeRow, entriesOf, json, keysOf, listOf, parse, placeOf, plain, subjectsIn, under } from './levelRows'
import { Mutex } from './mutex'

/** Increment this when the meaning of a key changes, and make `migrate` convert the older data. */
const FORMAT_VERSION = 2

/** First letters of the keys that hold chain data, which can be fetched again from peers. */
const CHAIN = 'abcefhkntu'.split('')

/** Stores the number of blocks, because counting their keys gets slower as the chain grows. */
const BLOCK_COUNT = 'm/blocks'
/**
 * The `m/` keys that describe the chain. All other `m/` keys are kept when the chain is discarded.
 */
const OF_CHAIN = ['m/final', BLOCK_COUNT]

/** Number of keys read per call when counting blocks. Larger batches would only waste memory. */
const KEYS_AT_ONCE = 1000

/** Returns the directory in which a replacement database is built. */
const successorOf = (directory: string): string => `${directory}-new`

type Level = ClassicLevel<string, Uint8Array>
type Operation = { type: 'put'; key: string; value: Uint8Array } | { type: 'del'; key: string }

const levelAt = (directory: string): Level => new ClassicLevel<string, Uint8Array>(directory, { keyEncoding: 'utf8', valueEncoding: 'view' })
const put = (key: string, value: Uint8Array): Operation => ({ type: 'put', key, value })
const del = (key: string): Operation => ({ type: 'del', key })

/**
 * Opens the store in `directory`, creating the directory if necessary.
 * @param openWatermark opens the signing watermark, which is stored outside the directory; null if
 *   this store deliberately has none
 * @throws StoreError 'denied' (in use by another process, or no permission), 'damaged', 'full' or
 *   'unavailable' (written by a newer server)
 */
export async function openLevelStore(directory: string, openMark: OpenMark | null): Promise<NodeStore> {
  // Recover from a crash between the two renames in `moveAside`. The replacement is complete and
  // holds the key.
  if (!existsSync(directory) && existsSync(successorOf(directory))) await rename(successorOf(directory), directory)
  const medium = new LevelMedium(directory)
  await medium.open()
  return new MediumStore(medium, { openMark, maker: NO_NOTE })
}

class LevelMedium implements Medium {
  readonly freshWriter = freshWriter
  private db: Level
  private blockCount = 0
  private readonly mutex = new Mutex()

  constructor(private readonly directory: string) {
    this.db = levelAt(directory)
  }

  async open(): Promise<void> {
    try {
      // The directory holds the agent's secret key, so only its owner may access it.
      await mkdir(this.directory, { recursive: true, mode: 0o700 })
      // LevelDB opens automatically and may already have created the directory with default
      // permissions.
      await chmod(this.directory, 0o700)
      await this.db.open()
      await this.migrate()
      this.blockCount = await this.countBlocks()
      // Delete an unfinished replacement. Otherwise it would be adopted if an operator later moved
      // this directory away.
      await rm(successorOf(this.directory), { recursive: true, force: true }).catch(() => undefined)
    } catch (error) {
      await this.db.close().catch(() => undefined)
      throw toStoreError(error, this.directory)
    }
  }

  /**
   * Upgrades a version 1 database. Version 1 stored one unchunked snapshot, never pruned and did
   * not count signing records. The snapshot can be deleted because all blocks are still present,
   * and the count starts at the number of stored votes.
   */
  private async migrate(): Promise<void> {
    const kept = await this.db.get('m/version')
    const version = kept === undefined ? 1 : Number(parse(kept))
    if (version === FORMAT_VERSION) return
    if (version !== 1)
      throw new StoreError('unavailable', `${this.directory} was written by a newer version of the server. Use that version, or choose another directory with --data.`)
    const votes = await this.db.keys(under('v/')).all()
    const snapshots = await this.db.keys(under('s/')).all()
    await this.batch([...snapshots.map(del), put('m/promises', json(votes.length)), put('m/version', json(FORMAT_VERSION))])
  }

  read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return this.alone(() => answered(step(new Transaction()), question => this.answer(question)))
  }

  write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return this.alone(async () => {
      const changes = new Transaction()
      const result = await answered(step(changes), question => this.answer(question))
      await this.apply(changes)
      return result
    })
  }

  private async answer(question: Question): Promise<unknown[]> {
    if ('roots' in question) return (await this.db.keys(under(question.roots === 'chunks' ? 'k/' : 'a/')).all()).map(key => key.slice(2))
    if ('range' in question) return this.rowsIn(question)
    const { get, keys } = question
    if (get === 'blocks') return this.blocks(keys)
    const values = await this.db.getMany(keys.map(key => `${get === 'meta' ? 'm' : 'k'}/${key}`))
    return values.map((value, i) => value && (get === 'meta' ? decodeMeta(keys[i]!, value) : { root: keys[i], bytes: plain(value) }))
  }

  private async rowsIn(question: Extract<Question, { range: unknown }>): Promise<unknown[]> {
    const { range, of, limit, newestFirst } = question
    const listed = await this.db.iterator({ ...listOf(question), limit, reverse: newestFirst }).all()
    if (range === 'blocks') return this.blocks(listed.map(([key]) => lastOf(key)))
    if (of === undefined) return listed.map(([key, value]) => decodeRow(range, key, value))
    const own = listed.map(([key]) => `e/${lastOf(key)}`)
    return (await this.db.getMany(own)).map((value, i) => value && decodeRow(range, own[i]!, value))
  }

  private async blocks(hashes: readonly string[]): Promise<unknown[]> {
    const [values, subjects] = await Promise.all(['b', 'u'].map(letter => this.db.getMany(hashes.map(hash => `${letter}/${hash}`))))
    return hashes.map((hash, i) => values![i] && decodeBlock(hash, values![i], subjects![i]))
  }

  private async apply({ removals, additions }: Changes): Promise<void> {
    const gone = (await Promise.all(removals.map(async removal => ('row' in removal ? keysOf(removal) : this.keysWithin(removal))))).flat()
    const entries = additions.flatMap(entriesOf)
    const more = await this.growth(
      gone,
      entries.map(([key]) => key)
    )
    const count = more === 0 ? [] : [put(BLOCK_COUNT, json(this.blockCount + more))]
    await this.batch([...gone.map(del), ...entries.map(([key, value]) => put(key, value)), ...count])
    this.blockCount += more
  }

  /**
   * Returns the change in the number of blocks. Blocks that already exist must not be counted
   * twice: a vote writes its block, and the following commit writes it again.
   */
  private async growth(gone: readonly string[], added: readonly string[]): Promise<number> {
    const isBlock = (key: string): boolean => key.startsWith('h/')
    const after = new Set(added.filter(isBlock))
    const touched = [...new Set([...gone.filter(isBlock), ...after])]
    if (touched.length === 0) return 0
    return after.size - (await this.db.getMany(touched)).filter(value => value !== undefined).length
  }

  /**
   * Reads the stored block count. Falls back to counting keys if there is none, as in a database
   * from an earlier release or one whose chain was discarded.
   */
  private async countBlocks(): Promise<number> {
    const kept = await this.db.get(BLOCK_COUNT)
    if (kept !== undefined) return Number(parse(kept))
    const keys = this.db.keys(listOf({ range: 'blocks' }))
    try {
      let count = 0
      for (let read = await keys.nextv(KEYS_AT_ONCE); read.length > 0; read = await keys.nextv(KEYS_AT_ONCE)) count += read.length
      return count
    } finally {
      await keys.close()
    }
  }

  private async keysWithin({ table, from, to }: Exclude<Removal, { row: unknown }>): Promise<string[]> {
    const listed = await this.db.keys(listOf({ range: table, from, to })).all()
    if (table !== 'blocks') return listed
    const places = listed.map(placeOf)
    const subjects = await this.db.getMany(places.map(({ hash }) => `u/${hash}`))
    return places.flatMap((place, i) => keysOf({ table, row: { ...place, subjects: subjectsIn(subjects[i]) } }))
  }

  private batch(operations: Operation[]): Promise<void> {
    return this.db.batch(operations, { sync: true })
  }

  usage(): Promise<StoreUsage> {
    return this.alone(async () => {
      const [lowest] = await this.db.keys({ ...listOf({ range: 'blocks' }), limit: 1 }).all()
      const lowestBlock = lowest === undefined ? 0 : placeOf(lowest).height
      return { kind: 'disk', ...(await diskUsage(this.directory)), persisted: true, blocks: this.blockCount, lowestBlock }
    })
  }

  /**
   * Discards the chain. The server may be its room's only archive, so if possible the old database
   * is moved aside intact and the data to keep is copied to a new one.
   */
  forgetChain(): Promise<void> {
    return this.alone(async () => {
      if (await this.putAside()) return
      // Delete the final pointer first. If the rest is only partly deleted, the next start discards
      // the chain again.
      await this.batch(OF_CHAIN.map(del))
      this.blockCount = 0
      for (const letter of CHAIN) await this.db.clear(under(`${letter}/`))
    })
  }

  /**
   * Moves the database aside and replaces it with one that holds only the votes and the metadata
   * that is not about the chain.
   * @returns false, with nothing changed, if the parent directory is not writable or is on another
   *   file system
   */
  private async putAside(): Promise<boolean> {
    const next = successorOf(this.directory)
    let made: Level | null = null
    let aside: string
    try {
      const kept: Operation[] = []
      for (const kind of ['m', 'v'])
        for (const [key, value] of await this.db.iterator(under(`${kind}/`)).all()) if (!OF_CHAIN.includes(key)) kept.push(put(key, value))
      await rm(next, { recursive: true, force: true })
      await mkdir(next, { mode: 0o700 })
      made = levelAt(next)
      await made.batch(kept, { sync: true })
      await made.close()
      aside = await mkdtemp(`${this.directory}-damaged-`)
    } catch {
      await made?.close().catch(() => undefined)
      await rm(next, { recursive: true, force: true }).catch(() => undefined)
      return false
    }
    const old = join(aside, basename(this.directory))
    let isAside = false
    await this.db.close()
    try {
      await rename(this.directory, old)
      isAside = true
      await rename(next, this.directory)
      this.blockCount = 0
      return true
    } catch {
      if (isAside) await rename(old, this.directory)
      await rm(next, { recursive: true, force: true })
      await rm(aside, { recursive: true, force: true })
      return false
    } finally {
      this.db = levelAt(this.directory)
      await this.db.open()
    }
  }

  erase(): Promise<void> {
    return this.alone(async () => {
      await this.db.close()
      await ClassicLevel.destroy(this.directory)
      this.db = levelAt(this.directory)
      await this.db.open()
      await this.migrate()
      this.blockCount = 0
    })
  }

  /** Waits for queued writes to finish before closing. */
  async close(): Promise<void> {
    await this.alone(() => this.db.close()).catch(() => undefined)
  }

  private alone<T>(work: () => Promise<T>): Promise<T> {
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
const lastOf = (key: string): string => key.slice(key.lastIndexOf('/') + 1)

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
    const disk = await statfs(directory)
    return { usedBytes, quotaBytes: usedBytes + disk.bavail * disk.bsize }
  } catch {
    return { usedBytes: null, quotaBytes: null }
  }
}

/**
 * Converts any error to a `StoreError`. Also checks `cause`, because LevelDB wraps the reason for a
 * failed open in its own error.
 */
function toStoreError(error: unknown, directory: string): StoreError {
  if (error instanceof StoreError) return error
  const { code, message, cause } = Object(error) as { code?: string; message?: string; cause?: { code?: string; message?: string } }
  const codes = [code, cause?.code]
  const text = `${message ?? String(error)} ${cause?.message ?? ''}`
  if (codes.includes('LEVEL_LOCKED'))
    return new StoreError('denied', `${directory} is in use by another process. Stop that server, or choose another directory with --data.`)
  if (codes.includes('EACCES') || codes.includes('EPERM') || codes.includes('EROFS') || /permission denied|read-only file system/i.test(text)) {
    return new StoreError('denied', `${directory} cannot be written: permission denied. Choose another directory with --data, or change its owner.`)
  }
  if (codes.includes('ENOTDIR') || codes.includes('EEXIST')) return new StoreError('denied', `${directory} is not a directory. Choose another one with --data.`)
  if (codes.includes('ENOSPC') || /no space left/i.test(text))
    return new StoreError('full', `The disk that holds ${directory} is full. Free some space and start again.`)
  if (codes.includes('LEVEL_CORRUPTION'))
    return new StoreError('damaged', `The database in ${directory} is damaged. Move it elsewhere and start again to download the chain from peers.`)
  if (codes.includes('LEVEL_DATABASE_NOT_OPEN')) return new StoreError('closed', 'The store was closed.')
  return new StoreError('unavailable', `The database in ${directory} failed: ${text.trim()}`)
}
