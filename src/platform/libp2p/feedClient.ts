/** The follower's side of the feed protocol (see feedFrames.ts). */
import type { Connection, Stream } from '@libp2p/interface'
import { equalBytes } from '#core/encoding/bytes'
import type { Feed, PeerId, Topic } from '#node/ports'
import { decodeFeedFrame, encodeFeedFrame, trySend } from './feedFrames.ts'
import type { ServerStatus } from './feedFrames.ts'
import { asError, closeStream, readFrames } from './frames.ts'
import {
  FEED_CLOSE_TIMEOUT_MS,
  FEED_SERVER_TIMEOUT_TICKS,
  FOLLOWER_ALIVE_TICKS,
  MAX_FEED_BACKLOG_BYTES,
  MAX_FEED_MESSAGE_BYTES,
  MAX_WAITING_FEED_MESSAGES
} from './limits.ts'
import { feedProtocol } from './protocols.ts'

export interface FeedClientInit {
  networkId: string
  onMessage(from: PeerId, bytes: Uint8Array): Promise<void>
  /** Called when a server accepts or refuses this node, or changes its status. */
  onChange(): void
  /** Whether all traffic with this server is dropped. */
  isBlocked(peer: PeerId): boolean
  /** Whether gossip with this server works. */
  isGossiping(peer: PeerId): boolean
}

interface Subscription {
  peer: PeerId
  connection: Connection
  /** Null while the stream is being opened, and after a refusal. */
  stream: Stream | null
  /** Null until the server has accepted the subscription. */
  status: ServerStatus | null
  /** Whether the server has refused the subscription because it is full. */
  isRefused: boolean
  /** The last `subscribe` or `unsubscribe` frame that was sent. */
  request: Uint8Array
  ticksSinceRead: number
  ticksSinceWrite: number
  ended: Promise<void>
}

export class FeedClient {
  /** The feed that the node wants to follow, or null if it wants to take part in gossip. */
  wanted: Feed | null = null
  readonly #init: FeedClientInit
  readonly #subscriptions = new Map<Connection, Subscription>()
  #source: Subscription | undefined
  /** Messages that wait for the node. The first is being handled. */
  readonly #inbox: { from: PeerId; feed: Feed; bytes: Uint8Array }[] = []

  constructor(init: FeedClientInit) {
    this.#init = init
  }

  /** Whether the node wants a feed and a server has accepted it. */
  get isFollowing(): boolean {
    return this.connections().length > 0
  }

