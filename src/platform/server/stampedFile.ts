/**
 * Small JSON files that can tell whether they have been copied. Every write creates a new file, which holds its
 * own inode number and birth time. A rename keeps both, and so do a reboot and a mount in another container. A copy
 * has other values, and so has a later file that old contents are written over.
 */
import type { BigIntStats } from 'node:fs'
import { open, readFile, stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { PRIVATE_MODE, syncFolder } from './atomicFile.ts'
import { removeWithRetry, renameWithRetry, retryWhileLocked } from './lockedFiles.ts'

type Fields = Readonly<Record<string, unknown>>

export interface StampedFile {
  /** Empty if the file is damaged. */
  fields: Fields
  /** Whether this is the very file that `writeStamped` created. */
  isOriginal: boolean
}

const inodeAndBirth = ({ ino, birthtimeNs }: BigIntStats): string => `${ino}@${birthtimeNs}`
/** For systems that report the time of the last change in place of the birth time. */
const inodeAlone = ({ ino }: BigIntStats): string => String(ino)
const STAMPS = [inodeAndBirth, inodeAlone]

/**
 * @returns null if there is no such file
 * @throws the system's error if the file cannot be read, which says nothing about its origin
 */
export async function readStamped(path: string): Promise<StampedFile | null> {
  const stats = await stat(path, { bigint: true }).catch(() => null)
  if (stats === null) return null
  const text = await retryWhileLocked(() => readFile(path, 'utf8'))
  try {
    const { stamp, ...fields } = JSON.parse(text) as Fields
    return { fields, isOriginal: STAMPS.some(stampOf => stampOf(stats) === stamp) }
  } catch {
    return { fields: {}, isOriginal: false }
  }
}

/**
 * Replaces the file atomically. Writes to one path must take turns.
 * @returns false if the file system gives a file no lasting identity, so that the new file passes for a copy
 */
export async function writeStamped(path: string, fields: Fields): Promise<boolean> {
  const draft = `${path}.new`
  for (const stampOf of STAMPS) {
    await removeWithRetry(draft)
    const file = await open(draft, 'wx', PRIVATE_MODE)
    try {
      const stamp = stampOf(await file.stat({ bigint: true }))
      await file.writeFile(`${JSON.stringify({ ...fields, stamp })}\n`)
      await file.sync()
    } finally {
      await file.close()
    }
    await renameWithRetry(draft, path)
    // Windows cannot open a folder.
    await syncFolder(dirname(path)).catch(() => undefined)
    if ((await readStamped(path))?.isOriginal === true) return true
  }
  return false
}
