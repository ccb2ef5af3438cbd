/** `--import <folder>`, which restores what `--backup` has saved into an empty data folder. */
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { StoreError } from '#node/ports'
import { isNoSpace } from '#platform/server/diskSpace'
import { consoleReporter } from '#platform/server/output'
import { roomIn } from '../../backup/companionFiles.ts'
import { importInto, verifyFile } from '../../backup/importNode.ts'
import { teacherSecretIn } from '../../classroom/teacherSecret.ts'
import { lockDataDirectory, storeDirectory } from '../../data/dataDirectory.ts'
import { openStore } from '../../data/openStore.ts'
import { refuseDeniedFiles } from '../../data/permissions.ts'
import { unlockServerKey } from '../../data/serverKey.ts'
import { isImportUnfinished } from '../../data/unfinishedImport.ts'
import type { ServerOptions } from '../../serverOptions.ts'
import { PassphraseError, StartError } from '../../startError.ts'
import { readEach } from '../../rooms/roomFacts.ts'
import { writeMakerLinks } from '../../rooms/stored/makerLinks.ts'
import { RoomFolders } from '../../rooms/stored/roomFolders.ts'
import { writeRoomRecord } from '../../rooms/stored/roomRecord.ts'
import { importRoom } from '../../rooms/backups/restoredRoom.ts'
import { BackupFolder } from './backupFolder.ts'
import { unsealLinks } from '../../rooms/backups/linksFile.ts'
import type { Links } from '../../rooms/backups/linksFile.ts'
import { RoomTally } from './roomTally.ts'

const CHOICE_NOTE =
  'The rooms may have finalised later blocks, so each signs nothing until its owner or the operator chooses how it continues. Start the server, and print the new operator’s link with --operator-url.'

/**
 * The main room comes last, so an import that was interrupted can be repeated, and skips the rooms that it has.
 * @returns a summary for the operator
 * @throws StartError unless every room has been restored
 */
export async function importFolder(options: ServerOptions, source: string): Promise<string> {
  const { dataDirectory } = options
  const backup = new BackupFolder(source)
  const index = backup.readIndex()
  if (index === null)
    throw new StartError(`${source} has no backup.json. Give the folder that --backup wrote, or one backup file.`)
  const { linksFile } = backup
  const links = existsSync(linksFile) ? await unsealLinks(await readFile(linksFile), linksFile, options) : null

  refuseDeniedFiles(dataDirectory)
  await using resources = new AsyncDisposableStack()
  resources.defer(await lockDataDirectory(dataDirectory))
  if (existsSync(storeDirectory(dataDirectory)) && !isImportUnfinished(dataDirectory))
    throw new StartError(
      `${dataDirectory} already holds a room. Restore into an empty folder: choose one with --data, or move this one's contents away. To add one room to a server, use the operator's screen.`
    )
  const folders = new RoomFolders(dataDirectory)
  await folders.removeUnfinished()
  if (links !== null) await writeMakerLinks(dataDirectory, links.makers)

  using tally = new RoomTally(index.rooms.length + 1, 'restored')
  let fatal = null as StartError | null
  async function restore(name: string | null): Promise<void> {
    if (fatal !== null) return
    try {
      if (name === null) await restoreMain(backup.fileOf(null), links, options)
      else if (!folders.has(name)) await restoreRoom(name, backup.fileOf(name), links, options)
      tally.done++
    } catch (error) {
      if (isDiskFull(error))
        fatal = new StartError(
          `The disk that holds ${dataDirectory} is full, so only ${tally.summary}. Free some space, and run the command again before you start the server.`
        )
      // Without a file of links, the rooms are the first to test the passphrase.
      else if (error instanceof PassphraseError && links === null && tally.done === 0) fatal = error
      else tally.fail(name, error)
    }
  }
  await readEach(index.rooms, restore)
  await restore(null)
  if (fatal !== null) throw fatal

  const linksNote =
    links === null
      ? 'The backup has no links, so give each owner and maker a new one on the operator’s screen.'
      : 'The owners’ and makers’ links work as they did when the backup was made.'
  const summary = `${tally.summary} in ${dataDirectory}. ${linksNote} ${CHOICE_NOTE}`
  if (tally.failed > 0) throw new StartError(summary)
  return summary
}

async function restoreRoom(name: string, file: string, links: Links | null, options: ServerOptions): Promise<void> {
  const verified = await verifyFile(file, options)
  await new RoomFolders(options.dataDirectory).create(name, async folder => {
    await importRoom(folder, verified, options)
    const { record } = roomIn(verified.companions)
    if (record !== null) await writeRoomRecord(folder, record)
    await restoreOwner(name, folder, links)
  })
}

/** The caller holds the data folder's lock. */
async function restoreMain(file: string, links: Links | null, options: ServerOptions): Promise<void> {
  const verified = await verifyFile(file, options)
  await restoreOwner(null, options.dataDirectory, links)
  const store = await openStore({ ...options, newNetwork: false, reopen: null }, consoleReporter, true)
  try {
    await importInto(store, verified, options, await unlockServerKey(store, options))
  } finally {
    await store.close()
  }
}

async function restoreOwner(name: string | null, folder: string, links: Links | null): Promise<void> {
  const owner = links?.owners.find(each => each.name === name)
  if (owner !== undefined) await teacherSecretIn(folder).replace(owner.secret)
}

const isDiskFull = (error: unknown): boolean =>
  isNoSpace(error) ||
  (error instanceof StoreError && error.code === 'full') ||
  (error instanceof Error && isDiskFull(error.cause))
