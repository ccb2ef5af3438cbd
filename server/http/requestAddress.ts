/**
 * Determines the address at which a client reached this server, and from it the relay address that
 * the client should dial.
 */
import { isIP } from 'node:net'
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import { roomPath } from '#shared/rooms/roomAddress'
import { relayPathOf } from '#shared/serverUrl'
import { isOwnAddress } from '#platform/server/ownAddress'

/** A DNS name has at most 253 characters, and an IPv6 address has fewer. */
const MAX_HOST_LENGTH = 253
/** Accepts underscores, which are common in the names that proxies give their upstream servers. */
const DNS_NAME = /^(?!-)[\w-]{1,63}(?<!-)(\.(?!-)[\w-]{1,63}(?<!-))*\.?$/i

/** The address to which the client sent its request. */
export interface RequestedAddress {
  /** DNS name or IP address, without brackets. */
  host: string
  port: number
  /** True if the client connected through a TLS proxy. */
  secure: boolean
}

/**
 * Parses the Host and X-Forwarded-Proto headers. Both are untrusted, which is safe because the
 * result goes back only to the client that sent them and contains only a well-formed host and port.
 * @returns null if the Host header is malformed
 */
export function requestedAddress(headers: IncomingHttpHeaders): RequestedAddress | null {
  // Each proxy appends an entry, so the first one is the protocol that the client used.
  const secure = /^\s*https\s*(?:,|$)/i.test(String(headers['x-forwarded-proto'] ?? ''))
  const match = /^(?:\[([0-9a-f:.]+)\]|([^[\]:]+))(?::(\d{1,5}))?$/i.exec(headers.host ?? '')
  const host = match?.[1] ?? match?.[2] ?? ''
  const port = match?.[3] === undefined ? (secure ? 443 : 80) : Number(match[3])
  const wellFormed = match?.[1] ? isIP(host) === 6 : isIP(host) === 4 || (DNS_NAME.test(host) && !/^[\d.]+$/.test(host))
  if (host.length > MAX_HOST_LENGTH || !wellFormed || port < 1 || port > 65_535) return null
  return { host: host.toLowerCase(), port, secure }
}

/**
 * Returns whether the client runs on this machine. If the request came through a local reverse
 * proxy, the addresses in X-Forwarded-For are checked too.
 */
export const isLocalClient = (request: IncomingMessage): boolean => hopsOf(request).every(isOwnAddress)

/**
 * Returns the address by which a client's requests are counted. Only a proxy on this machine is believed, and a
 * subscriber to IPv6 has a whole /64 network.
 */
export function clientNetwork(request: IncomingMessage): string {
  const hops = hopsOf(request)
  const address = (hops.findLast(hop => !isOwnAddress(hop)) ?? hops.at(-1)!).replace(/^::ffff:|%.*$/gi, '')
  if (isIP(address) !== 6) return address
  const [before = [], after = []] = address.split('::').map(half => half.split(':').filter(Boolean))
  const zeros = Array.from({ length: 8 - before.length - after.length }, () => '0')
  return [...before, ...zeros, ...after].slice(0, 4).join(':')
}

/** Returns the addresses from the client to this server's peer. Each is vouched for by the next. */
function hopsOf({ socket, headers }: IncomingMessage): string[] {
  const forwarded = String(headers['x-forwarded-for'] ?? '').match(/[^\s,]+/g) ?? []
  // Some proxies append the client's port.
  const hosts = forwarded.map(entry => entry.replace(/^\[(.*)\](?::\d+)?$|^([\d.]+):\d+$/, '$1$2'))
  return [...hosts, socket.remoteAddress ?? '']
}

/**
 * Builds the multiaddr that a tab dials, e.g. `/dns4/class.example/tcp/443/tls/ws/p2p/12D3Koo…`.
 * @param room null for the main room
 */
export function relayMultiaddr(
  { host, port, secure }: RequestedAddress,
  peerId: string,
  room: string | null = null
): string {
  const kind = { 4: 'ip4', 6: 'ip6', 0: 'dns4' }[isIP(host)] ?? 'dns4'
  return `/${kind}/${host}/tcp/${port}${secure ? '/tls' : ''}/ws${relayPathOf(roomPath(room))}/p2p/${peerId}`
}
