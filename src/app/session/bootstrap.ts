/**
 * Fetches the network details from the server that served this page. A static host has no bootstrap
 * endpoint, which is not an error.
 */
import type { StartOptions } from '../../bridge/api'
import { isTemporaryStatus, relaysSeenFrom } from '../../bridge/serverUrl'
import { parseIceServers } from '../../bridge/iceServers'

export type Bootstrap = Pick<StartOptions, 'networkId' | 'genesis' | 'relays' | 'iceServers' | 'rules'>

export const NO_SERVER: Bootstrap = { networkId: null, genesis: null, relays: [], iceServers: [], rules: null }

/**
 * Timeout for one request. A static host or a stopped server fails immediately, but a server that
 * is restoring its chain on a busy machine can take seconds to respond.
 */
const REQUEST_TIMEOUT_MS = 10_000
/**
 * How long to keep retrying a server that seems to be starting, because it responds with 503 or
 * times out.
 */
const SERVER_START_TIMEOUT_MS = 30_000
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

/**
 * Fetches the bootstrap data, waiting for a server that is still starting. Continuing without the
 * server would create a second network alongside the server's own. Never rejects.
 * @returns the server's data, or NO_SERVER if there is no response or it cannot be parsed
 */
export async function fetchBootstrap(base: string): Promise<Bootstrap> {
  const deadline = Date.now() + SERVER_START_TIMEOUT_MS
  try {
    for (;;) {
      const answer = await requestBootstrap(new URL('api/bootstrap', base))
      if (answer !== 'not yet') return { ...answer, relays: relaysSeenFrom(new URL('.', base), answer.relays) }
      if (Date.now() >= deadline) return NO_SERVER
      await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MS))
    }
  } catch {
    return NO_SERVER
  }
}

/** Makes one request. Rejects if the connection fails or the body is not JSON. */
async function requestBootstrap(url: URL): Promise<Bootstrap | 'not yet'> {
  try {
    const response = await fetch(url, {
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      headers: { accept: 'application/json' }
    })
    if (isTemporaryStatus(response.status)) return 'not yet'
    if (!response.ok) return NO_SERVER
    const text = await response.text()
    return text.length > MAX_RESPONSE_CHARS ? NO_SERVER : parseBootstrap(JSON.parse(text))
  } catch (error) {
    if ((error as Error).name === 'TimeoutError') return 'not yet'
    throw error
  }
}

/**
 * Keeps the well-formed fields and drops the others. The node later verifies the genesis against
 * the network id.
 */
export function parseBootstrap(raw: unknown): Bootstrap {
  if (typeof raw !== 'object' || raw === null) return NO_SERVER
  const { networkId, genesis, relays, iceServers, rules } = raw as Record<string, unknown>
  return {
    networkId: isHex(networkId, 64) ? networkId : null,
    genesis: isHex(genesis) ? genesis : null,
    relays: boundedList(relays).filter((relay): relay is string => typeof relay === 'string' && relay.startsWith('/')),
    iceServers: parseIceServers(iceServers),
    rules: Number.isSafeInteger(rules) ? (rules as number) : null
  }
}

const boundedList = (value: unknown): unknown[] => (Array.isArray(value) ? value.slice(0, MAX_LIST_ENTRIES) : [])

function isHex(value: unknown, length?: number): value is string {
  return (
    typeof value === 'string' && /^([0-9a-f]{2})+$/.test(value) && (length === undefined || value.length === length)
  )
}
