/** The `--backup` command, which saves every room of a data folder, whether or not its server is running. */
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { plural } from '#core/text/quantities'
import { describeWriteFailure, writePrivateFile } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { lockFolder } from '#platform/server/levelDatabase'
import type { Unlock } from '#platform/server/levelDatabase'
import { storeDirectory } from '../../data/dataDirectory.ts'
import type { ServerOptions } from '../../serverOptions.ts'
import { PassphraseError, StartError } from '../../startError.ts'
import { readEach } from '../../rooms/roomFacts.ts'
import { RoomFolders } from '../../rooms/stored/roomFolders.ts'
import { BackupFolder } from './backupFolder.ts'
import type { BackupPlan } from '../../rooms/backups/backupPlan.ts'
import { openBackupSource, ServerLostError } from './backupSources.ts'
import type { BackupSource } from './backupSources.ts'
import { RoomTally } from './roomTally.ts'

/**
 * Each file is replaced only once its new contents are complete.
 * @returns a summary for the operator
 * @throws StartError unless every room has been saved
 */
export async function backUpServer(options: ServerOptions, target: string): Promise<string> {
  const { dataDirectory } = options
  const folder = new BackupFolder(target)
  const refuseTarget = (error: unknown): never => {
    if (error instanceof StartError) throw error
    throw new StartError(describeWriteFailure(target, error, 'Give a folder that this user may write to.'))
  }
  await refuseEmpty(dataDirectory)
  await folder.refuseInside(dataDirectory)
  await using resources = new AsyncDisposableStack()
  resources.defer(await lockBackups(dataDirectory))
  await using source = await openBackupSource(options)
  const plan = await source.plan()
  const moved = await folder.prepare(plan.serverId, plan.names).catch(refuseTarget)
  using tally = new RoomTally(plan.names.length + 1, 'backed up')
  await saveRooms(plan.names, source, folder, tally)
  await saveLinks(plan, folder).catch(refuseTarget)

  const notes = [`${tally.summary} in ${target}.`, encryptionNote(plan, options)]
  if (moved > 0)
    notes.push(
      `The server no longer has ${plural(moved, 'room')}, whose last backup is now in ${folder.deletedFolder}.`
    )
  if (tally.failed === 0) return notes.join(' ')
  throw new StartError([...notes, 'A room that has failed keeps its earlier backup, if it has one.'].join(' '))
}

/** Two runs could mix their drafts of one file. The lock is in the data folder, because the target may be a network drive. */
const lockBackups = (dataDirectory: string): Promise<Unlock> =>
  lockFolder(join(dataDirectory, 'backing-up')).catch(() => {
    throw new StartError(`Another backup of ${dataDirectory} is running. Wait until it has finished.`)
  })

async function refuseEmpty(dataDirectory: string): Promise<void> {
  // A folder that cannot be read is reported later, with its remedy.
  const names = await new RoomFolders(dataDirectory).names().catch(() => null)
  if (!existsSync(storeDirectory(dataDirectory)) && names?.length === 0)
    throw new StartError(`There is nothing to back up in ${dataDirectory}. Give the server's folder with --data.`)
}

async function saveRooms(names: string[], source: BackupSource, folder: BackupFolder, tally: RoomTally): Promise<void> {
  let fatal = null as StartError | null
  async function save(name: string | null): Promise<void> {
    if (fatal !== null) return
    try {
      await writePrivateFile(folder.fileOf(name), await source.open(name))
      tally.done++
    } catch (error) {
      if (isNoSpace(error))
        fatal = new StartError(
          `The disk that holds ${folder.path} is full, so only ${tally.summary}. The others keep their earlier files. Free some space, or back up to another disk.`
        )
      else if (error instanceof ServerLostError || (name === null && error instanceof PassphraseError)) fatal = error
      else tally.fail(name, error)
    }
  }
  // The main room goes first, so that a wrong passphrase is reported once.
  await save(null)
  await readEach(names, save)
  if (fatal !== null) throw fatal
}

/** An older file would bring back links that have been revoked since. */
const saveLinks = ({ links }: BackupPlan, { linksFile }: BackupFolder): Promise<void> =>
  links === null ? rm(linksFile, { force: true }) : writePrivateFile(linksFile, Buffer.from(links, 'base64'))

function encryptionNote({ links, usesGivenPassphrase }: BackupPlan, { passphrase }: ServerOptions): string {
  if (links === null)
    return 'Nothing is encrypted, so anyone who has the folder can read the rooms’ keys and the students’ names. The owners’ and makers’ links are therefore left out. To encrypt the backup and include them, set QUORUMBLE_PASSPHRASE.'
  const which = usesGivenPassphrase
    ? 'the passphrase'
    : `the server’s passphrase${passphrase === null ? '' : ', not this command’s'}`
  return `The folder also holds the owners’ and makers’ links. Links, keys and classes are encrypted with ${which}.`
}
