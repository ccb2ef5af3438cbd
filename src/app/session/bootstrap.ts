/**
 * Fetches the network details from the server that served this page, or from its default room. A
 * static host has no bootstrap endpoint, which is not an error.
 */
import type { StartOptions } from '#shared/api'
import { isTemporaryStatus, relaysSeenFrom, serverVersionOf } from '#shared/serverUrl'
import { parseIceServers } from '#shared/iceServers'
import type { DeclaredServer } from './declaredServer.ts'

export type Bootstrap = Pick<StartOptions, 'networkId' | 'genesis' | 'relays' | 'iceServers' | 'rules'> & {
  /** Whether the server can run bots in its room. */
  practiceNodes?: boolean | undefined
  /** The size of the room's state in bytes. */
  stateBytes?: number
}

export const NO_SERVER: Bootstrap = { networkId: null, genesis: null, relays: [], iceServers: [], rules: null }

/**
 * Timeout for one request. A static host or a stopped server fails immediately, but a server that
 * is restoring its chain on a busy machine can take seconds to respond, and TLS on slow Wi-Fi 9 to 12 s.
 */
const REQUEST_TIMEOUT_MS = 20_000
/** Delay between retries. A server needs a few seconds to open its store. */
const RETRY_DELAY_MS = 1000
/**
 * The maximum length of a response that is parsed, in characters. It is enough for the genesis of a
 * network with thousands of members.
 */
const MAX_RESPONSE_CHARS = 1_000_000
/**
 * The maximum number of relays taken from a response. A longer list means that the server is
 * misconfigured.
 */
const MAX_LIST_ENTRIES = 16
/** Browsers do not count these hosts as mixed content. */
const LOOPBACK = /^(?:localhost|127\.[\d.]+|\[::1\])$/

/** Why a server that should exist has not answered. */
export interface ServerProblem {
  cause: 'unavailable' | 'unreachable' | 'not-a-server' | 'mixed-content'
  kind: DeclaredServer['kind']
  /** The server's host and path. */
  address: string
  /** The HTTP status, or null if there was no response. */
  status: number | null
}

type ResponseListener = (response: Response) => Promise<void>

/** Called after each failed request. It returns whether to try again. */
export type KeepWaiting = (problem: ServerProblem) => boolean

/**
 * Creates the function that fetches the bootstrap data. That function never rejects. While the
 * server is away, it returns the server's last answer if there is one, so that a node that restarts
 * stays in its room. Otherwise it retries until `keepWaiting` declines, and then returns NO_SERVER.
 * @param isHttpsPage whether the browser may block plain http as mixed content
 * @param onResponse sees each response before it is read
 */
export function createBootstrap(
  { kind, folder }: DeclaredServer,
  isHttpsPage: boolean,
  onResponse?: ResponseListener
): (keepWaiting?: KeepWaiting) => Promise<Bootstrap> {
  const address = folder.host + folder.pathname.slice(0, -1)
  const isMixed = isHttpsPage && folder.protocol === 'http:' && !LOOPBACK.test(folder.hostname)
  let lastAnswer: Bootstrap | null = null
  return async keepWaiting => {
    for (;;) {
      const outcome = await requestBootstrap(folder, onResponse)
      if ('networkId' in outcome) return (lastAnswer = outcome)
      if (lastAnswer !== null) return lastAnswer
      const { status, isTemporary } = outcome
      // A page that declares no server is on a static host, and may have been opened offline.
      if (kind === 'unknown' && !isTemporary) return NO_SERVER
      const unanswered = isMixed ? 'mixed-content' : 'unreachable'
      const cause = status === null ? unanswered : isTemporary ? 'unavailable' : 'not-a-server'
      if (keepWaiting?.({ cause, kind, address, status }) !== true) return NO_SERVER
      await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MS))
    }
  }
}

/** Returns the height of the server's newest block, or 0 if it does not answer. */
export async function fetchRoomHeight({ folder }: DeclaredServer): Promise<number> {
  try {
    const response = await fetch(new URL('api/status', folder), { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    const { height } = (await response.json()) as { height: number }
    return Number.isSafeInteger(height) ? height : 0
  } catch {
    return 0
  }
}

async function requestBootstrap(
  folder: URL,
  onResponse?: ResponseListener
): Promise<Bootstrap | { status: number | null; isTemporary: boolean }> {
  let status: number | null = null
  try {
    const response = await fetch(new URL('api/bootstrap', folder), {
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      headers: { accept: 'application/json' }
    })
    await onResponse?.(response)
    const text = response.ok ? await response.text() : ''
    // A reply that breaks off counts as none, because it does not show which program has sent it.
    status = response.status
    const raw: unknown = text === '' || text.length > MAX_RESPONSE_CHARS ? null : JSON.parse(text)
    const answer = parseBootstrap(raw)
    // A later release may describe its room differently. The node then names the rules that it lacks.
    if (answer.networkId === null && serverVersionOf(raw) === null)
      return { status, isTemporary: isTemporaryStatus(status) }
    // A proxy may have redirected the request, for example to https.
    const reached = response.redirected ? new URL('..', response.url) : folder
    return { ...answer, relays: relaysSeenFrom(reached, answer.relays) }
  } catch (error) {
    const isTemporary = (error as Error).name === 'TimeoutError'
    return { status: isTemporary ? null : status, isTemporary }
  }
}

/**
 * Keeps the well-formed fields and drops the others. The node later verifies the genesis against
 * the network id.
 */
export function parseBootstrap(raw: unknown): Bootstrap {
  if (typeof raw !== 'object' || raw === null) return NO_SERVER
  const { networkId, genesis, relays, iceServers, rules, practiceNodes, stateBytes } = raw as Record<string, unknown>
  return {
    networkId: isHex(networkId, 64) ? networkId : null,
    genesis: isHex(genesis) ? genesis : null,
    relays: boundedList(relays).filter((relay): relay is string => typeof relay === 'string' && relay.startsWith('/')),
    iceServers: parseIceServers(iceServers),
    rules: Number.isSafeInteger(rules) ? (rules as number) : null,
    ...(practiceNodes === true && { practiceNodes }),
    ...(Number.isSafeInteger(stateBytes) && { stateBytes: stateBytes as number })
  }
}

const boundedList = (value: unknown): unknown[] => (Array.isArray(value) ? value.slice(0, MAX_LIST_ENTRIES) : [])

function isHex(value: unknown, length?: number): value is string {
  return (
    typeof value === 'string' && /^([0-9a-f]{2})+$/.test(value) && (length === undefined || value.length === length)
  )
}
