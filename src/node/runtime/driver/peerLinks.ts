/** Tracks the best link to each connected peer, for display to the user. */
import type { PeerView } from '#shared/views/network'
import type { PeerBook } from '../../base/peerBook.ts'
import { toHex } from '#core/encoding/bytes'
import { publicKeyOfPeerId } from '../../peerIds.ts'
import type { Feed, LinkTransport, PeerId, PeerLink } from '../../ports.ts'

const TRANSPORT_PREFERENCE: readonly LinkTransport[] = ['webrtc', 'tab', 'websocket', 'relayed']

function keyOf(peerId: PeerId): string | null {
  const key = publicKeyOfPeerId(peerId)
  return key === null ? null : toHex(key)
}

export class PeerLinks {
  /** The best link to each peer. */
  #best: readonly PeerLink[] = []
  #transports: Pick<PeerLink, 'peerId' | 'transport'>[] = []
  /** The public key of each follower, which its peer id contains. */
  #followerKeys = new Map<PeerId, string | null>()
  cut: readonly PeerId[] = []

  /**
   * Replaces the known links.
   * @param links all current links in any order, possibly several per peer
   */
  update(links: readonly PeerLink[]): void {
    const best = new Map<PeerId, PeerLink>()
    for (const link of links) {
      const known = best.get(link.peerId)
      if (
        known === undefined ||
        TRANSPORT_PREFERENCE.indexOf(link.transport) < TRANSPORT_PREFERENCE.indexOf(known.transport)
      )
        best.set(link.peerId, link)
    }
    this.#best = [...best.values()]
    this.#transports = this.#best.map(({ peerId, transport }) => ({ peerId, transport }))
    this.#followerKeys = new Map(
      this.#best.flatMap(({ peerId, isFollower }) =>
        isFollower ? [[peerId, this.#followerKeys.get(peerId) ?? keyOf(peerId)] as const] : []
      )
    )
  }

  get size(): number {
    return this.#best.length
  }

  /** Returns the number of nodes that follow this one, by feed. */
  followers(): Record<Feed, number> {
    const counts = { blocks: 0, headers: 0 }
    for (const { feed, isFollower } of this.#best) if (isFollower && feed !== undefined) counts[feed]++
    return counts
  }

  /** Returns the public keys (hex) of the light nodes that follow this node. */
  lightFollowers(): string[] {
    return this.#best.flatMap(({ peerId, feed }) => (feed === 'headers' ? (this.#followerKeys.get(peerId) ?? []) : []))
  }

  transports(): Pick<PeerLink, 'peerId' | 'transport'>[] {
    return this.#transports
  }

  /**
   * @param nameOf returns the agent name for a public key (hex), or null if the key is not known to
   *   be registered
   */
  view(now: number, peers: PeerBook, nameOf: (publicKey: string) => string | null): PeerView[] {
    const notes = new Map(peers.all().map(note => [note.peer, note]))
    const cut = new Set(this.cut)
    return this.#best.map(({ peerId, transport, since }) => {
      const {
        publicKey = this.#followerKeys.get(peerId) ?? null,
        light = false,
        finalHeight = null
      } = notes.get(peerId) ?? {}
      return {
        peerId,
        transport,
        publicKey,
        name: publicKey === null ? null : nameOf(publicKey),
        // Light nodes store no blocks, so they have no final height to report.
        finalHeight: publicKey === null || light ? null : finalHeight,
        sinceS: Math.floor((now - since) / 1000),
        cut: cut.has(peerId)
      }
    })
  }
}
