/**
 * Detects a missing local network permission. A page served from the internet can reach a server on
 * the user's local network only if the user accepts the browser's prompt. A user who misses the
 * prompt sees an empty room.
 */
import type { Limitation } from '../../bridge/views/diagnostics'

/**
 * The two names of the local network permission: the one in Chrome 142, and the one used since
 * Chrome split that permission in two. Other browsers support neither.
 */
const PERMISSION_NAMES = ['local-network-access', 'local-network']
const LOCAL_NAME = /^(?:localhost|[^.]+|.+\.(?:localhost|local|lan|home\.arpa))$/i
const LOCAL_IP4 = /^(?:127|10|192\.168|169\.254|172\.(?:1[6-9]|2\d|3[01]))\./
const LOCAL_IP6 = /^(?:::1$|f[cd]|fe[89ab])/i

function isLocal(host: string): boolean {
  if (host.includes(':')) return LOCAL_IP6.test(host)
  return /^[\d.]+$/.test(host) ? LOCAL_IP4.test(host) : LOCAL_NAME.test(host)
}

/**
 * Whether a page from the internet has to reach a relay on the local network.
 * @param origin the page's origin
 * @param relays multiaddrs such as `/ip4/192.168.0.7/tcp/8080/ws`
 */
export function needsLocalNetworkAccess(origin: string, relays: readonly string[]): boolean {
  return (
    relays.some(relay => isLocal(relay.split('/')[2] ?? '')) &&
    !isLocal(new URL(origin).hostname.replaceAll(/[[\]]/g, ''))
  )
}

/**
 * @returns advice for the user, or null if the permission is granted, not needed or unknown to this
 *   browser
 */
export async function checkLocalNetworkPermission(
  origin: string,
  relays: readonly string[],
  permissions: Pick<Permissions, 'query'> | undefined
): Promise<Limitation | null> {
  if (permissions === undefined || !needsLocalNetworkAccess(origin, relays)) return null
  const states = await Promise.all(
    PERMISSION_NAMES.map(name =>
      permissions.query({ name: name as PermissionName }).then(
        ({ state }) => state,
        () => null
      )
    )
  )
  const known = states.filter(state => state !== null)
  if (known.length === 0 || known.includes('granted')) return null
  return {
    what: 'Local network',
    effect:
      'This page was loaded from the internet, but the room’s server is on your local network. The browser needs your permission to connect to it.',
    remedy: known.includes('denied')
      ? 'Press the icon beside the address, allow access to the local network, and reload the page.'
      : 'Press “Allow” when the browser asks for access to the local network.'
  }
}
