/** Measures a LevelDB directory and the disk that holds it. */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { StoreUsage } from '#node/ports'
import { freeBytes } from './diskSpace.ts'

/** The space that opening a database needs beside a copy of its logs: a new manifest, and the next few writes. */
const OPENING_MARGIN_BYTES = 1024 * 1024

async function totalSize(directory: string, isCounted: (name: string) => boolean): Promise<number> {
  const names = (await readdir(directory)).filter(isCounted)
  // Compaction may delete a file after it was listed. Such a file counts as 0 bytes.
  const sizeOf = (name: string): Promise<number> =>
    stat(join(directory, name)).then(
      file => file.size,
      () => 0
    )
  return (await Promise.all(names.map(sizeOf))).reduce((sum, size) => sum + size, 0)
}

export async function diskUsage(directory: string): Promise<Pick<StoreUsage, 'usedBytes' | 'quotaBytes'>> {
  const usedBytes = await totalSize(directory, () => true).catch(() => null)
  const free = freeBytes(directory)
  if (usedBytes === null || free === null) return { usedBytes: null, quotaBytes: null }
  return { usedBytes, quotaBytes: usedBytes + free }
}

/** Whether the disk has the space to open the database, which copies its logs into tables. */
export async function hasSpaceToOpen(directory: string): Promise<boolean> {
  const logBytes = await totalSize(directory, name => name.endsWith('.log'))
  return (freeBytes(directory) ?? Infinity) >= logBytes + OPENING_MARGIN_BYTES
}
