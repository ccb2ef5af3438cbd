/** Tells how much space a disk has left, and whether a write failed for lack of it. */
import { statfsSync } from 'node:fs'

/** Whether a file operation failed because the disk is full or the user's quota is used up. */
export function isNoSpace(error: unknown): boolean {
  const { code } = Object(error) as { code?: string }
  return code === 'ENOSPC' || code === 'EDQUOT'
}

/** Returns the bytes that an ordinary user can still write to the disk that holds `path`, or null if that is unknown. */
export function freeBytes(path: string): number | null {
  try {
    // `bsize` may be only the preferred size of a transfer, as in a folder that Docker Desktop shares.
    const { bavail, frsize } = statfsSync(path)
    return bavail * frsize
  } catch {
    return null
  }
}
