/**
 * The folder that `--backup` fills: `main.node`, `rooms/<name>.node`, `links.encrypted`, and `backup.json`, which lists
 * the rooms. The last file of a room that the server no longer has moves to `deleted/`.
 */
import { existsSync } from 'node:fs'
import { mkdir, realpath } from 'node:fs/promises'
import { basename, dirname, join, resolve, sep } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import { ROOM_NAME } from '#shared/rooms/roomAddress'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { createPrivateFolder } from '#platform/server/gitIgnore'
import { renameWithRetry } from '#platform/server/lockedFiles'
import { readStoredFile } from '../../data/dataFile.ts'
import { StartError } from '../../startError.ts'

/** The version that is written. */
const INDEX_VERSION = 1

const Index = v.object({
  version: v.literal(INDEX_VERSION),
  /** Tells one data folder from another, and gives nothing away. */
  serverId: v.string(),
  rooms: v.array(v.pipe(v.string(), v.regex(ROOM_NAME)))
})
type Index = v.InferOutput<typeof Index>

export class BackupFolder {
  readonly path: string
  readonly linksFile: string
  readonly deletedFolder: string
  readonly #indexFile: string

  constructor(path: string) {
    this.path = path
    this.linksFile = join(path, 'links.encrypted')
    this.deletedFolder = join(path, 'deleted')
    this.#indexFile = join(path, 'backup.json')
  }

  /** @param name null for the main room */
  fileOf(name: string | null): string {
    return name === null ? join(this.path, 'main.node') : join(this.path, 'rooms', `${name}.node`)
  }

  /** @throws DamageError */
  readIndex(): Index | null {
    return readStoredFile(this.#indexFile, 'the list of a backup’s rooms', text => parseJson(Index, text))
  }

  /** @throws StartError if the folder would be lost or overwritten together with the data */
  async refuseInside(dataDirectory: string): Promise<void> {
    const [target, data] = await Promise.all([realPathOf(this.path), realPathOf(dataDirectory)])
    if (`${target}${sep}`.startsWith(`${data}${sep}`))
      throw new StartError(
        `${this.path} is in the server's data folder, and would be lost with it. Give a folder elsewhere, preferably on another disk.`
      )
  }

  /**
   * Makes the folder ready for these rooms.
   * @returns how many files it has moved to `deleted/`
   * @throws StartError if it holds another server's backup, which an empty new server must not replace
   */
  async prepare(serverId: string, rooms: string[]): Promise<number> {
    const earlier = this.readIndex()
    const hasOtherFiles = existsSync(this.fileOf(null)) || existsSync(join(this.path, 'rooms'))
    if (earlier === null ? hasOtherFiles : earlier.serverId !== serverId)
      throw new StartError(
        `${this.path} holds the rooms of another data folder, or of this one before it was restored or got a new operator's link. Give a new folder, so that they are not overwritten.`
      )
    await createPrivateFolder(this.path)
    const gone = [...new Set(earlier?.rooms).difference(new Set(rooms))].map(name => this.fileOf(name))
    const files = gone.filter(file => existsSync(file))
    if (files.length > 0) await mkdir(this.deletedFolder, { recursive: true, mode: 0o700 })
    for (const file of files) await renameWithRetry(file, join(this.deletedFolder, basename(file)))
    const index: Index = { version: INDEX_VERSION, serverId, rooms }
    await writeAtomically(this.#indexFile, `${JSON.stringify(index, null, 2)}\n`, PRIVATE_MODE)
    await mkdir(join(this.path, 'rooms'), { recursive: true, mode: 0o700 })
    return files.length
  }
}

/** Follows the links in the part of the path that exists. */
async function realPathOf(path: string): Promise<string> {
  const absolute = resolve(path)
  const parent = dirname(absolute)
  return realpath(absolute).catch(async () =>
    parent === absolute ? absolute : join(await realPathOf(parent), basename(absolute))
  )
}
