/** Receives the operator's backups in parts, and restores them one at a time. */
import { open, rm, writeFile } from 'node:fs/promises'
import { MAX_UPLOAD_BYTES } from '#shared/rooms/roomsApi'
import type { MadeRoom, RestoreProgress } from '#shared/rooms/roomsApi'
import { byteSize } from '#core/text/quantities'
import { PRIVATE_MODE } from '#platform/server/atomicFile'
import { freeBytes } from '#platform/server/diskSpace'
import { drawSecret } from '../../../data/secretFile.ts'
import { RestoreThread } from './restoreThread.ts'
import { MAX_ROOMS, MIN_FREE_BYTES } from '../../limits.ts'
import { done, refusal, RefusalError } from '../../refusal.ts'
import type { Outcome } from '../../refusal.ts'
import type { Rooms } from '../../rooms.ts'
import { adoptRoom } from './adoptRoom.ts'

/** The most uploads at once. A further one replaces the one that has been idle for longest. */
const MAX_UPLOADS = 4
/** An upload is deleted after this long without a request. It leaves time to look up a passphrase. */
const ABANDONED_AFTER_MS = 15 * 60_000
/** The disk space that a restore needs, in sizes of its file: the upload, and a database with its indexes. */
const SPACE_FACTOR = 3

const UNKNOWN_UPLOAD = refusal(404, 'unknown-upload', 'The server no longer has this upload. Start the restore again.')
const TOO_LARGE = refusal(
  413,
  'too-large',
  `A backup can have at most ${byteSize(MAX_UPLOAD_BYTES)}. Restore a larger one on the server, with --import.`
)
const TOO_MANY_ROOMS = refusal(507, 'server-full', 'This server has as many rooms as it allows. Delete one first.')
const BUSY = refusal(503, 'busy', 'The server is restoring other backups. Try again when one has finished.')
const MISPLACED = refusal(
  409,
  'unknown-upload',
  'The parts of the upload do not fit together. Start the restore again.'
)

interface Upload {
  file: string
  bytes: number
  received: number
  /** By `performance.now()`. */
  usedAt: number
  expiry: NodeJS.Timeout
  /** Null until a restore has been asked for. */
  restore: Restore | null
}

interface Restore {
  fraction: number
  /** Null while it waits or runs. */
  outcome: Outcome<MadeRoom> | null
  stop: AbortController
}

const isRestoring = ({ restore }: Upload): boolean => restore?.outcome === null

export class Uploads {
  readonly #rooms: Rooms
  readonly #byId = new Map<string, Upload>()
  #lastRestore: Promise<void> = Promise.resolve()

  constructor(rooms: Rooms) {
    this.#rooms = rooms
  }

  async begin(bytes: number): Promise<Outcome<{ id: string }>> {
    if (bytes > MAX_UPLOAD_BYTES) return TOO_LARGE
    if (this.#rooms.all.length > MAX_ROOMS) return TOO_MANY_ROOMS
    const needed = SPACE_FACTOR * bytes + MIN_FREE_BYTES
    if ((freeBytes(this.#rooms.main.folder) ?? Infinity) < needed)
      return refusal(
        507,
        'server-full',
        `This restore needs ${byteSize(needed)} free on the server’s disk. Free some space first.`
      )
    const id = drawSecret()
    const file = await this.#rooms.folders.scratchFile(id)
    if (!this.#makeSpace()) return BUSY
    const expiry = setTimeout(() => this.#expire(id), ABANDONED_AFTER_MS).unref()
    this.#byId.set(id, { file, bytes, received: 0, usedAt: performance.now(), expiry, restore: null })
    await writeFile(file, '', { mode: PRIVATE_MODE })
    return done({ id })
  }

  /** A part may be repeated, because its answer may have been lost. */
  async addPart(id: string, offset: number, part: Uint8Array): Promise<Outcome<null>> {
    const upload = this.#use(id)
    if (upload === undefined) return UNKNOWN_UPLOAD
    const end = offset + part.length
    const fits = Number.isInteger(offset) && offset >= 0 && offset <= upload.received && end <= upload.bytes
    if (!fits || upload.restore !== null) return MISPLACED
    await using file = await open(upload.file, 'r+')
    for (let written = 0; written < part.length;)
      written += (await file.write(part, written, part.length - written, offset + written)).bytesWritten
    upload.received = Math.max(upload.received, end)
    return done(null)
  }

  /** Starts the restore, unless it is running or has succeeded. After a failure it can be tried again. */
  restore(id: string, passphrase: string): Outcome<RestoreProgress> {
    const upload = this.#use(id)
    if (upload === undefined) return UNKNOWN_UPLOAD
    if (upload.received < upload.bytes) return MISPLACED
    if (upload.restore === null || upload.restore.outcome?.ok === false) {
      const restore: Restore = { fraction: 0, outcome: null, stop: new AbortController() }
      upload.restore = restore
      this.#lastRestore = this.#lastRestore.then(async () => {
        restore.outcome = await this.#run(upload.file, passphrase, restore)
      })
    }
    return this.progress(id)
  }

  progress(id: string): Outcome<RestoreProgress> {
    const restore = this.#use(id)?.restore
    if (restore == null) return UNKNOWN_UPLOAD
    const { fraction, outcome } = restore
    return outcome?.ok === false ? outcome : done({ fraction, room: outcome?.value ?? null })
  }

  /** Stops the restore, if it has not finished, and deletes the upload. */
  async discard(id: string): Promise<void> {
    const upload = this.#byId.get(id)
    if (upload === undefined) return
    this.#byId.delete(id)
    clearTimeout(upload.expiry)
    upload.restore?.stop.abort()
    await rm(upload.file, { force: true }).catch(this.#rooms.parts.report.fault)
  }

  /** Resolves once no thread writes to the data folder. */
  async stop(): Promise<void> {
    await Promise.all([...this.#byId.keys()].map(id => this.discard(id)))
    await this.#lastRestore
  }

  async #run(file: string, passphrase: string, restore: Restore): Promise<Outcome<MadeRoom>> {
    const { options, report } = this.#rooms.parts
    const { signal } = restore.stop
    try {
      signal.throwIfAborted()
      await using thread = new RestoreThread({ file, passphrase, options }, fraction => (restore.fraction = fraction))
      signal.addEventListener('abort', () => thread.stop())
      const room = await adoptRoom(thread, this.#rooms)
      await rm(file, { force: true }).catch(report.fault)
      return done(room)
    } catch (error) {
      if (error instanceof RefusalError) return error.refusal
      if (!signal.aborted) report.fault(error, 'A backup could not be restored:')
      return refusal(500, 'not-restored', `The backup could not be restored. ${(error as Error).message}`)
    }
  }

  #use(id: string): Upload | undefined {
    const upload = this.#byId.get(id)
    if (upload === undefined) return undefined
    upload.usedAt = performance.now()
    upload.expiry.refresh()
    return upload
  }

  #expire(id: string): void {
    if (isRestoring(this.#byId.get(id)!)) this.#use(id)
    else void this.discard(id)
  }

  /** @returns false if every upload is being restored */
  #makeSpace(): boolean {
    if (this.#byId.size < MAX_UPLOADS) return true
    const idle = [...this.#byId].filter(([, upload]) => !isRestoring(upload))
    const [oldest] = idle.toSorted(([, a], [, b]) => a.usedAt - b.usedAt)
    if (oldest !== undefined) void this.discard(oldest[0])
    return oldest !== undefined
  }
}
