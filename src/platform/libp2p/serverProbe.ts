/**
 * Asks over HTTP whether the page's own server is back. After each failed WebSocket, Firefox delays
 * the next one further, by up to a minute, so a tab must not keep dialling a server that is away.
 */
import type { Multiaddr } from '@multiformats/multiaddr'
import { SERVER_PROBE_TIMEOUT_MS } from './limits'

/**
 * @param origin the page's origin. Its content security policy allows no requests to other hosts.
 * @returns false if the relay is worth dialling, which includes every case that cannot be told
 */
export async function isKnownToBeAway(
  relay: Multiaddr,
  origin = (globalThis as { location?: { origin: string } }).location?.origin
): Promise<boolean> {
  const url = healthUrlOf(relay)
  if (url === null || url.origin !== origin) return false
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

function healthUrlOf(relay: Multiaddr): URL | null {
  const components = relay.getComponents()
  const valueOf = (wanted: string) => components.find(({ name }) => name === wanted)?.value
  const [{ name, value: host = '' } = { name: '' }] = components
  const scheme = components.some(each => each.name === 'tls' || each.name === 'wss') ? 'https' : 'http'
  try {
    const root = `${scheme}://${name === 'ip6' ? `[${host}]` : host}:${valueOf('tcp')}`
    return new URL('healthz', `${root}/${(valueOf('http-path') ?? '').replace(/^\//, '')}`)
  } catch {
    return null
  }
}
