/** Tells a data folder that has lost a whole database from a new one. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { StoreError } from '#node/ports'
import { hasDatabase } from '#platform/server/levelStore'
import { WATERMARKS_FOLDER } from './dataDirectory.ts'

/**
 * A key's watermark file is created after its database, and outlives it.
 * @param watermarkPrefix how the names of the database's watermark files begin
 * @throws StoreError 'damaged'
 */
export async function refuseLostDatabase(
  dataDirectory: string,
  directory: string,
  watermarkPrefix: string
): Promise<void> {
  const watermarks = await readdir(join(dataDirectory, WATERMARKS_FOLDER)).catch(() => [])
  if (!watermarks.some(name => name.startsWith(watermarkPrefix)) || (await hasDatabase(directory))) return
  throw new StoreError(
    'damaged',
    `The database ${directory} is missing, although a node has run in ${dataDirectory}. Nothing has been changed. Put that folder back, or restore a backup into a new data folder.`
  )
}
