/** Tracks the best link to each connected peer, for display to the user. */
import type { PeerView } from '../../../bridge/views/network'
import type { PeerBook } from '../../base/peerBook'
import type { LinkTransport, PeerId, PeerLink } from '../../ports'

const TRANSPORT_PREFERENCE: readonly LinkTransport[] = ['webrtc', 'tab', 'websocket', 'relayed']

export class PeerLinks {
  /** The best link to each peer. */
  #best: readonly PeerLink[] = []
  cut: readonly PeerId[] = []

  /**
   * Replaces the known links.
   * @param links all current links in any order, possibly several per peer
   * @returns the distinct peers
   */
  update(links: readonly PeerLink[]): PeerId[] {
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
    return [...best.keys()]
  }

  get size(): number {
    return this.#best.length
  }

  transports(): Pick<PeerLink, 'peerId' | 'transport'>[] {
    return this.#best.map(({ peerId, transport }) => ({ peerId, transport }))
  }

  /**
   * @param nameOf returns the agent name for a public key (hex), or null if the key is not known to
   *   be registered
   */
  view(now: number, peers: PeerBook, nameOf: (publicKey: string) => string | null): PeerView[] {
    const notes = new Map(peers.all().map(note => [note.peer, note]))
    return this.#best.map(({ peerId, transport, since }) => {
      const { publicKey = null, light = false, finalHeight = null } = notes.get(peerId) ?? {}
      return {
        peerId,
        transport,
        publicKey,
        name: publicKey === null ? null : nameOf(publicKey),
        // Light nodes store no blocks, so they have no final height to report.
        finalHeight: publicKey === null || light ? null : finalHeight,
        sinceS: Math.floor((now - since) / 1000),
        cut: this.cut.includes(peerId)
      }
    })
  }
}
