/**
 * Retries file operations that fail because another program holds the file for a moment. On Windows,
 * virus scanners, the search indexer and OneDrive open every new file, which blocks its renaming and
 * deletion, and that of the folders around it.
 */
import { renameSync } from 'node:fs'
import { rename, rm } from 'node:fs/promises'

/** The errors of a locked file. Two of them can also mean a lack of permission, which looks the same. */
const LOCK_CODES = ['EPERM', 'EBUSY', 'EACCES']

/**
 * How long a rename, deletion or write waits for a file that another program has locked. A longer wait
 * would delay the report of a real lack of permission, and keep a class without its room.
 */
const LOCK_WAIT_MS = 5000
/** The pause between two attempts. */
const RETRY_INTERVAL_MS = 100
/** Attempts are counted instead of timed, so that a change of the clock has no effect. */
const MAX_RETRIES = LOCK_WAIT_MS / RETRY_INTERVAL_MS

export function isLockError(error: unknown): boolean {
  const { code = '' } = Object(error) as NodeJS.ErrnoException
  return LOCK_CODES.includes(code)
}

/**
 * @param operation must be safe to repeat after a failure
 * @throws the operation's error, at once if a lock cannot be the cause, and otherwise after `LOCK_WAIT_MS`
 */
export async function retryWhileLocked<T>(operation: () => Promise<T>): Promise<T> {
  for (let retries = 0; ; retries++) {
    try {
      return await operation()
    } catch (error) {
      if (!shouldRetry(error, retries)) throw error
    }
    await new Promise(resolve => setTimeout(resolve, RETRY_INTERVAL_MS))
  }
}

export const renameWithRetry = (from: string, to: string): Promise<void> => retryWhileLocked(() => rename(from, to))

/** Deletes a file, or a folder with its contents. A missing path is not an error. */
export const removeWithRetry = (path: string): Promise<void> =>
  retryWhileLocked(() => rm(path, { recursive: true, force: true }))

/** Blocks the thread while it waits, so it suits only work that is done once, at the start. */
export function renameWithRetrySync(from: string, to: string): void {
  const neverNotified = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  for (let retries = 0; ; retries++) {
    try {
      return renameSync(from, to)
    } catch (error) {
      if (!shouldRetry(error, retries)) throw error
    }
    Atomics.wait(neverNotified, 0, 0, RETRY_INTERVAL_MS)
  }
}

const shouldRetry = (error: unknown, retries: number): boolean => isLockError(error) && retries < MAX_RETRIES
