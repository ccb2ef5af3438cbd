/**
 * Fetches the genesis and relays of a server's room from its address, as a page does from the
 * server that delivered it.
 */
import { isTemporaryStatus, relaysSeenFrom, serverFolder, serverVersionOf } from '../../src/bridge/serverUrl'
import { fromHex, toHex } from '../../src/core/encoding/bytes'
import { decodeGenesis } from '../../src/core/chain/genesis'
import { newerRulesOf } from '../../src/core/chain/newerRules'
import { networkIdOf } from '../../src/core/crypto/signing'
import { RULES_VERSION } from '../../src/core/state/version'
import { StartError } from '../cli/startError'
import { version } from '../version'

/** Timeout of one request. Even a server that is still starting responds immediately, with 503. */
const REQUEST_TIMEOUT_MS = 10_000
/** How long to keep retrying while the server is starting or its proxy cannot reach it, and the delay between attempts. */
const STARTUP_TIMEOUT_MS = 30_000
const RETRY_DELAY_MS = 500
/** Maximum response length in characters. The page applies the same limit. */
const MAX_RESPONSE_LENGTH = 1_000_000

export interface Room {
  /** The genesis hash in hex. */
  networkId: string
  genesis: Uint8Array
  /** Multiaddrs of the server's relay. */
  relays: string[]
}

/**
 * @param address a server address, such as `http://192.168.0.7:8080`, or an invitation link to its
 *   room
 * @throws StartError if the server is unreachable, is not a Quorumble server, hosts a room with
 *   newer rules, or no longer hosts the room in the link
 */
export async function findRoom(address: string): Promise<Room> {
  const url = parseServerAddress(address)
  const folder = serverFolder(url)
  const response = await fetchBootstrap(folder)
  const answer = parseAnswer(await response.text().catch(() => ''))
  refuseNewerRoom(answer, folder)
  const room = readRoom(answer)
  if (room === null)
    throw new StartError(
      `${nameOf(folder)} responded, but it is not a Quorumble server. Give the address at which the Quorumble page opens.`
    )
  const invitedRoomId = /^#\/room\/([0-9a-f]{64})/.exec(url.hash)?.[1]
  if (invitedRoomId !== undefined && invitedRoomId !== room.networkId)
    throw new StartError(
      `The server at ${nameOf(folder)} no longer hosts the room in this invitation. Ask for a new link, or give only the server address.`
    )
  // A proxy may have redirected the request, for example to https.
  return { ...room, relays: relaysSeenFrom(new URL('..', response.url), room.relays) }
}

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
      `The servers at ${addresses.join(' and ')} host different rooms. List only servers of the same room.`
    )
  return { ...room, relays: [...new Set(rooms.flatMap(({ relays }) => relays))] }
}

/** @throws StartError if the text is not an address */
export function parseServerAddress(given: string): URL {
  // Strip the punctuation around an address that was copied from a sentence or an email.
  const text = given.trim().replace(/^[<"']+|[.,;>"')]+$/g, '')
  const withScheme = /^https?:\/\//i.test(text) ? text : `http://${text}`
  if (!URL.canParse(withScheme))
    throw new StartError(
      `"${text}" is not a valid address. Give the address of a server's page, for example http://127.0.0.1:8080.`
    )
  return new URL(withScheme)
}

const nameOf = (folder: URL): string => folder.href.replace(/\/$/, '')

async function fetchBootstrap(folder: URL): Promise<Response> {
  const url = new URL('api/bootstrap', folder)
  const deadline = performance.now() + STARTUP_TIMEOUT_MS
  for (;;) {
    const response = await fetch(url, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) }).catch((error: unknown) => {
      const { cause, message } = error as Error
      const reason = (cause as NodeJS.ErrnoException | undefined)?.code ?? message
      throw new StartError(
        `No server responds at ${nameOf(folder)} (${reason}). Start the server, or check the address.`
      )
    })
    if (!isTemporaryStatus(response.status)) return response
    await response.body?.cancel()
    if (performance.now() > deadline)
      throw new StartError(
        `The server at ${nameOf(folder)} has been unavailable for ${STARTUP_TIMEOUT_MS / 1000} s (HTTP ${response.status}). It may be restarting, or stopped behind its proxy. Try again later.`
      )
    await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MS))
  }
}

type Answer = { genesis?: unknown; relays?: unknown } | null

function parseAnswer(text: string): Answer {
  if (text.length > MAX_RESPONSE_LENGTH) return null
  try {
    return JSON.parse(text) as Answer
  } catch {
    return null
  }
}

const genesisOf = (answer: Answer): Uint8Array | null =>
  typeof answer?.genesis === 'string' ? fromHex(answer.genesis) : null

/** The room's rules can be newer than those of its genesis, and the rest of the answer may have any form. */
function refuseNewerRoom(answer: Answer, folder: URL): void {
  const server = serverVersionOf(answer)
  const rules = Math.max(server?.rules ?? 0, newerRulesOf(genesisOf(answer) ?? new Uint8Array(0)) ?? 0)
  if (rules <= RULES_VERSION) return
  throw new StartError(
    `The room at ${nameOf(folder)} uses rules ${rules}${server === null ? '' : ` (Quorumble ${server.version})`}, ` +
      `but this node (Quorumble ${version}) supports rules up to ${RULES_VERSION}. ` +
      `Upgrade it to a newer version, or ask the server's operator for a new room with --rules ${RULES_VERSION}.`
  )
}

function readRoom(answer: Answer): Room | null {
  const bytes = genesisOf(answer)
  const genesis = bytes === null ? null : decodeGenesis(bytes)
  const relays = Array.isArray(answer?.relays) ? answer.relays.filter(relay => typeof relay === 'string') : []
  return genesis?.ok === true && relays.length > 0
    ? { networkId: toHex(networkIdOf(genesis.value)), genesis: bytes!, relays }
    : null
}
