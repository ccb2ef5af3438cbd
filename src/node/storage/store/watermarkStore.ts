/**
 * Stores a key's signing watermark in a file outside the database. The watermark summarises
 * everything that the key has signed in one network (R6).
 *
 * Browsers lose databases (Chromium has dropped one entirely after being killed), and users restore
 * old profiles and folders. A key with a stale database must not vote again at heights where it has
 * already signed, so every vote record raises the watermark before the vote is signed. The file
 * belongs to the key, so an imported key finds it too.
 *
 * The file also acts as a compare-and-swap between databases. Two nodes on one machine that use the
 * same key with separate databases cannot see each other's records. The second node sees that the
 * watermark has changed since its last read, and does not sign.
 */
import { StoreError } from '../../ports.ts'
import type { Identity, SigningWatermark } from '../../ports.ts'

/**
 * Opens a key's watermark, creating it if necessary. Resolves to null if the platform has nowhere
 * to store it.
 * @param writer the id of the database that records the votes; tabs that share a database share
 *   this id
 */
export type OpenWatermark = (genesis: Uint8Array, identity: Identity, writer: number) => Promise<WatermarkStore | null>

/** A small file, or an equivalent, that holds a watermark. */
export interface WatermarkFile {
  /** Returns the whole contents, which are empty for a new file. */
  read(): Promise<Uint8Array>
  /**
   * Reads the file, performs the write that `change` returns (none if null), and resolves once it
   * is durable. No other handle can write between the read and the write. Rejects if the write
   * fails.
   */
  update(change: (contents: Uint8Array) => { at: number; bytes: Uint8Array<ArrayBuffer> } | null): Promise<void>
  close(): Promise<void>
}

/** The watermark of a key that has not signed anything. */
export const EMPTY_WATERMARK: SigningWatermark = { height: 0, promises: 0 }

/**
 * The size of one watermark record. It holds the height, the vote count and the writer's id as u64
 * values. Their bitwise complements follow, so that a torn write is detected.
 */
const RECORD_BYTES = 48

/** A watermark and the id of the database that wrote it. */
type WatermarkRecord = SigningWatermark & { writer: number }
/** A watermark read from the file. `foreign` is true if another database wrote it. */
export type LoadedWatermark = SigningWatermark & { foreign: boolean }

/**
 * Thrown when another database has signed with this key. It carries the watermark that the other
 * database wrote.
 */
export class OvertakenError extends StoreError {
  readonly watermark: SigningWatermark

  constructor(watermark: SigningWatermark) {
    super('unavailable', 'Another node is using the same key, so this node abstains. Stop one of them.')
    this.watermark = watermark
  }
}
/**
 * The byte offset of the file's second record. Writes alternate between two records in different
 * disk sectors, so that one stays intact while the other is written.
 */
const SECOND_RECORD_OFFSET = 512

const U64 = 0xffff_ffff_ffff_ffffn

/**
 * Reads and raises one watermark. Concurrent raises are merged into one write, so on a slow disk
 * each vote waits for a single flush instead of a queue of them.
 *
 * After an OvertakenError, every further raise fails, because the votes were checked against
 * outdated records. The caller must reopen the watermark.
 */
export class WatermarkStore {
  private readonly file: WatermarkFile
  readonly writer: number
  /** The last record that this instance read from or wrote to the file. */
  #seen: WatermarkRecord = { ...EMPTY_WATERMARK, writer: 0 }
  #written: SigningWatermark = EMPTY_WATERMARK
  #wanted: SigningWatermark = EMPTY_WATERMARK
  #writing: Promise<void> | null = null
  #overtaken: OvertakenError | null = null

  constructor(file: WatermarkFile, writer: number) {
    this.file = file
    this.writer = writer
  }

