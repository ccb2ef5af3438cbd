/** Finds a light node's room at the first of its servers that responds with the room that the user trusts. */
import { relayAddressAt, serverFolder } from '#shared/serverUrl'
import type { Checkpoint } from '#shared/views/light'
import type { JoinOptions } from '../joinOptions.ts'
import { fetchRoom, JoinError, nameOf, parseServerAddress, roomIdInLink } from './fetchRoom.ts'
import type { Room } from './fetchRoom.ts'

/** The most servers that `join` may list. A node keeps connections to no more relays than this. */
export const MAX_JOIN_SERVERS = 4

export interface PinnedRoom extends Room {
  /** That of the options is required. That of a link is not validated, which `startingCheckpoint` does. */
  checkpoint: (Checkpoint & { isRequired?: boolean }) | null
}

const isHash = (text: unknown): boolean => typeof text === 'string' && /^[0-9a-f]{64}$/i.test(text)

/**
 * The result lists the relays of all servers, so that the node can later use one that is down now.
 * @param version this node's release
 * @throws JoinError if an option is invalid, or no server offers the room
 */
export async function findPinnedRoom(options: JoinOptions, version: string): Promise<PinnedRoom> {
  checkJoinOptions(options)
  const links = [options.join].flat().map(parseServerAddress)
  const networkId = options.networkId?.toLowerCase() ?? links.map(roomIdInLink).find(id => id !== undefined)
  const checkpoint = options.checkpoint
    ? { ...options.checkpoint, isRequired: true }
    : (links.map(checkpointInLink).find(found => found !== null) ?? null)
  const search = new AbortController()
  const ask = async (link: URL): Promise<PinnedRoom> => {
    const room = await fetchRoom(link.href, version, search.signal)
    if (networkId !== undefined && room.networkId !== networkId)
      throw new JoinError(
        'other-room',
        `The server at ${nameOf(serverFolder(link))} hosts room ${room.networkId}, not ${networkId}. Check the address and 'networkId'.`
      )
    const others = links.filter(other => other !== link).map(other => relayAddressAt(serverFolder(other)))
    return { ...room, relays: room.relays.toSpliced(1, 0, ...others), checkpoint }
  }
  try {
    return await Promise.any(links.map(ask))
  } catch (error) {
    const errors = (error as AggregateError).errors as JoinError[]
    // A server that has responded says more about the cause than one that has not.
    const { code } = errors.find(each => each.code !== 'server-unreachable') ?? errors[0]!
    throw new JoinError(code, errors.map(({ message }) => message).join('\n'))
  } finally {
    search.abort()
  }
}

function checkJoinOptions({ join, networkId, checkpoint }: JoinOptions): void {
  const invalid = (message: string) => new JoinError('bad-option', message)
  const addresses = [join].flat()
  if (addresses.length > MAX_JOIN_SERVERS)
    throw invalid(`'join' lists ${addresses.length} servers. List at most ${MAX_JOIN_SERVERS}.`)
  if (networkId != null && !isHash(networkId))
    throw invalid("'networkId' must be the 64 hex digits of a room's id. A server shows it at /api/status.")
  if (
    checkpoint != null &&
    !(Number.isSafeInteger(checkpoint.height) && checkpoint.height > 0 && isHash(checkpoint.hash))
  )
    throw invalid("'checkpoint' must be { height, hash }, with a final block's height and its hash of 64 hex digits.")
}

/** Reads `checkpoint=<height>-<hash>`. */
function checkpointInLink(link: URL): Checkpoint | null {
  const [, query = ''] = link.hash.split('?')
  const text = new URLSearchParams(query).get('checkpoint')
  if (text === null) return null
  const [, height = '', hash = ''] = /^(\d+)-(.*)$/.exec(text) ?? []
  return { height: Number(height), hash: hash.toLowerCase() }
}
