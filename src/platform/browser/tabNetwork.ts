import type { Delivery, Network, NetworkHandlers, NetworkInfo, PeerId, PeerLink, Topic } from '#node/ports'
import { RequestError, TOPICS } from '#node/ports'

/**
 * The maximum size of a gossip message. This limit and the two below match those of the other
 * adapters, so that a message that works between tabs also works between devices.
 */
const MAX_GOSSIP_BYTES = 256 * 1024
const MAX_REQUEST_BYTES = 64 * 1024
const MAX_RESPONSE_BYTES = 4 * 1024 * 1024
/**
 * The maximum number of tabs that connect without a server. Every tab receives every message, so
 * more would overload the machine.
 */
const MAX_TABS = 32
/**
 * The maximum number of requests from one other tab that are handled at a time. The next constant
 * limits this tab's own requests that await a response.
 */
const MAX_INBOUND_REQUESTS_PER_PEER = 16
const MAX_PENDING_REQUESTS = 128
/** How often each tab announces its presence. */
const KEEPALIVE_MS = 2_000
/**
 * A tab that is silent for this long is considered gone. Three keep-alive intervals tolerate a
 * briefly busy tab.
 */
const PEER_TIMEOUT_MS = 3 * KEEPALIVE_MS

/**
 * A message on the BroadcastChannel. `bytes` is an opaque payload, and `parseMessage` validates all
 * other fields.
 */
type TabMessage =
  | { op: 'here'; from: PeerId; to: PeerId | null }
  | { op: 'bye'; from: PeerId }
  /**
   * `except` lists the peers that the sender has partitioned off. They must ignore the message,
   * because a broadcast cannot exclude receivers.
   */
  | { op: 'gossip'; from: PeerId; except: PeerId[]; topic: Topic; bytes: Uint8Array }
  | { op: 'ask'; from: PeerId; to: PeerId; id: number; bytes: Uint8Array }
  | { op: 'answer'; from: PeerId; to: PeerId; id: number; code: 'ok' | 'refused' | 'too-large'; bytes: Uint8Array }

interface PendingRequest {
  peer: PeerId
  resolve: (bytes: Uint8Array) => void
  reject: (error: RequestError) => void
}

/**
 * Implements `Network` between the tabs of one browser and origin without a server, using one
 * BroadcastChannel per network id. The channel delivers each message to every tab once and in
 * order, so no forwarding or deduplication is needed.
 */
export class TabNetwork implements Network {
  readonly peerId: PeerId
  readonly #channelName: string
  readonly #tabs = new Map<PeerId, { since: number; lastSeenAt: number; inboundRequests: number }>()
  readonly #pending = new Map<number, PendingRequest>()
  #channel: BroadcastChannel | null = null
  #handlers: NetworkHandlers | null = null
  #keepalive: ReturnType<typeof setInterval> | undefined
  #cut: ReadonlySet<PeerId> = new Set()
  #lastRequestId = 0

  constructor(peerId: PeerId, networkId: string) {
    this.peerId = peerId
    this.#channelName = `quorumble/${networkId}`
  }

