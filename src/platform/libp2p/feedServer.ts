/** The server's side of the feed protocol (see feedFrames.ts). */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { concat } from '#core/encoding/bytes'
import type { Feed, PeerId, PeerLink, Topic } from '#node/ports'
import { afterThisTask } from './afterThisTask.ts'
import { decodeFeedFrame, encodeFeedFrame, trySend } from './feedFrames.ts'
import { asError, closeStream, readFrames } from './frames.ts'
import {
  FAN_OUT_BYTES_PER_TASK,
  FAN_OUT_WRITES_PER_TASK,
  FEED_KEEPALIVE_TICKS,
  FOLLOWER_TIMEOUT_TICKS,
  MAX_FEED_BACKLOG_BYTES,
  MAX_FEED_MESSAGE_BYTES,
  MAX_GOSSIP_BYTES,
  MAX_PENDING_PUBLISHES
} from './limits.ts'
import { feedProtocol } from './protocols.ts'

export interface FeedServerInit {
  maxFollowers: number
  /** Decides whether a connection may follow, which ends the same peer's earlier connection. */
  admits(connection: Connection): Promise<boolean>
  /** Called when a connection starts or stops being a follower's, unless it has closed. */
  onRole(connection: Connection, isFollower: boolean): void
  /** Validates a follower's message and passes it on to gossip. */
  onPublish(from: PeerId, topic: Topic, bytes: Uint8Array): Promise<void>
  /** Whether all traffic with this peer is dropped. */
  isBlocked(peer: PeerId): boolean
  isOutOfSync(): boolean
  /** Returns the room's other servers, as lines of the peer directory. */
  relayLines(): string
  linkOf(connection: Connection): PeerLink
}

/** A message of a feed. `frame` is undefined until a follower needs it, and null if it is too large. */
interface Broadcast {
  encode: () => Uint8Array
  frame?: Uint8Array | null
}

interface Follower {
  peer: PeerId
  connection: Connection
  stream: Stream
  /** Null once the peer has unsubscribed. */
  link: PeerLink | null
  /** The feed that the peer takes from this server, or null if another server is its source. */
  takes: Feed | null
  sentStatus: Uint8Array | null
  sentBroadcast: Broadcast | null
  ticksSinceRead: number
  ticksSinceWrite: number
  pendingPublishes: number
}

export class FeedServer {
  readonly #init: FeedServerInit
  readonly #followers = new Map<PeerId, Follower>()
  readonly #newest = new Map<Feed, Broadcast>()
  /** The frames that wait for their follower's turn in the fan-out. */
  readonly #sendQueues = new Map<Follower, Uint8Array[]>()
  #isFanningOut = false
  #audience = 1
  #status: { key: string; serving: Uint8Array; notServing: Uint8Array } | null = null
  #links: readonly PeerLink[] | null = null

  constructor(init: FeedServerInit) {
    this.#init = init
  }

