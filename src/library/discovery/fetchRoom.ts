/**
 * Fetches the genesis and relays of a server's room from its address, as a page does from the
 * server that delivered it.
 */
import type { FailureCode } from '#shared/failureCodes'
import { passwordHeaders, takePassword, withoutPassword } from '#shared/proxyPassword'
import { roomRefusalIn } from '#shared/rooms/roomRefusal'
import { isTemporaryStatus, relaysSeenFrom, serverFolder, serverVersionOf } from '#shared/serverUrl'
import { fromHex, toHex } from '#core/encoding/bytes'
import { decodeGenesis } from '#core/chain/genesis'
import { newerRulesOf } from '#core/chain/newerRules'
import { familyModule } from '#core/families/registry'
import { networkIdOf } from '#core/crypto/signing'
import { RULES_VERSION } from '#core/state/version'
import { printable } from '#core/text/printable'
import { mayNeedPermission } from './browserRules.ts'

/** Timeout of one request. A starting server responds at once, with 503, but TLS on slow Wi-Fi takes 9 to 12 s. */
const REQUEST_TIMEOUT_MS = 20_000
/** The same for a request that may wait for a person to answer the browser's prompt. */
const PERMISSION_TIMEOUT_MS = 120_000
/** How long to keep retrying while the server is starting or its proxy cannot reach it, and the delay between attempts. */
const STARTUP_TIMEOUT_MS = 30_000
const RETRY_DELAY_MS = 500
/** Maximum response length in characters. The page applies the same limit. */
const MAX_RESPONSE_LENGTH = 1_000_000

/** Why a node cannot join. The message gives the cause and the remedy. */
export class JoinError extends Error {
  readonly code: FailureCode

  constructor(code: FailureCode, message: string) {
    super(message)
    this.code = code
  }
}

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
 * @param version this node's release
 * @param signal ends the attempt
 * @throws JoinError if the server is unreachable, is not a Quorumble server, refuses the room, hosts one with
 *   newer rules or an unknown family or mode, or no longer hosts the room in the link
 */
export async function fetchRoom(address: string, version: string, signal?: AbortSignal): Promise<Room> {
  const url = parseServerAddress(address)
  const folder = serverFolder(url)
  const { answer, reached } = await fetchBootstrap(folder, signal)
  refuseNewerRoom(answer, folder, version)
  refuseUnknownFamily(answer, folder, version)
  const room = readRoom(answer)
  if (room === null)
    throw new JoinError(
      'not-a-server',
      `${nameOf(folder)} responded, but it is not a Quorumble server. Give the address at which the Quorumble page opens.`
    )
  const invitedRoomId = roomIdInLink(url)
  if (invitedRoomId !== undefined && invitedRoomId !== room.networkId)
    throw new JoinError(
      'other-room',
      `The server at ${nameOf(folder)} no longer hosts the room in this invitation. Ask for a new link, or give only the server address.`
    )
  // A proxy may have redirected the request, for example to https.
  return { ...room, relays: relaysSeenFrom(new URL('..', reached), room.relays) }
}

