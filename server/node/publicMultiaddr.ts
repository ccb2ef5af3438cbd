import { isIP } from 'node:net'
import type { ServerOptions } from '../cli/options'

/**
 * Returns the multiaddr of the server's public port, derived from HOST. The node announces it to
 * its peers, and simulated students dial it. Tabs do not use it: /api/bootstrap gives each tab an
 * address derived from the URL that it requested.
 */
export function publicMultiaddr({ host, port }: Pick<ServerOptions, 'host' | 'port'>): string {
  const kind = { 4: 'ip4', 6: 'ip6', 0: 'dns4' }[isIP(host)] ?? 'dns4'
  const reachable = host === '0.0.0.0' || host === '::' ? ['ip4', '127.0.0.1'] : [kind, host]
  return `/${reachable.join('/')}/tcp/${port}/ws`
}
