/**
 * Stores each key's signing watermark, the height up to which the key must no longer sign (R6). It
 * is kept in a small file outside the database directory, so that restoring a database backup does
 * not roll it back.
 */
import { mkdir, open } from 'node:fs/promises'
import type { FileHandle } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { StoreError } from '#node/ports'
import type { Identity } from '#node/ports'
import { WatermarkStore } from '#node/storage/store/watermarkStore'
import type { WatermarkFile, OpenWatermark } from '#node/storage/store/watermarkStore'
import { isNoSpace } from './diskSpace.ts'
import { diskFullError } from './levelErrors.ts'
import { retryWhileLocked } from './lockedFiles.ts'

/** A watermark file holds two records in two disk sectors. Any further bytes are ignored. */
const FILE_BYTES = 1024

/**
 * @param fileNameOf returns the name of the watermark file, which must be unique per key and
 *   network
 */
export function watermarksInFolder(
  folder: string,
  fileNameOf: (genesis: Uint8Array, identity: Identity) => string
): OpenWatermark {
  return async (genesis, identity, writer) => {
    const path = join(folder, fileNameOf(genesis, identity))
    try {
      await mkdir(folder, { recursive: true, mode: 0o700 })
      return new WatermarkStore(new DiskWatermarkFile(await openOrCreate(path), folder), writer)
    } catch (error) {
      if (isNoSpace(error)) throw diskFullError(folder)
      throw new StoreError(
        'denied',
        `${path} cannot be written (${(error as NodeJS.ErrnoException).code}). The node cannot vote safely without this file. Change its owner.`
      )
    }
  }
}

/**
 * Opens the file, creating it if necessary. After creating it, syncs the folder so that the
 * directory entry survives a crash.
 */
async function openOrCreate(path: string): Promise<FileHandle> {
  try {
    return await retryWhileLocked(() => open(path, 'r+'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  }
  const file = await open(path, 'wx+', 0o600)
  try {
    await syncFolder(dirname(path))
    return file
  } catch (error) {
    await file.close()
    throw error
  }
}

/**
 * Errors with which Windows and some network file systems reject syncing a folder. There the
 * directory entry is only as durable as the system makes it.
 */
const SYNC_UNSUPPORTED_CODES = ['EPERM', 'EINVAL', 'EBADF', 'EISDIR']

async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r')
  try {
    await folder.sync()
  } catch (error) {
    if (!SYNC_UNSUPPORTED_CODES.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  } finally {
    await folder.close()
  }
}

/** Needs no lock, because only the process that holds the database accesses its watermarks. */
class DiskWatermarkFile implements WatermarkFile {
  private readonly file: FileHandle
  private readonly folder: string

  constructor(file: FileHandle, folder: string) {
    this.file = file
    this.folder = folder
  }

  async read(): Promise<Uint8Array> {
    const bytes = new Uint8Array(FILE_BYTES)
    const { bytesRead } = await this.file.read(bytes, 0, FILE_BYTES, 0)
    return bytes.subarray(0, bytesRead)
  }

  async update(change: Parameters<WatermarkFile['update']>[0]): Promise<void> {
    const write = change(await this.read())
    if (write === null) return
    try {
      const { bytesWritten } = await this.file.write(write.bytes, 0, write.bytes.length, write.at)
      if (bytesWritten < write.bytes.length) throw diskFullError(this.folder)
      await this.file.datasync()
    } catch (error) {
      throw isNoSpace(error) ? diskFullError(this.folder) : error
    }
  }

  close(): Promise<void> {
    return this.file.close()
  }
}