/** @throws JoinError if the text is not an address */
export function parseServerAddress(given: string): URL {
  // Strip the punctuation around an address that was copied from a sentence or an email.
  const text = given.trim().replace(/^[<"']+|[.,;>"')]+$/g, '')
  const withScheme = /^https?:\/\//i.test(text) ? text : `http://${text}`
  try {
    return takePassword(new URL(withScheme))
  } catch {
    throw new JoinError(
      'bad-address',
      `"${withoutPassword(text)}" is not a valid address. Give the address of a server's page, for example http://127.0.0.1:8080.`
    )
  }
}

export const roomIdInLink = (link: URL): string | undefined => /^#\/room\/([0-9a-f]{64})/.exec(link.hash)?.[1]

export const nameOf = (folder: URL): string => folder.href.replace(/\/$/, '')

function passwordRemedy(folder: URL, headers: { authorization?: string } | null): string {
  if (headers === null) return 'Open that address in this browser, sign in, and serve this page from the same host.'
  if (headers.authorization !== undefined)
    return 'It has refused the name and password in the address. Check them, and write any of # / ? % as %23 %2F %3F %25.'
  return `Put it into the address, as in ${nameOf(folder).replace('//', '//name:password@')}.`
}

function passwordError(folder: URL, headers: { authorization?: string } | null): JoinError {
  const remedy = passwordRemedy(folder, headers)
  return new JoinError(
    'password-needed',
    `A proxy in front of ${nameOf(folder)} asks for a password (HTTP 401). ${remedy}`
  )
}

function reasonOf(error: unknown): string {
  const { cause, message } = error as Error
  return (cause as { code?: string } | undefined)?.code ?? message
}

/** A reply that ends early says nothing about which program has sent it. */
async function readBody(response: Response, folder: URL): Promise<string> {
  try {
    return await response.text()
  } catch (error) {
    throw new JoinError(
      'server-unreachable',
      `The connection to ${nameOf(folder)} broke during its reply (${reasonOf(error)}). Check the network, and try again.`
    )
  }
}

async function fetchBootstrap(folder: URL, signal?: AbortSignal): Promise<{ answer: Answer; reached: string }> {
  const url = new URL('api/bootstrap', folder)
  const deadline = performance.now() + STARTUP_TIMEOUT_MS
  const { origin } = globalThis as { origin?: string }
  const timeoutMs = mayNeedPermission(origin, url) ? PERMISSION_TIMEOUT_MS : REQUEST_TIMEOUT_MS
  // A browser cannot add the header to a WebSocket. It uses the password that its user has entered.
  const headers = origin === undefined ? passwordHeaders(url) : null
  for (;;) {
    const response = await fetch(url, { headers: headers ?? {}, signal: withTimeout(signal, timeoutMs) }).catch(
      (error: unknown) => {
        throw new JoinError(
          'server-unreachable',
          `No server responds at ${nameOf(folder)} (${reasonOf(error)}). Start the server, or check the address.`
        )
      }
    )
    if (response.status === 401) throw passwordError(folder, headers)
    const answer = parseAnswer(await readBody(response, folder))
    const refusal = roomRefusalIn(response.status, answer)
    const isLate = performance.now() > deadline
    // A limit on requests ends within seconds, unlike the other refusals.
    if (refusal !== null && (response.status !== 429 || isLate))
      throw new JoinError(refusal.code, `${nameOf(folder)} cannot be joined. ${printable(refusal.message)}`)
    if (!isTemporaryStatus(response.status)) return { answer, reached: response.url }
    if (isLate)
      throw new JoinError(
        'server-unreachable',
        `The server at ${nameOf(folder)} has been unavailable for ${STARTUP_TIMEOUT_MS / 1000} s (HTTP ${response.status}). It may be restarting, or stopped behind its proxy. Try again later.`
      )
    await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MS))
  }
}

/** Browsers from 2023 lack `AbortSignal.any`. */
function withTimeout(signal: AbortSignal | undefined, timeoutMs: number): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs)
  if (signal === undefined) return timeout
  if (signal.aborted) return signal
  const either = new AbortController()
  for (const source of [timeout, signal])
    source.addEventListener('abort', () => either.abort(source.reason), { signal: either.signal })
  return either.signal
}

type Answer = { genesis?: unknown; relays?: unknown; family?: unknown; mode?: unknown } | null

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
function refuseNewerRoom(answer: Answer, folder: URL, version: string): void {
  const server = serverVersionOf(answer)
  const rules = Math.max(server?.rules ?? 0, newerRulesOf(genesisOf(answer) ?? new Uint8Array(0)) ?? 0)
  if (rules <= RULES_VERSION) return
  throw new JoinError(
    'newer-room',
    `The room at ${nameOf(folder)} uses rules ${rules}${server === null ? '' : ` (Quorumble ${server.version})`}, ` +
      `but this node (Quorumble ${version}) supports rules up to ${RULES_VERSION}. ` +
      'Upgrade it to a newer version.'
  )
}

/** A room may have switched since its genesis. */
function refuseUnknownFamily(answer: Answer, folder: URL, version: string): void {
  const problem = unknownFamilyIn(answer)
  if (problem === null) return
  throw new JoinError(
    'newer-room',
    `This node (Quorumble ${version}) cannot join ${nameOf(folder)}: ${problem}. Upgrade it to a newer version.`
  )
}

const isName = (value: unknown): value is string => typeof value === 'string' && /^\w{1,40}$/.test(value)

function unknownFamilyIn(answer: Answer): string | null {
  const bytes = genesisOf(answer)
  if (bytes === null) return null
  const { family, mode } = answer!
  if (isName(family) && isName(mode) && familyModule(family)?.modes.includes(mode) !== true)
    return `the room uses the family and mode ${family}:${mode}, which this version does not support`
  const genesis = decodeGenesis(bytes)
  return !genesis.ok && genesis.code === 'newer-rules' ? genesis.detail : null
}

function readRoom(answer: Answer): Room | null {
  const bytes = genesisOf(answer)
  const genesis = bytes === null ? null : decodeGenesis(bytes)
  const relays = Array.isArray(answer?.relays) ? answer.relays.filter(relay => typeof relay === 'string') : []
  return genesis?.ok === true && relays.length > 0
    ? { networkId: toHex(networkIdOf(genesis.value)), genesis: bytes!, relays }
    : null
}
