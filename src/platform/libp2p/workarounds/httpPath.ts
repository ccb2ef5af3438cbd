/**
 * Supports relays below a path of a reverse proxy, as in `/dns4/…/tls/ws/http-path/…`. libp2p's
 * WebSocket transport builds the right URL from such an address, but the address filters of all its
 * transports reject it. The path is therefore used only to open the socket.
 */
import { serviceCapabilities, transportSymbol } from '@libp2p/interface'
import type { Transport, Upgrader } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import type { Multiaddr } from '@multiformats/multiaddr'

export const withoutHttpPath = (address: Multiaddr): Multiaddr =>
  multiaddr(address.getComponents().filter(({ name }) => name !== 'http-path'))

/** Wraps a WebSocket transport so that it also dials addresses with a path. */
export function withHttpPaths<Components>(
  create: (components: Components) => Transport
): (components: Components) => Transport {
  return components => {
    const inner = create(components)
    return {
      [transportSymbol]: true,
      [Symbol.toStringTag]: inner[Symbol.toStringTag],
      [serviceCapabilities]: ['@libp2p/transport'],
      createListener: options => inner.createListener(options),
      listenFilter: addresses => inner.listenFilter(addresses),
      dialFilter: addresses => addresses.filter(address => inner.dialFilter([withoutHttpPath(address)]).length > 0),
      dial: (address, options) => inner.dial(address, { ...options, upgrader: droppingPath(options.upgrader) })
    }
  }
}

/** libp2p derives the addresses of inbound relayed links from that of the relay's connection. */
const droppingPath = (upgrader: Upgrader): Upgrader =>
  Object.assign(Object.create(upgrader) as Upgrader, {
    upgradeOutbound: ((connection, options) => {
      connection.remoteAddr = withoutHttpPath(connection.remoteAddr)
      return upgrader.upgradeOutbound(connection, options)
    }) satisfies Upgrader['upgradeOutbound']
  })
