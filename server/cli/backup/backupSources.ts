/** Where `--backup` gets the rooms: from the running server, or else from the data folder itself. */
import { setTimeout as delay } from 'node:timers/promises'
import type { ApiFailure } from '#shared/apiResult'
import type { Download } from '#shared/rooms/roomsApi'
import { contactServer } from '../../listener/serverContact.ts'
import type { ServerContact } from '../../listener/serverContact.ts'
import { lockDataDirectory } from '../../data/dataDirectory.ts'
import { sealingKey } from '../../data/passphraseKeys.ts'
import { refuseDeniedFiles } from '../../data/permissions.ts'
import type { ServerOptions } from '../../serverOptions.ts'
import { StartError } from '../../startError.ts'
import { MakerLinks } from '../../rooms/stored/makerLinks.ts'
import { operatorSecretIn } from '../../rooms/stored/operatorSecret.ts'
import { RoomFolders } from '../../rooms/stored/roomFolders.ts'
import { openRoomBackup } from '../../rooms/backups/roomBackup.ts'
import { accessToFolder } from '../../rooms/storeAccess.ts'
import { planBackup } from '../../rooms/backups/backupPlan.ts'
import type { BackupPlan } from '../../rooms/backups/backupPlan.ts'

/** How often a busy server is asked again, and the pause before each attempt. Together they outlast an unused ticket. */
const BUSY_RETRIES = 35
const BUSY_PAUSE_MS = 2000

export interface BackupSource extends AsyncDisposable {
  plan: () => Promise<BackupPlan>
  /** @param name null for the main room */
  open: (name: string | null) => Promise<AsyncIterable<Uint8Array>>
}

/** No further room can be saved. */
export class ServerLostError extends StartError {
  constructor() {
    super('The server has stopped answering, so the backup is incomplete. Run the command again.')
  }
}

/** @throws StartError if the folder is in use by something that does not answer as its server */
export async function openBackupSource(options: ServerOptions): Promise<BackupSource> {
  const { dataDirectory, port } = options
  refuseDeniedFiles(dataDirectory)
  const unlock = await lockDataDirectory(dataDirectory).catch(() => null)
  if (unlock !== null) return { ...folderSource(options), [Symbol.asyncDispose]: unlock }
  const server = await contactServer(options)
  if (server !== null) return { ...serverSource(server, options), [Symbol.asyncDispose]: async () => undefined }
  throw new StartError(
    `${dataDirectory} is in use, but its server does not answer on port ${port}. If it is starting, or another command is using the folder, try again. If it runs in a container, run this command there.`
  )
}

type Reader = Pick<BackupSource, 'plan' | 'open'>

function folderSource(options: ServerOptions): Reader {
  const { dataDirectory, passphrase } = options
  const folders = new RoomFolders(dataDirectory)
  const folderOf = (name: string | null): string => (name === null ? dataDirectory : folders.pathOf(name))
  return {
    async plan() {
      const names = (await folders.names()).filter(name => folders.has(name))
      const rooms = [null, ...names].map(name => ({ name, folder: folderOf(name) }))
      const makers = new MakerLinks(dataDirectory).all
      const operatorSecret = await operatorSecretIn(dataDirectory).loadOrCreate()
      return planBackup({ rooms, makers, operatorSecret, passphrase }, passphrase)
    },
    open: async name =>
      openRoomBackup({
        name,
        access: accessToFolder(folderOf(name)),
        stored: { ...options, dataDirectory: folderOf(name) },
        passphraseKey: passphrase === null ? null : await sealingKey(passphrase)
      })
  }
}

function serverSource({ call, url }: ServerContact, options: ServerOptions): Reader {
  const passphrase = options.passphrase ?? undefined
  return {
    async plan() {
      const response = await accepted(() => call({ kind: 'backup', passphrase }))
      return (await response.json()) as BackupPlan
    },
    async open(name) {
      const offer = await accepted(() => call({ kind: 'download', name, passphrase }))
      const { path } = (await offer.json()) as Download
      return bodyOf(await accepted(() => fetch(`${url}/${path}`)))
    }
  }
}

/** @throws StartError with the server's reason if it refuses */
async function accepted(send: () => Promise<Response>): Promise<Response> {
  for (let retries = 0; ; retries++) {
    const response = await send().catch(() => null)
    if (response === null) throw new ServerLostError()
    if (response.ok) return response
    const { code, message } = (await response.json()) as ApiFailure
    if (code === 'stopped') throw new ServerLostError()
    if (!response.headers.has('retry-after') || retries === BUSY_RETRIES) throw new StartError(message)
    await delay(BUSY_PAUSE_MS)
  }
}

async function* bodyOf({ body }: Response): AsyncGenerator<Uint8Array> {
  try {
    yield* body!
  } catch {
    throw new StartError('The server broke off the download. Its log gives the cause.')
  }
}
