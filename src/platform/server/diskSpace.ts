/** Tells how much space a disk has left, and whether a write failed for lack of it. */
import { statfsSync } from 'node:fs'
import type { StatsFs } from 'node:fs'

/**
 * Linux counts blocks of `frsize` bytes, which older versions of Node do not report. A `bsize` above this may be only
 * the preferred size of a transfer, as in a folder that Docker Desktop shares.
 */
const MAX_PLAUSIBLE_BLOCK_BYTES = 4096

/** Whether a file operation failed because the disk is full or the user's quota is used up. */
export function isNoSpace(error: unknown): boolean {
  const { code } = Object(error) as { code?: string }
  return code === 'ENOSPC' || code === 'EDQUOT'
}

/** Returns the bytes that an ordinary user can still write to the disk that holds `path`, or null if that is unknown. */
export function freeBytes(path: string): number | null {
  try {
    const { bavail, bsize, frsize }: StatsFs & { frsize?: number } = statfsSync(path)
    if (frsize) return bavail * frsize
    return process.platform === 'linux' && bsize > MAX_PLAUSIBLE_BLOCK_BYTES ? null : bavail * bsize
  } catch {
    return null
  }
}
