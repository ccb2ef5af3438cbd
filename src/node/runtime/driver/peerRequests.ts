/**
 * Sends a node's requests to peers. Every request resolves, with either the verified reply or a
 * failure.
 */
import type { Input, RequestName } from '../../base/messages.ts'
import type { PeerBook } from '../../base/peerBook.ts'
import type { PeerQuestion } from '../../queries/peerQuestion.ts'
import type { Network, PeerId } from '../../ports.ts'
import { PendingCalls } from './pendingCalls.ts'
import type { InboundVerifier } from './inboundVerifier.ts'

/**
 * The initial and minimum request timeout, enough for a 2 MiB range over a slow relayed link. On a
 * slow device or network, the timeout grows to twice the duration of the last request.
 */
const MIN_TIMEOUT_MS = 4000
/**
 * The limit to which the request timeout can grow on a slow device or network. It stays below the
 * 20 s after which the responding peer gives up.
 */
const MAX_TIMEOUT_MS = 16_000
/**
 * The maximum number of pending requests. It covers the core, which also has its own limit, and
 * user queries, which ask one peer at a time.
 */
const MAX_PENDING_REQUESTS = 512

type Answer = Extract<Input, { type: 'reply' }>['result']

export class PeerRequests {
  readonly network: Pick<Network, 'request'>
  readonly inbound: InboundVerifier
  readonly #calls = new PendingCalls(MAX_PENDING_REQUESTS)
  #timeoutMs = MIN_TIMEOUT_MS
  /** The total size of the replies received since the node started. */
  bytesRead = 0

  constructor(network: Pick<Network, 'request'>, inbound: InboundVerifier) {
    this.network = network
    this.inbound = inbound
  }

  /**
   * Sends a request to one peer.
   * @param bytes the encoded request
   * @returns the decoded and verified reply, or a failure
   */
  ask(to: PeerId, name: RequestName, bytes: Uint8Array): Promise<Answer> {
    return this.#calls.track(async () => {
      const sentAt = this.inbound.clock.now()
      try {
        const answer = await this.network.request(to, bytes, this.#timeoutMs)
        this.bytesRead += answer.length
        return await this.inbound.reply(to, name, answer)
      } finally {
        this.#timeoutMs = Math.min(
          MAX_TIMEOUT_MS,
          Math.max(MIN_TIMEOUT_MS, Math.round(2 * (this.inbound.clock.now() - sentAt)))
        )
      }
    })
  }

  /**
   * Asks peers one at a time.
   * @returns the first useful answer, or null if no peer gives one
   */
  async askPeers<T>(peers: PeerBook, question: PeerQuestion<T> | null): Promise<T | null> {
    if (question === null) return null
    for (const { peer } of peers.all().filter(note => peers.isAvailable(note.peer))) {
      const answer = await this.ask(peer, question.name, question.request)
      const found = answer.ok ? question.use(answer.value) : null
      if (found !== null) return found
    }
    return null
  }

  end(): void {
    this.#calls.end()
  }
}
