/** Asks over HTTP about a server to which a node has no WebSocket. */
import { multiaddr } from '@multiformats/multiaddr'
import type { Multiaddr } from '@multiformats/multiaddr'
import { roomRefusalIn } from '#shared/rooms/roomRefusal'
import type { ServerAnswer, ServerProbe } from '#node/ports'
import { MAX_RELAYS, ROOM_PROBE_TIMEOUT_MS, SERVER_PROBE_TIMEOUT_MS } from './limits.ts'

/** Of several servers' answers, the first in this order counts. A room is gone only if every server says so. */
const ANSWER_PRIORITY: readonly ServerAnswer[] = [
  'same-room',
  'full',
  'other-room',
  'room-unavailable',
  'silent',
  'unreachable',
  'no-such-room'
]

/** @param relays the multiaddrs of the room's relays, which share their ports with the servers' APIs */
export function createServerProbe(relays: readonly string[], networkId: string): ServerProbe {
  const urls = relays.slice(0, MAX_RELAYS).flatMap(relay => urlBeside(multiaddr(relay), 'api/bootstrap') ?? [])
  let pending: AbortController | undefined
  let isStopped = false
  return {
    ask: async () => {
      const request = (pending = new AbortController())
      if (isStopped) request.abort()
      const timer = setTimeout(() => request.abort(), ROOM_PROBE_TIMEOUT_MS)
      const answers = await Promise.all(urls.map(url => askForRoom(url, networkId, request.signal)))
      clearTimeout(timer)
      return isStopped ? null : (ANSWER_PRIORITY.find(answer => answers.includes(answer)) ?? 'unreachable')
    },
    stop: () => {
      isStopped = true
      pending?.abort()
    }
  }
}

async function askForRoom(url: URL, networkId: string, signal: AbortSignal): Promise<ServerAnswer> {
  try {
    const response = await fetch(url, { signal })
    const answer = (await response.json()) as { networkId?: unknown; refusal?: unknown }
    if (typeof answer.networkId !== 'string') return roomRefusalIn(response.status, answer)?.code ?? 'unreachable'
    if (answer.networkId !== networkId) return 'other-room'
    return answer.refusal === undefined ? 'same-room' : 'full'
  } catch {
    return signal.aborted ? 'silent' : 'unreachable'
  }
}

/**
 * Asks whether the page's own server is back. After each failed WebSocket, Firefox delays the next
 * one further, by up to a minute, so a tab must not keep dialling a server that is away.
 * @param origin the page's origin. Its content security policy allows no requests to other hosts.
 *   `*` allows any.
 * @returns false if the relay is worth dialling, which includes every case that cannot be told
 */
export async function isKnownToBeAway(
  relay: Multiaddr,
  origin = (globalThis as { location?: { origin: string } }).location?.origin
): Promise<boolean> {
  // Only the API answers pages of other origins.
  const url = urlBeside(relay, origin === '*' ? 'api/bootstrap' : 'healthz')
  if (url === null || (origin !== '*' && url.origin !== origin)) return false
  try {
    const response = await fetch(url, {
      redirect: 'manual',
      signal: AbortSignal.timeout(SERVER_PROBE_TIMEOUT_MS)
    })
    await response.body?.cancel()
    // A server that is starting answers 503, and a proxy answers for one that is down.
    return response.status > 500
  } catch (error) {
    return (error as Error).name !== 'TimeoutError'
  }
}

function urlBeside(relay: Multiaddr, path: string): URL | null {
  const components = relay.getComponents()
  const valueOf = (wanted: string) => components.find(({ name }) => name === wanted)?.value
  const [first] = components
  const address = first?.value ?? ''
  const host = first?.name === 'ip6' ? `[${address}]` : address
  const scheme = components.some(each => each.name === 'tls' || each.name === 'wss') ? 'https' : 'http'
  try {
    const root = `${scheme}://${host}:${valueOf('tcp')}`
    return new URL(path, `${root}/${(valueOf('http-path') ?? '').replace(/^\//, '')}`)
  } catch {
    return null
  }
}
