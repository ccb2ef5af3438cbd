import type { Connection, IdentifyResult } from '@libp2p/interface'
import type { PeerId, PeerLink } from '#node/ports'
import type { ConnectionTable } from './connectionTable.ts'
import { EstablishedLinks } from './workarounds/establishedLinks.ts'
import type { FeedClient } from './feedClient.ts'
import type { FeedServer } from './feedServer.ts'
import { asError } from './frames.ts'
import { byPreference, transportOf } from './linkManager.ts'
import { requestProtocol } from './protocols.ts'

export interface LinkListInit {
  networkId: string
  connections: ConnectionTable
  feeds: FeedClient
  followers: FeedServer
  allowsGossip(connection: Connection): boolean
  /** Asks a peer for its protocols and addresses. */
  identify(connection: Connection): Promise<unknown>
  isLocal(connection: Connection): boolean
  onChange(links: PeerLink[]): void
}

/**
 * Decides which connections count as links, and reports them to the node. A node's *own* links are
 * all but those of its followers. They are few, so their changes are reported at once.
 */
export class LinkList {
  readonly #init: LinkListInit
  readonly #established = new EstablishedLinks()
  /** Connected peers that speak one of this network's protocols. */
  readonly #members = new Set<PeerId>()
  readonly #identifying = new WeakSet<Connection>()
  #reportedOwn: PeerLink[] = []
  #reportedFollowers: readonly PeerLink[]

  constructor(init: LinkListInit) {
    this.#init = init
    this.#reportedFollowers = init.followers.links()
  }

  addMember(peer: PeerId): void {
    this.#members.add(peer)
  }

  forget(peer: PeerId): void {
    this.#members.delete(peer)
  }

  recordIdentify({ connection, peerId, protocols }: IdentifyResult): void {
    this.#established.recordIdentify(connection)
    if (protocols.includes(requestProtocol(this.#init.networkId))) this.addMember(peerId.toString())
  }

  all(): PeerLink[] {
    return [...this.#ownLinks(), ...this.#init.followers.links()]
  }

  ownConnections(): Connection[] {
    const { connections, feeds, followers } = this.#init
    if (feeds.isFollowing) return feeds.connections()
    return connections.decided().filter(connection => {
      const peer = connection.remotePeer.toString()
      return (
        this.#established.has(connection) &&
        this.#members.has(peer) &&
        this.#init.allowsGossip(connection) &&
        followers.connectionOf(peer) === undefined
      )
    })
  }

  /** Returns the connection over which to send a peer a request. */
  bestConnection(peer: PeerId): Connection | undefined {
    return (
      this.#init.followers.connectionOf(peer) ??
      this.#init.connections
        .all()
        .filter(connection => connection.remotePeer.toString() === peer && this.#established.has(connection))
        .sort(byPreference)[0]
    )
  }

  linkOf(connection: Connection): PeerLink {
    return {
      peerId: connection.remotePeer.toString(),
      transport: transportOf(connection),
      since: connection.timeline.open,
      ...(this.#init.isLocal(connection) && { isLocal: true })
    }
  }

  /** Identifies new peers in gossip, and reports the links if the node's own have changed. */
  upkeep(): void {
    const { connections, feeds } = this.#init
    for (const { remotePeer } of feeds.connections()) this.addMember(remotePeer.toString())
    for (const connection of connections.decided()) if (this.#init.allowsGossip(connection)) this.#identify(connection)
    const own = this.#ownLinks()
    if (!sameLinks(own, this.#reportedOwn)) this.#report(own)
  }

  /** Reports the links if the followers have changed. */
  reportFollowers(): void {
    if (this.#init.followers.links() !== this.#reportedFollowers) this.#report(this.#ownLinks())
  }

  /** Asks each peer once, or again if it does not answer in time. */
  #identify(connection: Connection): void {
    if (this.#identifying.has(connection)) return
    this.#identifying.add(connection)
    this.#init.identify(connection).catch((error: unknown) => {
      if (['TimeoutError', 'AbortError'].includes(asError(error).name)) this.#identifying.delete(connection)
    })
  }

  #ownLinks(): PeerLink[] {
    const { isFollowing, wanted } = this.#init.feeds
    const links = new Map<string, PeerLink>()
    for (const connection of this.ownConnections()) {
      const link = { ...this.linkOf(connection), ...(isFollowing && wanted !== null && { feed: wanted }) }
      const known = links.get(link.peerId + link.transport)
      if (known === undefined || link.since < known.since) links.set(link.peerId + link.transport, link)
    }
    return [...links.values()]
  }

  #report(own: PeerLink[]): void {
    this.#reportedOwn = own
    this.#reportedFollowers = this.#init.followers.links()
    this.#init.onChange([...own, ...this.#reportedFollowers])
  }
}

const sameLink = (a: PeerLink, b: PeerLink): boolean =>
  a.peerId === b.peerId && a.transport === b.transport && a.since === b.since && a.feed === b.feed

const sameLinks = (a: readonly PeerLink[], b: readonly PeerLink[]): boolean =>
  a.length === b.length && a.every((link, index) => sameLink(link, b[index]!))