  /** Returns the connections to the servers that this node follows. */
  connections(): Connection[] {
    return [...this.#subscriptions.keys()].filter(connection => this.statusOf(connection) !== null)
  }

  /** Returns null unless this node follows the server at the other end. */
  statusOf(connection: Connection): ServerStatus | null {
    if (this.wanted === null || connection.status !== 'open') return null
    return this.#subscriptions.get(connection)?.status ?? null
  }

  /** Whether this server has been asked for a feed. */
  hasAsked(connection: Connection): boolean {
    return this.#subscriptions.has(connection)
  }

  isRefusedBy(connection: Connection): boolean {
    return this.#subscriptions.get(connection)?.isRefused === true
  }

  /**
   * Hands a message to the source. That works until a node that joins gossip can publish there.
   * @returns the server, or null if the message was not sent
   */
  publish(topic: Topic, bytes: Uint8Array): PeerId | null {
    const source = this.#source
    if (!source?.status || !source.stream || source.stream.writeBufferLength > MAX_FEED_BACKLOG_BYTES) return null
    return this.#send(source, encodeFeedFrame({ kind: 'publish', topic, bytes })) ? source.peer : null
  }

  /** @param servers the open connections to the room's servers, the preferred one first */
  upkeep(servers: readonly Connection[]): void {
    for (const connection of this.#subscriptions.keys())
      if (!servers.includes(connection)) this.#subscriptions.delete(connection)
    for (const connection of servers) {
      const subscription = this.#subscriptions.get(connection)
      if (this.wanted !== null && subscription === undefined) this.#open(connection)
      if (this.wanted === null && subscription?.stream && this.#init.isGossiping(subscription.peer)) {
        this.#request(subscription)
        this.#subscriptions.delete(connection)
        closeStream(subscription.stream)
      }
    }
    this.#chooseSource()
    for (const subscription of this.#subscriptions.values()) this.#request(subscription)
  }

  /** Drops silent servers, and lets full ones be asked again. Called every `UPKEEP_INTERVAL_MS`. */
  tick(): void {
    for (const subscription of this.#subscriptions.values()) {
      subscription.ticksSinceWrite++
      if (++subscription.ticksSinceRead <= FEED_SERVER_TIMEOUT_TICKS) continue
      this.#subscriptions.delete(subscription.connection)
      if (!subscription.isRefused) subscription.connection.abort(new Error('the server is silent'))
    }
  }

  /** Waits briefly until the servers have read everything that was published, such as a goodbye. */
  async close(): Promise<void> {
    const open = [...this.#subscriptions.values()].filter(({ stream }) => stream !== null)
    this.#subscriptions.clear()
    this.#source = undefined
    for (const { stream } of open) closeStream(stream!)
    let timer: ReturnType<typeof setTimeout> | undefined
    await Promise.race([
      Promise.all(open.map(({ ended }) => ended)),
      new Promise(resolve => (timer = setTimeout(resolve, FEED_CLOSE_TIMEOUT_MS)))
    ])
    clearTimeout(timer)
  }

  /** Keeps the current source unless another is better. */
  #chooseSource(): void {
    const rank = ({ status }: Subscription): number => (status === null ? 0 : status.isServing ? 2 : 1)
    const isCurrent = (subscription: Subscription): number => Number(subscription === this.#source)
    this.#source = [...this.#subscriptions.values()]
      .filter(({ stream, peer }) => stream !== null && !this.#init.isBlocked(peer))
      .sort((a, b) => rank(b) - rank(a) || isCurrent(b) - isCurrent(a))[0]
  }

  /** Tells a server what this node wants of it, if that has changed. */
  #request(subscription: Subscription): void {
    if (subscription.stream === null) return
    const request = encodeFeedFrame(
      this.wanted === null
        ? { kind: 'unsubscribe' }
        : { kind: 'subscribe', feed: this.wanted, isSource: subscription === this.#source }
    )
    if (!equalBytes(request, subscription.request)) this.#send(subscription, (subscription.request = request))
  }

  #send(subscription: Subscription, frame: Uint8Array): boolean {
    subscription.ticksSinceWrite = 0
    return trySend(subscription.stream!, frame)
  }

  #open(connection: Connection): void {
    const subscription: Subscription = {
      peer: connection.remotePeer.toString(),
      connection,
      stream: null,
      status: null,
      isRefused: false,
      request: new Uint8Array(),
      ticksSinceRead: 0,
      ticksSinceWrite: 0,
      ended: Promise.resolve()
    }
    this.#subscriptions.set(connection, subscription)
    subscription.ended = this.#run(subscription)
  }

  async #run(subscription: Subscription): Promise<void> {
    const { connection } = subscription
    const isCurrent = (): boolean => this.#subscriptions.get(connection) === subscription
    try {
      // `tick` applies the timeout, which then excludes any time for which the device is suspended.
      const stream = await connection.newStream(feedProtocol(this.#init.networkId), {
        signal: new AbortController().signal
      })
      if (this.wanted === null && isCurrent()) this.#subscriptions.delete(connection)
      if (!isCurrent()) return closeStream(stream)
      subscription.stream = stream
      this.#init.onChange()
      await this.#read(subscription, stream)
      closeStream(stream)
    } catch (error) {
      subscription.stream?.abort(asError(error))
    }
    Object.assign(subscription, { stream: null, status: null })
    if (!isCurrent()) return
    if (!subscription.isRefused) connection.abort(new Error('the server has ended the feed'))
    this.#init.onChange()
  }

  /** Resolves when the server ends the stream or refuses the subscription. */
  async #read(subscription: Subscription, stream: Stream): Promise<void> {
    // A message follows one byte for its feed.
    for await (const bytes of readFrames(stream, MAX_FEED_MESSAGE_BYTES + 1)) {
      subscription.ticksSinceRead = 0
      if (subscription.ticksSinceWrite >= FOLLOWER_ALIVE_TICKS && stream.writeStatus === 'writable')
        this.#send(subscription, encodeFeedFrame({ kind: 'alive' }))
      const frame = decodeFeedFrame(bytes)
      if (frame?.kind === 'full') {
        subscription.isRefused = true
        return
      }
      if (frame?.kind === 'status' && JSON.stringify(frame) !== JSON.stringify(subscription.status)) {
        subscription.status = frame
        this.#init.onChange()
      }
      if (frame?.kind === 'message' && subscription === this.#source)
        void this.#deliver(subscription.peer, frame.feed, frame.bytes)
    }
  }

  /** Passes messages to the node one at a time. A node that falls far behind skips the oldest. */
  async #deliver(from: PeerId, feed: Feed, bytes: Uint8Array): Promise<void> {
    const inbox = this.#inbox
    inbox.push({ from, feed, bytes })
    if (inbox.length > MAX_WAITING_FEED_MESSAGES) inbox.splice(1, 1)
    if (inbox.length > 1) return
    for (let next = inbox[0]; next !== undefined; inbox.shift(), next = inbox[0])
      if (next.feed === this.wanted) await this.#init.onMessage(next.from, next.bytes).catch(() => undefined)
  }
}
