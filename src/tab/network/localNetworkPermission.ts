/**
 * Detects a missing local network permission. A page served from the internet can reach a server on
 * the user's local network only if the user accepts the browser's prompt. A user who misses the
 * prompt sees an empty room.
 */
import type { Limitation } from '#shared/views/diagnostics'

/**
 * The permissions for a server on the local network and on this device. Their former common name,
 * `local-network-access`, must not be queried: that crashes the tab in some versions of Chrome.
 */
type LocalPermission = 'local-network' | 'loopback-network'

const LOOPBACK = /^(?:127(?:\.\d+){3}|::1|(?:.+\.)?localhost)$/i
const LOCAL_NAME = /^(?:[^.]+|.+\.(?:local|lan|home\.arpa))$/i
const LOCAL_IP4 = /^(?:10|192\.168|169\.254|172\.(?:1[6-9]|2\d|3[01]))\./
const LOCAL_IP6 = /^(?:f[cd]|fe[89ab])/i

/** @returns null for a host on the internet */
function permissionFor(host: string): LocalPermission | null {
  if (LOOPBACK.test(host)) return 'loopback-network'
  const pattern = host.includes(':') ? LOCAL_IP6 : /^[\d.]+$/.test(host) ? LOCAL_IP4 : LOCAL_NAME
  return pattern.test(host) ? 'local-network' : null
}

/**
 * Returns the permissions that a page needs to reach these relays. Only a page from the internet needs any.
 * @param origin the page's origin
 * @param relays multiaddrs such as `/ip4/192.168.0.7/tcp/8080/ws`
 */
export function neededPermissions(origin: string, relays: readonly string[]): LocalPermission[] {
  const needed = new Set(relays.flatMap(relay => permissionFor(relay.split('/')[2] ?? '') ?? []))
  return needed.size > 0 && permissionFor(new URL(origin).hostname.replaceAll(/[[\]]/g, '')) === null ? [...needed] : []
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
  if (permissions === undefined) return null
  for (const name of neededPermissions(origin, relays)) {
    const status = await permissions.query({ name: name as PermissionName }).catch(() => null)
    if (status === null || status.state === 'granted') continue
    const [place, target] =
      name === 'local-network' ? ['your local network', 'the local network'] : ['this device', 'this device']
    return {
      what: 'Local network',
      effect: `This page was loaded from the internet, but the room’s server is on ${place}. The browser needs your permission to connect to it.`,
      remedy:
        status.state === 'denied'
          ? `Press the icon beside the address, allow access to ${target}, and reload the page.`
          : `Press “Allow” when the browser asks for access to ${target}.`
    }
  }
  return null
}