  /** Returns the stored watermark and whether another database wrote it. */
  async read(): Promise<LoadedWatermark> {
    const { height, promises, writer } = (this.#seen = newestRecord(await this.file.read()))
    return { height, promises, foreign: writer !== this.writer && promises > 0 }
  }

  /**
   * Resolves once a watermark at least this high is durable. If it rejects, the caller must not
   * sign.
   * @throws OvertakenError, or StoreError 'unavailable' or 'full' if the write fails
   */
  async raise(watermark: SigningWatermark): Promise<void> {
    this.#wanted = maxWatermark(this.#wanted, watermark)
    while (!covers(this.#written, watermark)) {
      if (this.#overtaken !== null) throw this.#overtaken
      this.#writing ??= this.#write().finally(() => {
        this.#writing = null
      })
      await this.#writing
    }
  }

  close(): Promise<void> {
    return this.file.close()
  }

  async #write(): Promise<void> {
    // Yield for one microtask, so that raises that are already queued join this write.
    await Promise.resolve()
    let wanted = this.#wanted
    try {
      await this.file.update(contents => {
        const stored = newestRecord(contents)
        // Any new record from another database means that it has signed with this key. The record
        // counts of different databases cannot be compared.
        if (stored.writer !== this.writer && stored.promises > 0 && !sameRecord(stored, this.#seen)) {
          this.#overtaken = new OvertakenError({ height: stored.height, promises: stored.promises })
          throw this.#overtaken
        }
        wanted = maxWatermark(this.#wanted, stored)
        return { at: nextWriteOffset(contents), bytes: encodeWatermark({ ...wanted, writer: this.writer }) }
      })
    } catch (error) {
      if (error instanceof StoreError) throw error
      throw new StoreError(
        'unavailable',
        `The signing watermark file cannot be written: ${error instanceof Error ? error.message : String(error)}`
      )
    }
    this.#seen = { ...wanted, writer: this.writer }
    this.#written = maxWatermark(this.#written, wanted)
  }
}

export const maxWatermark = (a: SigningWatermark, b: SigningWatermark): SigningWatermark => ({
  height: Math.max(a.height, b.height),
  promises: Math.max(a.promises, b.promises)
})
const sameRecord = (a: WatermarkRecord, b: WatermarkRecord): boolean =>
  a.writer === b.writer && a.height === b.height && a.promises === b.promises
const covers = (a: SigningWatermark, b: SigningWatermark): boolean => a.height >= b.height && a.promises >= b.promises

/** Returns the offset of the invalid or older record, which the next write replaces. */
function nextWriteOffset(contents: Uint8Array): number {
  const first = recordAt(contents, 0)
  const second = recordAt(contents, SECOND_RECORD_OFFSET)
  if (first === null) return 0
  return second === null || covers(first, second) ? SECOND_RECORD_OFFSET : 0
}

export function encodeWatermark({ height, promises, writer }: WatermarkRecord): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(RECORD_BYTES)
  const view = new DataView(bytes.buffer)
  for (const [i, value] of [height, promises, writer].entries()) {
    view.setBigUint64(8 * i, BigInt(value))
    view.setBigUint64(24 + 8 * i, ~BigInt(value) & U64)
  }
  return bytes
}

/** @returns the newest valid record in the file, or one with EMPTY_WATERMARK if there is none */
export function newestRecord(file: Uint8Array): WatermarkRecord {
  const first = recordAt(file, 0)
  const second = recordAt(file, SECOND_RECORD_OFFSET)
  if (first === null || second === null) return first ?? second ?? { ...EMPTY_WATERMARK, writer: 0 }
  return covers(second, first) ? second : first
}

function recordAt(file: Uint8Array, at: number): WatermarkRecord | null {
  if (file.length < at + RECORD_BYTES) return null
  const view = new DataView(file.buffer, file.byteOffset + at, RECORD_BYTES)
  const values: number[] = []
  for (let i = 0; i < 3; i++) {
    const value = view.getBigUint64(8 * i)
    if ((value ^ view.getBigUint64(24 + 8 * i)) !== U64 || value > BigInt(Number.MAX_SAFE_INTEGER)) return null
    values.push(Number(value))
  }
  return { height: values[0]!, promises: values[1]!, writer: values[2]! }
}
