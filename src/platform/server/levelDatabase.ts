/** Opens LevelDB databases, and uses their locks to keep other processes out of a folder. */
import { existsSync } from 'node:fs'
import { mkdir, realpath } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { ClassicLevel, OpenOptions } from 'classic-level'
import { StoreError } from '#node/ports'
import { createPrivateFolder } from './gitIgnore.ts'

export type Level = ClassicLevel<string, Uint8Array>
/** Releases a lock. It never rejects. */
export type Unlock = () => Promise<void>

/** The empty database whose lock stands for that of the folder around it. */
const LOCK_FOLDER = 'lock'

/**
 * The real paths of the databases that are open in this thread. LevelDB must not be asked for one
 * of them again: on POSIX systems its refusal closes the lock file, which releases the first lock.
 */
const openPaths = new Set<string>()

/** Loads the native module on first use, so that commands without a database run on any platform. */
async function loadLevel(): Promise<typeof ClassicLevel> {
  try {
    return (await import('classic-level')).ClassicLevel
  } catch (error) {
    const { platform, arch } = process
    const remedy =
      platform === 'win32' && arch === 'arm64'
        ? 'Install the x64 version of Node from nodejs.org, which Windows 11 on ARM can run, and install Quorumble again.'
        : 'Install Quorumble again. If that does not help, run "npx node-gyp rebuild" in node_modules/classic-level, which needs a C++ compiler.'
    const [cause] = (error as Error).message.split('\n')
    throw new StoreError(
      'unavailable',
      `The database library cannot be loaded on ${platform} ${arch} (${cause}). ${remedy}`
    )
  }
}

/** Whether a database's lock was refused. LevelDB does not say whether it is open elsewhere or cannot be locked. */
export function isLocked(error: unknown): boolean {
  const { code, cause } = Object(error) as { code?: string; cause?: { code?: string } }
  return code === 'LEVEL_LOCKED' || cause?.code === 'LEVEL_LOCKED'
}

export const inUseError = (directory: string): StoreError =>
  new StoreError(
    'denied',
    `${directory} is in use by another process. If a server is running on this folder, stop it first. If none is, the directory may be on a network drive without locks, or you may lack permission: choose another with --data.`
  )

/**
 * Opens the database in a directory that exists.
 * @throws LevelDB's error, or a StoreError if LevelDB cannot be loaded
 */
export async function openDatabase(directory: string, options: OpenOptions = {}): Promise<Level> {
  const Database = await loadLevel()
  // Some virtual drives on Windows have no real paths.
  const path = await realpath(directory).catch(() => resolve(directory))
  if (openPaths.has(path)) throw Object.assign(new Error(`${path} is open already.`), { code: 'LEVEL_LOCKED' })
  openPaths.add(path)
  try {
    const db = new Database<string, Uint8Array>(path, { keyEncoding: 'utf8', valueEncoding: 'view', ...options })
    await db.open()
    db.once('closed', () => openPaths.delete(path))
    return db
  } catch (error) {
    openPaths.delete(path)
    throw error
  }
}

/** Deletes a closed database's files. */
export const destroyDatabase = async (directory: string): Promise<void> => (await loadLevel()).destroy(directory)

/** Returns whether any process has this database open. Its data is neither read nor changed. */
export async function isDatabaseInUse(directory: string): Promise<boolean> {
  if (!existsSync(directory)) return false
  // LevelDB takes the lock first, and then fails on one of these two options.
  return openDatabase(directory, { createIfMissing: false, errorIfExists: true }).then(() => false, isLocked)
}

/**
 * Keeps other callers out of a folder, which is created if necessary. The operating system releases
 * the lock if the process dies. A folder in which no lock can be created, as on a full disk, stays
 * unlocked, because the databases in it have locks of their own and report that problem better.
 * @throws StoreError if the folder is locked already
 */
export async function lockFolder(folder: string): Promise<Unlock> {
  const directory = join(folder, LOCK_FOLDER)
  const tryToLock = async (): Promise<Level | null> => {
    try {
      await createPrivateFolder(folder)
      await mkdir(directory, { recursive: true, mode: 0o700 })
      return await openDatabase(directory)
    } catch (error) {
      if (isLocked(error)) throw inUseError(folder)
      // A power failure can damage the database. It holds nothing, so it is simply replaced.
      await destroyDatabase(directory).catch(() => undefined)
      return null
    }
  }
  const db = (await tryToLock()) ?? (await tryToLock())
  return async () => db?.close().catch(() => undefined)
}
