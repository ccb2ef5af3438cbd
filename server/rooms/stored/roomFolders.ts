/**
 * The folder `rooms/`, which holds one data folder for each room. A room appears and disappears by one rename, so a
 * kill leaves it whole or absent.
 */
import { randomInt } from 'node:crypto'
import { statSync } from 'node:fs'
import { mkdir, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { ROOM_NAME } from '#shared/rooms/roomAddress'
import { syncFolderIfPossible } from '#platform/server/atomicFile'
import { removeWithRetry, renameWithRetry } from '#platform/server/lockedFiles'

export const ROOMS_FOLDER = 'rooms'
/** No room's name starts like this. Such a folder is being made or deleted. */
const UNFINISHED_PREFIX = '.unfinished-'
/** Without vowels, the random part of a name spells no word. */
const NAME_ALPHABET = 'bcdfghjkmnpqrstvwxz23456789'
/** The random characters in a name. They hold 38 bits, which keep strangers out, and two servers' names apart. */
const RANDOM_LENGTH = 8
/** The most characters that a name takes from the title. */
const SLUG_LENGTH = 24

/** Returns a new name, which starts with the title's words as far as they have Latin letters. */
export function drawRoomName(title: string): string {
  // Capitals spell out a letter such as ß.
  const plain = title
    .normalize('NFKD')
    .replaceAll(/[\p{M}'’]/gu, '')
    .toUpperCase()
    .toLowerCase()
  const slug = (plain.match(/[a-z0-9]+/g) ?? ['room']).join('-').slice(0, SLUG_LENGTH).replace(/-$/, '')
  const random = Array.from({ length: RANDOM_LENGTH }, () => NAME_ALPHABET[randomInt(NAME_ALPHABET.length)])
  return `${slug}-${random.join('')}`
}

export class RoomFolders {
  readonly #parent: string

  constructor(dataDirectory: string) {
    this.#parent = join(dataDirectory, ROOMS_FOLDER)
  }

  pathOf(name: string): string {
    return join(this.#parent, name)
  }

  /** @param name may be any text */
  has(name: string): boolean {
    try {
      return ROOM_NAME.test(name) && statSync(this.pathOf(name)).isDirectory()
    } catch {
      return false
    }
  }

  async names(): Promise<string[]> {
    return (await this.#entries()).filter(name => ROOM_NAME.test(name))
  }

  /** Deletes what a kill has left. The caller must have locked the data folder. */
  async removeUnfinished(): Promise<void> {
    for (const name of await this.#entries())
      if (name.startsWith(UNFINISHED_PREFIX)) await removeWithRetry(this.pathOf(name))
  }

  /** @param fill writes the room's files into an empty folder. If it fails, nothing remains. */
  async create(name: string, fill: (folder: string) => Promise<void>): Promise<void> {
    const draft = this.pathOf(UNFINISHED_PREFIX + name)
    await mkdir(this.#parent, { recursive: true, mode: 0o700 })
    await mkdir(draft, { mode: 0o700 })
    try {
      await fill(draft)
      await renameWithRetry(draft, this.pathOf(name))
    } catch (error) {
      await removeWithRetry(draft)
      throw error
    }
    await syncFolderIfPossible(this.#parent)
  }

  /** Returns the path for a temporary file on the rooms' disk, which the next start deletes. */
  async scratchFile(id: string): Promise<string> {
    await mkdir(this.#parent, { recursive: true, mode: 0o700 })
    return this.pathOf(`${UNFINISHED_PREFIX}${id}.part`)
  }

  /** The room must be closed. */
  async remove(name: string): Promise<void> {
    const remains = this.pathOf(UNFINISHED_PREFIX + name)
    await renameWithRetry(this.pathOf(name), remains)
    await syncFolderIfPossible(this.#parent)
    await removeWithRetry(remains)
  }

  async #entries(): Promise<string[]> {
    return readdir(this.#parent).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
      throw error
    })
  }
}
