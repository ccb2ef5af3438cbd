/** Decides whether a server may replace its room, and prepares the options for the new one. */
import { join } from 'node:path'
import type { Status } from '#shared/views/status'
import { fromHex } from '#core/encoding/bytes'
import { plotFolderName } from '#node/plots/plotStorage'
import { setRoomAside } from './dataDirectory'
import type { ServerOptions } from '../cli/options/options'
import { printError, printLine } from '#platform/server/output'
import { removeWithRetry } from '#platform/server/lockedFiles'

/**
 * Returns whether this server may replace the room without asking its operator. An invitation-only
 * room is never replaced. The new room would not admit the waiting newcomer either, and the members
 * would lose their invitations.
 */
export function mayReplaceRoom(
  { room }: Status,
  { autoNewRoom, join }: Pick<ServerOptions, 'autoNewRoom' | 'join'>
): boolean {
  return autoNewRoom && join === null && room.authority?.mine === true && room.membership !== 'invited'
}

/**
 * Returns the options for a replacement room. It drops those that apply only to the server's first
 * room, such as `--record`.
 */
export function nextRoomOptions(options: ServerOptions): ServerOptions {
  return { ...options, newNetwork: true, reopen: null, join: null, forcesRestart: false, invited: [], record: null }
}

/**
 * Returns the options that open a room again after it could not be replaced. They request no
 * change to the room, whose rules the teacher may have changed since the start.
 * @param archivedAs the room's folder name, or null if it has not been moved
 */
export function resumedRoomOptions(options: ServerOptions, archivedAs: string | null): ServerOptions {
  return { ...options, newNetwork: false, reopen: archivedAs, forcesRestart: false, family: null, invited: [] }
}

/**
 * Returns the options for a new room that keeps the current room's rules. Those rules may differ
 * from the flags with which the server was started.
 */
export function sameRulesOptions(options: ServerOptions, { family, mode, room }: Status): ServerOptions {
  const parameters = room.families.find(({ name }) => name === family)?.parameters ?? {}
  const { membership, blockIntervalMs } = room
  // The new room has a new server key, which becomes its authority.
  return {
    ...nextRoomOptions(options),
    family: { name: family, mode, parameters },
    membership,
    blockIntervalMs,
    authority: null,
    leakAfter: null,
    committeeSize: room.terms.committeeSize,
    conflicts: room.terms.conflicts
  }
}

/**
 * Archives the stopped room's data, and tells the operator.
 * @returns the archived room's folder name
 */
export async function retireRoom(
  { dataDirectory, plotBytes }: ServerOptions,
  { publicKey }: Status
): Promise<string | null> {
  const name = await setRoomAside(dataDirectory, new Date(), 'server')
  printLine(
    `The room is paused and a newcomer is waiting, so the server starts a new room. To return to the old one, restart with --reopen ${name}.`
  )
  if (plotBytes === null) return name
  // The old room's plots are tied to its key and useless in the new room. If that room is reopened, --plot computes
  // them again.
  const plots = join(dataDirectory, plotFolderName(fromHex(publicKey)!))
  try {
    await removeWithRetry(plots)
    printLine("The old room's plots fit only its key, so --plot replaces them with plots for the new room.")
  } catch (error) {
    printError(`The old room's plots cannot be deleted (${(error as Error).message}). Delete ${plots} to free space.`)
  }
  return name
}
