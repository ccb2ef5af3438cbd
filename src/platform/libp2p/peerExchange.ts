import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { asError, readFrames, writeFrame } from './frames'
import { MAX_KNOWN_PEERS } from './limits'
import { publicKeyOfPeerId } from '../../node/peerIds'
import { peersProtocol } from './protocols'

/** The only frame kind. Its body lists the ids of the connected peers, separated by line feeds. */
const PEER_LIST_FRAME = 0
/** Maximum size of a peer list. A peer id and its line feed take at most 53 bytes. */
const MAX_FRAME_BYTES = 53 * MAX_KNOWN_PEERS
/**
 * A subscriber that does not read a list within this time is dropped and has to subscribe again.
 */
const WRITE_TIMEOUT_MS = 10_000

/**
 * The relay's side of peer discovery. Each tab keeps one stream open and receives the full peer
 * list when it subscribes and whenever the list changes.
 *
 * Gossip cannot be used for this, because a new tab needs the list before it has any links, and
 * gossip drops a repeated announcement as a duplicate.
 */
export class PeerDirectory {
  readonly #subscribers = new Map<string, { stream: Stream; writing: boolean; stale: boolean }>()

  async serve(libp2p: Libp2p, networkId: string): Promise<void> {
    await libp2p.handle(peersProtocol(networkId), (stream, connection) => this.#subscribe(stream, connection), {
      maxInboundStreams: 2
    })
  }

  #subscribe(stream: Stream, connection: Connection): void {
    const peer = connection.remotePeer.toString()
    const previous = this.#subscribers.get(peer)
    if (!previous && this.#subscribers.size >= MAX_KNOWN_PEERS)
      return stream.abort(new Error('the peer directory of this relay is full'))
    this.#subscribers.set(peer, { stream, writing: false, stale: false })
    previous?.stream.abort(new Error('replaced by a newer stream'))
    stream.addEventListener('close', () => {
      if (this.#subscribers.get(peer)?.stream !== stream) return
      this.#subscribers.delete(peer)
      this.#broadcast()
    })
    this.#broadcast()
  }

  #broadcast(): void {
    for (const peer of this.#subscribers.keys()) void this.#send(peer)
  }

  /**
   * Sends the list to a subscriber, with at most one write in flight. Changes during a write are
   * coalesced into one further write.
   */
  async #send(peer: string): Promise<void> {
    const subscriber = this.#subscribers.get(peer)
    if (!subscriber) return
    subscriber.stale = true
    if (subscriber.writing) return
    subscriber.writing = true
    try {
      while (subscriber.stale) {
        subscriber.stale = false
        const others = [...this.#subscribers.keys()].filter(other => other !== peer)
        await writeFrame(
          subscriber.stream,
          PEER_LIST_FRAME,
          new TextEncoder().encode(others.join('\n')),
          AbortSignal.timeout(WRITE_TIMEOUT_MS)
        )
      }
    } catch (error) {
      subscriber.stream.abort(asError(error))
    } finally {
      subscriber.writing = false
    }
  }
}

/**
 * The tab's side of peer discovery. Calls `onPeers` with every list and resolves when the stream
 * ends. Never rejects.
 */
export async function followPeers(
  connection: Connection,
  networkId: string,
  onPeers: (peers: string[]) => void
): Promise<void> {
  let stream: Stream | null = null
  try {
    stream = await connection.newStream(peersProtocol(networkId))
    for await (const { body } of readFrames(stream, MAX_FRAME_BYTES)) {
      const peers = new TextDecoder().decode(body).split('\n')
      onPeers(peers.filter(peer => publicKeyOfPeerId(peer) !== null))
    }
  } catch (error) {
    stream?.abort(asError(error))
  }
}
