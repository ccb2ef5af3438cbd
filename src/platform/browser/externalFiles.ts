/**
 * Stores two kinds of file outside the database, in the origin private file system (OPFS). A
 * signing watermark records a key's highest signed height (R6), and an owner record names the agent
 * that owns a database. Chromium has been seen to drop a whole database after being killed, and
 * these files survive that. Insecure origins and some private windows have no OPFS.
 */
import { StoreError } from '#node/ports'
import type { Identity } from '#node/ports'
import type { OwnerRecord } from '#node/storage/store/backendStore'
import { WatermarkStore } from '#node/storage/store/watermarkStore'
import type { WatermarkFile, OpenWatermark } from '#node/storage/store/watermarkStore'
import { errorName, toStoreError } from './idbErrors.ts'
import { isLocked, openAccessHandle, opfsRoot, writeAll } from './opfs.ts'
import type { SyncAccessHandle } from './opfs.ts'
import { hasWebLocks } from './webLocks.ts'

/**
 * The maximum length of the file that names a database's owner. The file holds an agent id, which
 * has 40 hex digits.
 */
const MAX_OWNER_RECORD_LENGTH = 64

/**
 * Size of the read buffer, which exceeds any watermark file. Querying the file size first would
 * take as long as the read itself.
 */
const MAX_WATERMARK_FILE_BYTES = 1024

/**
 * Returns a function that opens a key's watermark. A node votes without a watermark only if the
 * browser cannot store one. A watermark that is locked, out of space or unreadable is an error,
 * because ignoring it would skip the double-vote protection.
 * @param nameOf returns the file name, which must be unique for each key and network
 */
export function opfsWatermarks(nameOf: (genesis: Uint8Array, identity: Identity) => string): OpenWatermark {
  return async (genesis, identity, writer) => {
    let file: FileSystemFileHandle | undefined
    try {
      file = await (await opfsRoot())?.getFileHandle(nameOf(genesis, identity), { create: true })
      if (file === undefined || !('createSyncAccessHandle' in file)) return null
      return new WatermarkStore(await OpfsWatermarkFile.open(file), writer)
    } catch (error) {
      const failure = toWatermarkError(error)
      if (isLocked(error) || failure.code === 'full' || (await hasContent(file))) throw failure
      return null
    }
  }
}

/** A file whose size cannot be read counts as non-empty, because it may hold a watermark. */
const hasContent = async (file: FileSystemFileHandle | undefined): Promise<boolean> =>
  file !== undefined &&
  file.getFile().then(
    ({ size }) => size > 0,
    () => true
  )

const toWatermarkError = (error: unknown): StoreError =>
  isLocked(error)
    ? new StoreError('unavailable', 'Another tab uses this agent’s key. Close that tab so that this one can vote.')
    : toStoreError(error)

/**
 * Watermark files that are open in this worker. Firefox and Safari allow one handle per file, and
 * importing the node's own key opens its watermark a second time.
 */
const openFiles = new Map<string, OpfsWatermarkFile>()

/**
 * A reference-counted watermark file. The handle stays open, because opening costs more than
 * writing.
 */
class OpfsWatermarkFile implements WatermarkFile {
  private readonly file: FileSystemFileHandle
  private readonly isShared: boolean
  #handle: Promise<SyncAccessHandle> | null = null
  #users = 0

  /**
   * @param isShared true if other tabs may open the file too, in which case a Web Lock orders their
   *   updates
   */
  private constructor(file: FileSystemFileHandle, isShared: boolean) {
    this.file = file
    this.isShared = isShared
  }

  static async open(file: FileSystemFileHandle): Promise<OpfsWatermarkFile> {
    const isShared = await hasWebLocks()
    const watermarkFile = openFiles.get(file.name) ?? new OpfsWatermarkFile(file, isShared)
    openFiles.set(file.name, watermarkFile)
    watermarkFile.#users++
    try {
      await watermarkFile.#opened()
      return watermarkFile
    } catch (error) {
      await watermarkFile.close()
      throw error
    }
  }

  read(): Promise<Uint8Array> {
    return this.#use(readWatermarkBytes)
  }

  async update(change: Parameters<WatermarkFile['update']>[0]): Promise<void> {
    const apply = () =>
      this.#use(handle => {
        const write = change(readWatermarkBytes(handle))
        if (write === null) return
        writeAll(handle, write.bytes, write.at)
        handle.flush()
      })
    await (this.isShared ? navigator.locks.request(`quorumble-file/${this.file.name}`, apply) : apply())
  }

  async close(): Promise<void> {
    if (--this.#users > 0) return
    if (openFiles.get(this.file.name) === this) openFiles.delete(this.file.name)
    await this.#handle?.then(handle => handle.close()).catch(() => undefined)
  }

  #opened(): Promise<SyncAccessHandle> {
    return (this.#handle ??= openAccessHandle(this.file, this.isShared ? 'readwrite-unsafe' : 'readwrite'))
  }

  async #use<T>(work: (handle: SyncAccessHandle) => T): Promise<T> {
    if (this.#users <= 0)
      throw new StoreError('closed', 'The file that records this key’s votes was closed. Reload the page.')
    const handle = await this.#opened().catch((error: unknown) => {
      this.#handle = null
      throw toWatermarkError(error)
    })
    try {
      return work(handle)
    } catch (error) {
      // The browser has closed the handle. The next use opens a new one.
      if (errorName(error) === 'InvalidStateError') this.#handle = null
      throw toStoreError(error)
    }
  }
}

function readWatermarkBytes(handle: SyncAccessHandle): Uint8Array {
  const bytes = new Uint8Array(MAX_WATERMARK_FILE_BYTES)
  return bytes.subarray(0, handle.read(bytes, { at: 0 }))
}

/**
 * Returns a best-effort record of which agent owns a database.
 * @param name the file name, which must be unique for each database
 */
export function opfsOwnerRecord(name: string, agentIdOf: (identity: Identity) => string): OwnerRecord {
  return {
    read: () =>
      bestEffort(null, async root => {
        const text = await (await (await root.getFileHandle(name)).getFile()).text()
        return /^[0-9a-f]+$/.test(text) && text.length <= MAX_OWNER_RECORD_LENGTH ? text : null
      }),
    write: identity =>
      bestEffort(undefined, async root => {
        const bytes = new TextEncoder().encode(agentIdOf(identity))
        // Safari has `createWritable` only since version 26.
        const handle = await openAccessHandle(await root.getFileHandle(name, { create: true }))
        try {
          writeAll(handle, bytes, 0)
          handle.truncate(bytes.length)
          handle.flush()
        } finally {
          handle.close()
        }
      }),
    remove: () => bestEffort(undefined, root => root.removeEntry(name))
  }
}

/** Removes the files whose names begin with `prefix`, except those that are still open. */
export const removeExternalFiles = (prefix: string): Promise<void> =>
  bestEffort(undefined, async root => {
    const names: string[] = []
    for await (const name of root.keys()) if (name.startsWith(prefix)) names.push(name)
    await Promise.allSettled(names.map(name => root.removeEntry(name)))
  })

async function bestEffort<T>(fallback: T, work: (root: FileSystemDirectoryHandle) => Promise<T>): Promise<T> {
  try {
    const root = await opfsRoot()
    return root === null ? fallback : await work(root)
  } catch {
    return fallback
  }
}
