/**
 * The `--export` and `--import` commands, which copy the whole node between the data folder and a
 * file without starting the server.
 */
import { plural } from '#core/text/quantities'
import { StoreError } from '#node/ports'
import { unlockServerKey } from '../data/serverKey.ts'
import { RoomFolders } from '../rooms/stored/roomFolders.ts'
import { withStore } from './withStore.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { StartError } from '../startError.ts'
import { checkExportPaths, exportTo } from './exportNode.ts'
import { importInto, verifyFile } from './importNode.ts'

/**
 * @returns a summary for the operator
 * @throws StartError if the file or the store cannot be used
 */
export async function exportOrImport(options: ServerOptions): Promise<string> {
  const command = options.transfer!
  const { file } = command
  try {
    // Validate the file before opening the store, so that an invalid file does not cause the
    // existing room to be archived.
    const verified = command.kind === 'import' ? await verifyFile(file, options) : null
    if (command.kind === 'export') await checkExportPaths(file, options.dataDirectory)
    // An export reads the current room, even if QUORUMBLE_NEW_NETWORK is set for the server.
    const newNetwork = options.newNetwork && command.kind === 'import'
    return await withStore({ ...options, newNetwork }, async store => {
      const sealed = await unlockServerKey(store, options)
      return command.kind === 'export'
        ? (await exportTo(store, command, options)) + (await otherRoomsNote(options.dataDirectory))
        : importInto(store, verified!, options, sealed)
    })
  } catch (error) {
    if (error instanceof StoreError) throw new StartError(error.message)
    if (typeof (error as NodeJS.ErrnoException).code === 'string')
      throw new StartError(`${file} cannot be used (${(error as NodeJS.ErrnoException).code}). Give another file.`)
    throw error
  }
}

async function otherRoomsNote(dataDirectory: string): Promise<string> {
  const { length } = await new RoomFolders(dataDirectory).names()
  if (length === 0) return ''
  return ` The file holds the main room only, and not the server’s ${plural(length, 'other room')}. To save them all, use --backup <folder>.`
}