  serve(libp2p: Libp2p, networkId: string): Promise<void> {
    // A node that changes its mind may open a stream before its previous one has closed.
    return libp2p.handle(feedProtocol(networkId), (stream, connection) => void this.#read(stream, connection), {
      maxInboundStreams: 4
    })
  }

  /** Returns the links to all followers. The same array is returned until they change. */
  links(): readonly PeerLink[] {
    return (this.#links ??= [...this.#followers.values()].flatMap(({ link }) => link ?? []))
  }

  /** Returns the connection over which a peer follows this server. */
  connectionOf(peer: PeerId): Connection | undefined {
    const follower = this.#followers.get(peer)
    return follower?.link ? follower.connection : undefined
  }

  broadcast(feed: Feed, encode: () => Uint8Array): void {
    this.#newest.set(feed, { encode })
    for (const follower of this.#followers.values()) if (follower.takes === feed) this.#update(follower)
  }

  /** Drops silent followers, and sends the others what they lack. Called every `UPKEEP_INTERVAL_MS`. */
  tick(): void {
    if (this.#followers.size > 0) this.#refreshStatus()
    for (const follower of this.#followers.values()) {
      if (++follower.ticksSinceWrite >= FEED_KEEPALIVE_TICKS) follower.sentStatus = null
      if (++follower.ticksSinceRead > FOLLOWER_TIMEOUT_TICKS) this.#drop(follower, 'the follower is silent')
      else this.#update(follower)
    }
  }

  /** Drops a peer that has come back over another connection, as a reloaded tab does. */
  dropStale(connection: Connection): void {
    const follower = this.#followers.get(connection.remotePeer.toString())
    if (follower !== undefined && follower.connection !== connection)
      this.#drop(follower, 'replaced by a newer connection')
  }

  stop(): void {
    this.#followers.clear()
    this.#sendQueues.clear()
    this.#links = null
  }

  async #read(stream: Stream, connection: Connection): Promise<void> {
    if (!(await this.#init.admits(connection))) return
    let follower: Follower | null = null
    try {
      // A published message follows one byte for its topic.
      for await (const bytes of readFrames(stream, MAX_GOSSIP_BYTES + 1)) {
        const frame = decodeFeedFrame(bytes)
        if (frame?.kind === 'subscribe') {
          follower ??= this.#admit(stream, connection)
          if (follower === null) {
            trySend(stream, encodeFeedFrame({ kind: 'full' }))
            break
          }
        }
        if (follower === null || this.#followers.get(follower.peer) !== follower) break
        follower.ticksSinceRead = 0
        if (frame?.kind === 'subscribe') this.#subscribe(follower, frame.feed, frame.isSource)
        else if (frame?.kind === 'unsubscribe') this.#subscribe(follower, null, false)
        else if (frame?.kind === 'publish') void this.#publish(follower, frame.topic, frame.bytes)
      }
      closeStream(stream)
    } catch (error) {
      stream.abort(asError(error))
    }
    if (follower === null || this.#followers.get(follower.peer) !== follower) return
    if (follower.link === null) this.#forget(follower)
    else this.#drop(follower, 'the follower has ended its feed')
  }

  /** @returns null if the server is full */
  #admit(stream: Stream, connection: Connection): Follower | null {
    const peer = connection.remotePeer.toString()
    this.dropStale(connection)
    const previous = this.#followers.get(peer)
    if (previous !== undefined) {
      this.#forget(previous)
      previous.stream.abort(new Error('replaced by a newer stream'))
    }
    if (this.#followers.size >= this.#init.maxFollowers) return null
    const follower: Follower = {
      peer,
      connection,
      stream,
      link: null,
      takes: null,
      sentStatus: null,
      sentBroadcast: null,
      ticksSinceRead: 0,
      ticksSinceWrite: 0,
      pendingPublishes: 0
    }
    this.#followers.set(peer, follower)
    if (this.#followers.size > this.#audience) this.#audience *= 2
    this.#refreshStatus()
    return follower
  }

  #subscribe(follower: Follower, feed: Feed | null, isSource: boolean): void {
    const { connection, link } = follower
    const takes = isSource ? feed : null
    if (takes !== follower.takes) follower.sentBroadcast = null
    follower.takes = takes
    if (feed !== (link?.feed ?? null)) {
      follower.link = feed === null ? null : { ...this.#init.linkOf(connection), feed, isFollower: true }
      this.#links = null
      this.#init.onRole(connection, feed !== null)
    }
    this.#update(follower)
  }

  async #publish(follower: Follower, topic: Topic, bytes: Uint8Array): Promise<void> {
    if (follower.pendingPublishes >= MAX_PENDING_PUBLISHES || this.#init.isBlocked(follower.peer)) return
    follower.pendingPublishes++
    // A message whose validation fails is lost, as it is in gossip.
    await this.#init.onPublish(follower.peer, topic, bytes).catch(() => undefined)
    follower.pendingPublishes--
  }

  /** Encodes the status once for all followers. */
  #refreshStatus(): void {
    const status = {
      isServing: !this.#init.isOutOfSync(),
      audience: this.#audience,
      relayLines: this.#init.relayLines()
    }
    const key = JSON.stringify(status)
    if (key === this.#status?.key) return
    this.#status = {
      key,
      serving: encodeFeedFrame({ kind: 'status', ...status }),
      notServing: encodeFeedFrame({ kind: 'status', ...status, isServing: false })
    }
  }

  /** Queues the current status and the newest message, unless the follower has them. */
  #update(follower: Follower): void {
    const isBlocked = this.#init.isBlocked(follower.peer)
    const status = isBlocked ? this.#status!.notServing : this.#status!.serving
    if (status !== follower.sentStatus) this.#enqueue(follower, (follower.sentStatus = status))
    const feed = follower.takes
    const newest = feed === null || isBlocked ? undefined : this.#newest.get(feed)
    if (newest === undefined || newest === follower.sentBroadcast) return
    follower.sentBroadcast = newest
    if (newest.frame === undefined) {
      const bytes = newest.encode()
      newest.frame =
        bytes.length > MAX_FEED_MESSAGE_BYTES ? null : encodeFeedFrame({ kind: 'message', feed: feed!, bytes })
    }
    if (newest.frame !== null) this.#enqueue(follower, newest.frame)
  }

  #enqueue(follower: Follower, frame: Uint8Array): void {
    follower.ticksSinceWrite = 0
    const queue = this.#sendQueues.get(follower)
    if (queue === undefined) this.#sendQueues.set(follower, [frame])
    else queue.push(frame)
    if (!this.#isFanningOut) afterThisTask(() => this.#fanOut())
    this.#isFanningOut = true
  }

  /**
   * Writes to the followers that have waited longest, and leaves the rest to another task, so that
   * the committee's messages are handled in between.
   */
  #fanOut(): void {
    let writes = 0
    let bytesWritten = 0
    for (const [follower, frames] of this.#sendQueues) {
      if (writes++ >= FAN_OUT_WRITES_PER_TASK || bytesWritten >= FAN_OUT_BYTES_PER_TASK) break
      this.#sendQueues.delete(follower)
      const bytes = frames.length === 1 ? frames[0]! : concat(...frames)
      bytesWritten += bytes.length
      if (follower.stream.writeBufferLength > MAX_FEED_BACKLOG_BYTES)
        this.#drop(follower, 'the follower reads too slowly')
      else trySend(follower.stream, bytes)
    }
    this.#isFanningOut = this.#sendQueues.size > 0
    if (this.#isFanningOut) afterThisTask(() => this.#fanOut())
  }

  /** Ends the whole connection, so that the follower dials again and fetches what it has missed. */
  #drop(follower: Follower, reason: string): void {
    this.#forget(follower)
    follower.connection.abort(new Error(reason))
  }

  #forget(follower: Follower): void {
    this.#followers.delete(follower.peer)
    this.#sendQueues.delete(follower)
    if (follower.link !== null) this.#links = null
  }
}
