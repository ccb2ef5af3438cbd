/** Spells the addresses of the server's port as multiaddrs. */
import { relayAddressAt } from '#shared/serverUrl'
import { hostAddresses, listensEverywhere, localHost } from './hostAddresses.ts'
import { listAdapters, NO_ROUTING } from './systemNetwork.ts'
import type { ServerOptions } from '../serverOptions.ts'

/**
 * Returns the addresses that the node announces to its peers, at which the tabs of another server
 * of the room connect to this one. This server's own tabs get an address from /api/bootstrap.
 * The `path` is that of a room, below the server's address.
 */
export function publicMultiaddrs(
  { host, port, publicUrl, path = '' }: Pick<ServerOptions, 'host' | 'port' | 'publicUrl'> & { path?: string },
  adapters = listAdapters()
): string[] {
  const own = hostAddresses(host, adapters, NO_ROUTING).map(address => webSocketMultiaddr(address.host, port, path))
  const all = publicUrl === undefined ? own : [relayAddressAt(new URL(path, publicUrl)), ...own]
  // The last of several addresses is loopback, which would lead another device to itself.
  return [...new Set(listensEverywhere(host) && all.length > 1 ? all.slice(0, -1) : all)]
}

/** Returns the address at which this machine reaches the server, whichever network it is on. */
export const localMultiaddr = (host: string, port: number, path = ''): string =>
  webSocketMultiaddr(localHost(host), port, path)

const webSocketMultiaddr = (host: string, port: number, path: string): string =>
  relayAddressAt(new URL(`http://${host}:${port}/${path}`))
