/** Asks a node's servers which light nodes are linked to them. The answer has no proof, and guides no rule. */
import { toHex } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { MAX_LISTED_LIGHT_NODES } from '#core/limits'
import type { LightList, PeerBook } from '../../base/peerBook.ts'
import type { PeerId, PeerLink } from '../../ports.ts'
import type { PeerRequests } from '../driver/peerRequests.ts'

/** The blocks between two requests, and so the time in which a departure shows. */
export const LIGHT_LIST_BLOCKS = 8
/** The blocks until the next request after a server had too many to list, so that a hall costs it little. */
export const CROWDED_RETRY_BLOCKS = 64
/** The most servers that are asked. A follower links to no more. */
const MAX_ASKED_SERVERS = 4

/** Without a server, every light node that can be reached is a peer. */
const NO_OTHERS: LightList = { keys: [], height: Infinity }

export class LightListReader {
  readonly peers: PeerBook
  readonly requests: Pick<PeerRequests, 'ask'>
  #dueHeight = 0

  constructor(peers: PeerBook, requests: Pick<PeerRequests, 'ask'>) {
    this.peers = peers
    this.requests = requests
  }

  /** Renews `peers.lightList` if that is due. Call it regularly while someone reads the node's views. */
  async follow(links: readonly Pick<PeerLink, 'peerId' | 'transport'>[], height: number): Promise<void> {
    // Only servers accept WebSockets.
    const servers = links.filter(({ transport }) => transport === 'websocket').slice(0, MAX_ASKED_SERVERS)
    if (servers.length === 0) {
      this.peers.lightList = NO_OTHERS
      this.#dueHeight = 0
      return
    }
    if (height < this.#dueHeight) return
    this.#dueHeight = height + LIGHT_LIST_BLOCKS
    const answers = await Promise.all(servers.map(({ peerId }) => this.#ask(peerId)))
    if (answers.every(Array.isArray)) this.peers.lightList = { keys: answers.flat(), height }
    else if (answers.includes('crowded')) {
      this.peers.lightList = null
      this.#dueHeight = height + CROWDED_RETRY_BLOCKS
    } else if (this.peers.lightList === NO_OTHERS) this.peers.lightList = null
  }

  async #ask(server: PeerId): Promise<string[] | 'crowded' | 'failed'> {
    const request = encodeMessage('lightListRequest', { limit: MAX_LISTED_LIGHT_NODES })
    const answer = await this.requests.ask(server, 'lightListRequest', request)
    if (!answer.ok || answer.value.kind !== 'lightListReply') return 'failed'
    const { count, keys } = answer.value.value
    return count > keys.length ? 'crowded' : keys.map(toHex)
  }
}
