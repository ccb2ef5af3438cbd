/**
 * Writes and reads the frames of a backup, one at a time, so that its size is not limited by memory.
 *
 * A frame is a length, its contents and a checksum, which also covers the checksum before it. An empty
 * frame ends the file. A change, a missing frame and a truncated file are therefore all noticed.
 */
import { createHash } from 'node:crypto'
import { open } from 'node:fs/promises'
import type { FileHandle } from 'node:fs/promises'
import { BACKUP_NODE_START, backupMagic, backupVersion, FRAME_LENGTH_BYTES, MAGIC_BYTES } from '#shared/backupLayout'
import type { BackupVersion } from '#shared/backupLayout'
import { equalBytes, u32le } from '#core/encoding/bytes'
import { HASH_BYTES } from '#core/crypto/hash'
import { MAX_NODE_FILE_BYTES } from '#node/runtime/storage/nodeFile'
import { StartError } from '../startError.ts'

const END = new Uint8Array(0)

export const damagedBackup = (file: string): StartError =>
  new StartError(`${file} is truncated or has been modified. Copy it again, or export the node again.`)

const checksumOf = (previous: Uint8Array, contents: Uint8Array): Uint8Array =>
  createHash('sha256').update(previous).update(contents).digest()

/** Yields the bytes of a backup with these frames, none of which may be empty. */
export async function* framed(frames: AsyncIterable<Uint8Array>, version: BackupVersion): AsyncGenerator<Uint8Array> {
  let checksum = backupMagic(version)
  const frame = (contents: Uint8Array): Uint8Array => {
    checksum = checksumOf(checksum, contents)
    return Buffer.concat([u32le(contents.length), contents, checksum])
  }
  yield checksum
  for await (const contents of frames) yield frame(contents)
  yield frame(END)
}

/** @returns fewer bytes than `length` only at the end of the file */
async function readNext(handle: FileHandle, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length)
  let filled = 0
  while (filled < length) {
    const { bytesRead } = await handle.read(bytes, filled, length - filled, null)
    if (bytesRead === 0) break
    filled += bytesRead
  }
  return bytes.subarray(0, filled)
}

async function readStart(file: string): Promise<Uint8Array> {
  const handle = await open(file, 'r')
  return readNext(handle, BACKUP_NODE_START).finally(() => handle.close())
}

/** Returns null for a node file of version 1, and for anything else that is no backup. */
export const readBackupVersion = async (file: string): Promise<BackupVersion | null> =>
  backupVersion(await readStart(file))

/** Whether the file is a node file of any version. */
export const isNodeFile = async (file: string): Promise<boolean> =>
  /^quorumble-node-\d/.test(Buffer.from(await readStart(file)).toString('latin1'))

/**
 * Yields the contents of each frame of a backup.
 * @throws StartError if the file is damaged or incomplete
 */
export async function* readFrames(file: string): AsyncGenerator<Uint8Array> {
  await using handle = await open(file, 'r')
  const damaged = damagedBackup(file)
  const read = async (length: number): Promise<Uint8Array> => {
    const bytes = length > MAX_NODE_FILE_BYTES ? END : await readNext(handle, length)
    if (bytes.length < length) throw damaged
    return bytes
  }
  let checksum = await read(MAGIC_BYTES)
  for (;;) {
    const contents = await read(Buffer.from(await read(FRAME_LENGTH_BYTES)).readUInt32LE())
    checksum = checksumOf(checksum, contents)
    if (!equalBytes(await read(HASH_BYTES), checksum)) throw damaged
    if (contents.length === 0) return
    yield contents
  }
}
