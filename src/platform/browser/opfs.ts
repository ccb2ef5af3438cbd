/** Access to the origin private file system (OPFS) that hides the differences between engines. */
import { errorName, toStoreError } from './idbErrors.ts'

/** Declared here because the API exists only in workers and is missing from the DOM types. */
export interface SyncAccessHandle {
  getSize(): number
  read(bytes: Uint8Array, options: { at: number }): number
  write(bytes: Uint8Array, options: { at: number }): number
  truncate(size: number): void
  flush(): void
  close(): void
}

/** 'readwrite-unsafe' lets several tabs open one file in Chromium; other engines ignore it. */
export type AccessMode = 'readwrite' | 'readwrite-unsafe'

type WithAccess = FileSystemFileHandle & {
  createSyncAccessHandle(options: { mode: AccessMode }): Promise<SyncAccessHandle>
}

/**
 * The number of attempts to use a locked file. A tab that was just closed may hold the lock a
 * moment longer.
 */
const LOCKED_ATTEMPTS = 20
/** The pause between attempts to use a locked file. */
const LOCKED_PAUSE_MS = 100

/**
 * @returns null where there is no OPFS: insecure origins lack the call, and private windows of
 * Firefox and Safari reject it
 * @throws the browser's QuotaExceededError, which means that OPFS exists but is full
 */
export async function opfsRoot(): Promise<FileSystemDirectoryHandle | null> {
  try {
    return await navigator.storage.getDirectory()
  } catch (error) {
    if (toStoreError(error).code === 'full') throw error
    return null
  }
}

/**
 * Whether opening or removing a file failed because it is open elsewhere. Safari reports this as
 * InvalidStateError.
 */
export const isLocked = (error: unknown): boolean =>
  ['NoModificationAllowedError', 'InvalidStateError'].includes(errorName(error))

/** Repeats `operation` for about two seconds while its file is locked. */
export async function retryWhileLocked<T>(operation: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await operation()
    } catch (error) {
      if (!isLocked(error) || attempt === LOCKED_ATTEMPTS) throw error
      await new Promise(resolve => setTimeout(resolve, LOCKED_PAUSE_MS))
    }
  }
}

export const openAccessHandle = (
  file: FileSystemFileHandle,
  mode: AccessMode = 'readwrite'
): Promise<SyncAccessHandle> => retryWhileLocked(() => (file as WithAccess).createSyncAccessHandle({ mode }))

/** @throws QuotaExceededError, also where the browser reports a full disk as a short write */
export function writeAll(handle: SyncAccessHandle, bytes: Uint8Array, at: number): void {
  if (handle.write(bytes, { at }) < bytes.length)
    throw new DOMException('The write was cut short.', 'QuotaExceededError')
}
