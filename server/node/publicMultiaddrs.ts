import { isIP } from 'node:net'
import type { ServerOptions } from '../cli/options'
import { pageUrls } from '../cli/terminal'

/** Returns the multiaddrs of the server's port. The last is on loopback if it listens there. */
export function publicMultiaddrs({ host, port }: Pick<ServerOptions, 'host' | 'port'>): string[] {
  return pageUrls(host, port).map(url => {
    const name = new URL(url).hostname.replace(/^\[|\]$/g, '')
    return `/${{ 4: 'ip4', 6: 'ip6' }[isIP(name)] ?? 'dns4'}/${name}/tcp/${port}/ws`
  })
}
