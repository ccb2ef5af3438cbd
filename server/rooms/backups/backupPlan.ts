/** What `--backup` must know before it saves the rooms. A running server sends it as the answer to the call `backup`. */
import { derivedSecret } from '../../classroom/teacherSecret.ts'
import type { StoredLink } from '../stored/makerLinks.ts'
import { sealLinks } from './linksFile.ts'
import type { RoomPlace } from './linksFile.ts'

export interface BackupPlan {
  serverId: string
  /** The rooms besides the main one. */
  names: string[]
  /** The file with the links in base64, or null if there is no passphrase. */
  links: string | null
  /** Whether the command's passphrase, if any, is the one that applies. A server's own takes precedence. */
  usesGivenPassphrase: boolean
}

interface PlannedServer {
  rooms: readonly RoomPlace[]
  makers: readonly StoredLink[]
  operatorSecret: string
  passphrase: string | null
}

export async function planBackup(server: PlannedServer, given: string | null = null): Promise<BackupPlan> {
  const { makers, operatorSecret, rooms } = server
  const passphrase = server.passphrase ?? given
  return {
    serverId: derivedSecret(operatorSecret, 'backup'),
    names: rooms.flatMap(({ name }) => name ?? []),
    links: passphrase === null ? null : (await sealLinks(rooms, makers, passphrase)).toString('base64'),
    usesGivenPassphrase: passphrase === given
  }
}
