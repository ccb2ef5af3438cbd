/** Finds a server's room for the commands and the library, which report failures as `StartError`. */
import { withoutPassword } from '#shared/proxyPassword'
import { fetchRoom, JoinError, parseServerAddress as parseAddress } from '#library/discovery/fetchRoom'
import type { Room } from '#library/discovery/fetchRoom'
import { findPinnedRoom } from '#library/discovery/pinnedRoom'
import type { PinnedRoom } from '#library/discovery/pinnedRoom'
import type { JoinOptions } from '#library/joinOptions'
import { StartError, startErrorOf } from '../startError.ts'
import { version } from '../packageFiles.ts'

export type { Room }

function throwAsStartError(error: unknown): never {
  throw error instanceof JoinError ? startErrorOf(error) : error
}

/** @param address a server address or an invitation link */
export const findRoom = (address: string): Promise<Room> => fetchRoom(address, version).catch(throwAsStartError)

export const findLightRoom = (options: JoinOptions): Promise<PinnedRoom> =>
  findPinnedRoom(options, version).catch(throwAsStartError)

/**
 * Finds the room that several servers share. One response is enough, and the result lists the
 * relays of all servers that responded.
 * @throws StartError if no server responds, or the servers host different rooms
 */
export async function findSharedRoom(addresses: readonly string[]): Promise<Room> {
  const answers = await Promise.allSettled(addresses.map(findRoom))
  const rooms = answers.flatMap(answer => (answer.status === 'fulfilled' ? [answer.value] : []))
  const [room] = rooms
  if (room === undefined) throw (answers[0] as PromiseRejectedResult).reason
  if (rooms.some(({ networkId }) => networkId !== room.networkId))
    throw new StartError(
      `The servers at ${addresses.map(withoutPassword).join(' and ')} host different rooms. List only servers of the same room.`
    )
  return { ...room, relays: [...new Set(rooms.flatMap(({ relays }) => relays))] }
}

/** @throws StartError if the text is not an address */
export function parseServerAddress(given: string): URL {
  try {
    return parseAddress(given)
  } catch (error) {
    return throwAsStartError(error)
  }
}
