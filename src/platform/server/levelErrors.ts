/** Turns the errors of LevelDB and of the file system into errors that name the cause. */
import { StoreError } from '#node/ports'
import { freeBytes, isNoSpace } from './diskSpace.ts'
import { inUseError, isLocked } from './levelDatabase.ts'

/**
 * A write that fails with less free space than this is taken for a full disk. LevelDB writes this
 * much at once when it turns its log into a table.
 */
const FULL_DISK_BYTES = 4 * 1024 * 1024

export const diskFullError = (directory: string): StoreError =>
  new StoreError('full', `The disk that holds ${directory} is full.`)

/** LevelDB gives no error number, and on Windows its text is in the language of the system. */
const isDiskFull = (directory: string): boolean => (freeBytes(directory) ?? Infinity) < FULL_DISK_BYTES

/**
 * Converts any error to a `StoreError`. Also checks `cause`, because LevelDB wraps the reason for a
 * failed open in its own error.
 */
export function toStoreError(error: unknown, directory: string): StoreError {
  if (error instanceof StoreError) return error
  const { code, message, cause } = Object(error) as {
    code?: string
    message?: string
    cause?: { code?: string; message?: string }
  }
  const codes = [code, cause?.code]
  const text = `${message ?? String(error)} ${cause?.message ?? ''}`
  if (isLocked(error)) return inUseError(directory)
  if (
    codes.includes('EACCES') ||
    codes.includes('EPERM') ||
    codes.includes('EROFS') ||
    /permission denied|read-only file system/i.test(text)
  ) {
    return new StoreError(
      'denied',
      `${directory} cannot be written: permission denied. Choose another directory with --data, or change its owner.`
    )
  }
  if (codes.includes('ENOTDIR') || codes.includes('EEXIST'))
    return new StoreError('denied', `${directory} is not a directory. Choose another one with --data.`)
  if (
    isNoSpace(error) ||
    /no space left|quota exceeded/i.test(text) ||
    (codes.includes('LEVEL_IO_ERROR') && isDiskFull(directory))
  )
    return diskFullError(directory)
  if (codes.includes('LEVEL_CORRUPTION'))
    return new StoreError(
      'damaged',
      `The database in ${directory} is damaged (${text.trim()}). Restore a backup into a new data folder.`
    )
  if (codes.includes('LEVEL_DATABASE_NOT_OPEN')) return new StoreError('closed', 'The store was closed.')
  return new StoreError('unavailable', `The database in ${directory} failed: ${text.trim()}`)
}