  async start(handlers: NetworkHandlers): Promise<void> {
    this.#handlers = handlers
    this.#channel = new BroadcastChannel(this.#channelName)
    this.#channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      const message = parseMessage(data)
      if (message) this.#receive(message)
    }
    this.#post({ op: 'here', from: this.peerId, to: null })
    this.#keepalive = setInterval(() => this.#onKeepalive(), KEEPALIVE_MS)
  }

  publish(topic: Topic, bytes: Uint8Array): Promise<Delivery> {
    if (bytes.length > MAX_GOSSIP_BYTES)
      throw new RangeError(`the gossip message has ${bytes.length} bytes, but the limit is ${MAX_GOSSIP_BYTES}`)
    if (this.#tabs.size > 0) this.#post({ op: 'gossip', from: this.peerId, except: [...this.#cut], topic, bytes })
    const tabs = [...this.#tabs.keys()]
    return Promise.resolve({
      sent: tabs.filter(peer => !this.#cut.has(peer)),
      failed: tabs.filter(peer => this.#cut.has(peer))
    })
  }

  async request(peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    if (bytes.length > MAX_REQUEST_BYTES)
      throw new RequestError(
        'too-large',
        `the request has ${bytes.length} bytes, but the limit is ${MAX_REQUEST_BYTES}`
      )
    if (this.#cut.has(peer) || !this.#tabs.has(peer)) throw new RequestError('unreachable', `no link to tab ${peer}`)
    if (this.#pending.size >= MAX_PENDING_REQUESTS)
      throw new RequestError('refused', 'too many requests are waiting for a response')
    const id = ++this.#lastRequestId
    let timer: ReturnType<typeof setTimeout> | undefined
    try {
      return await new Promise((resolve, reject) => {
        timer = setTimeout(() => reject(new RequestError('timeout', `no response within ${timeoutMs} ms`)), timeoutMs)
        this.#pending.set(id, { peer, resolve, reject })
        this.#post({ op: 'ask', from: this.peerId, to: peer, id, bytes })
      })
    } finally {
      clearTimeout(timer)
      this.#pending.delete(id)
    }
  }

  links(): PeerLink[] {
    return [...this.#tabs].map(([peerId, { since }]) => ({ peerId, transport: 'tab', since }))
  }

  info(): NetworkInfo {
    return { addresses: [], relays: [], peerConnectionsMade: 0, dataPath: 'none' }
  }

  cut(peers: readonly PeerId[]): void {
    this.#cut = new Set(peers)
  }

  /** Does nothing. Tabs of one origin all run this application, so they are not scored. */
  penalise(_peer: PeerId, _reason: string): void {}

  async stop(): Promise<void> {
    clearInterval(this.#keepalive)
    this.#post({ op: 'bye', from: this.peerId })
    this.#channel?.close()
    this.#channel = null
    for (const { reject } of this.#pending.values()) reject(new RequestError('unreachable', 'the network was stopped'))
    this.#tabs.clear()
  }

  #receive(message: TabMessage): void {
    if (message.from === this.peerId || ('to' in message && message.to !== null && message.to !== this.peerId)) return
    if (message.op === 'bye') return this.#removePeer(message.from)
    if (!this.#touchPeer(message.from) || this.#cut.has(message.from)) return
    if (message.op === 'gossip' && !message.except.includes(this.peerId))
      void this.#handlers?.onGossip(message.from, message.topic, message.bytes)
    if (message.op === 'ask') void this.#handleRequest(message)
    if (message.op === 'answer') this.#settle(message)
  }

  /**
   * Records that a tab is alive, and announces this tab to it if it is new.
   * @returns false if the tab is new and `MAX_TABS` has been reached
   */
  #touchPeer(peer: PeerId): boolean {
    const now = Date.now()
    const known = this.#tabs.get(peer)
    if (known) {
      known.lastSeenAt = now
      return true
    }
    if (this.#tabs.size >= MAX_TABS) return false
    this.#tabs.set(peer, { since: now, lastSeenAt: now, inboundRequests: 0 })
    this.#post({ op: 'here', from: this.peerId, to: peer })
    this.#handlers?.onLinks(this.links())
    return true
  }

  #removePeer(peer: PeerId): void {
    if (!this.#tabs.delete(peer)) return
    for (const pending of this.#pending.values())
      if (pending.peer === peer) pending.reject(new RequestError('unreachable', 'the tab was closed'))
    this.#handlers?.onLinks(this.links())
  }

  #onKeepalive(): void {
    this.#post({ op: 'here', from: this.peerId, to: null })
    const silentSince = Date.now() - PEER_TIMEOUT_MS
    for (const [peer, { lastSeenAt }] of this.#tabs) if (lastSeenAt < silentSince) this.#removePeer(peer)
  }

  async #handleRequest({ from, id, bytes }: TabMessage & { op: 'ask' }): Promise<void> {
    const reply = (code: 'ok' | 'refused' | 'too-large', answer: Uint8Array = new Uint8Array()) =>
      this.#post({ op: 'answer', from: this.peerId, to: from, id, code, bytes: answer })
    const tab = this.#tabs.get(from)
    if (!tab || tab.inboundRequests >= MAX_INBOUND_REQUESTS_PER_PEER || bytes.length > MAX_REQUEST_BYTES)
      return reply('refused')
    tab.inboundRequests++
    try {
      const answer = await this.#handlers!.onRequest(from, bytes)
      // Drop the response if the peer was partitioned off while the request was being handled.
      if (this.#cut.has(from)) return
      if (answer.length > MAX_RESPONSE_BYTES) reply('too-large')
      else reply('ok', answer)
    } catch {
      reply('refused')
    } finally {
      tab.inboundRequests--
    }
  }

  #settle({ from, id, code, bytes }: TabMessage & { op: 'answer' }): void {
    const pending = this.#pending.get(id)
    if (pending?.peer !== from) return
    if (code === 'ok') pending.resolve(bytes)
    else
      pending.reject(
        new RequestError(
          code,
          code === 'refused'
            ? 'the tab rejected the request'
            : `the response exceeds the limit of ${MAX_RESPONSE_BYTES} bytes`
        )
      )
  }

  #post(message: TabMessage): void {
    this.#channel?.postMessage(message)
  }
}

/**
 * Validates a message, because another release of the app or any script on the origin can also post
 * to the channel.
 * @returns null if the data is malformed
 */
function parseMessage(data: unknown): TabMessage | null {
  if (typeof data !== 'object' || data === null) return null
  const { op, from, to, except, topic, id, code, bytes } = data as Record<string, unknown>
  if (typeof from !== 'string') return null
  const isBytes = bytes instanceof Uint8Array
  const addressed = typeof to === 'string' && Number.isSafeInteger(id) && isBytes
  const valid =
    op === 'bye' ||
    (op === 'here' && (to === null || typeof to === 'string')) ||
    (op === 'gossip' &&
      TOPICS.some(known => known === topic) &&
      Array.isArray(except) &&
      isBytes &&
      bytes.length <= MAX_GOSSIP_BYTES) ||
    (op === 'ask' && addressed) ||
    (op === 'answer' && addressed && (code === 'ok' || code === 'refused' || code === 'too-large'))
  return valid ? (data as TabMessage) : null
}
