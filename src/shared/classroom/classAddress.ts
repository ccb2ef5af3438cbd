/** What a server tells the projector view and the teacher's screen about the address of its class. */

/**
 * The request header in which a page names its own base URL. Behind a reverse proxy, the server has
 * no other way to learn the scheme and the path. The value affects only the reply to that request.
 */
export const PAGE_URL_HEADER = 'quorumble-page-url'

/**
 * Who can reach an address:
 * - `network`: the devices on the same network.
 * - `link-local`: the devices on the same link that got no address from a router either.
 * - `vpn`: the members of a VPN.
 * - `virtual`: this machine's containers or virtual machines, or their host.
 * - `loopback`: only this machine.
 */
export type AddressKind = 'network' | 'link-local' | 'vpn' | 'virtual' | 'loopback'

export interface AddressChoice {
  /** The address as a user would type it. */
  address: string
  /** The name of the network adapter. */
  adapter: string
  kind: AddressKind
}

export interface ClassAddress {
  /** The same value as in the board, but current even while the board is rewound or unchanged. */
  address: string
  kind: AddressKind
  /** `page` means that the page was opened through a proxy or under a name, which it then offers. */
  source: 'automatic' | 'teacher' | 'public-url' | 'page'
  /** Why a server that listens on all adapters has only a loopback address. */
  offline?: 'no-network' | 'ipv6-only'
  /** The server's loopback URL, if the page was opened at an address that a network change ends. */
  localUrl?: string
  /** The addresses that the teacher can choose from, likeliest first. Sent only to the teacher. */
  choices?: AddressChoice[]
}
