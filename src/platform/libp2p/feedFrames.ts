/**
 * The feed protocol. A follower keeps one stream open to each server of its room. It takes the feed
 * from one of them, its source, and hands that server what it publishes. The streams to the others
 * are idle until it fails over.
 *
 * Both ends ignore frames of an unknown kind, so that a later release can add some.
 */
import type { Stream } from '@libp2p/interface'
import { concat } from '#core/encoding/bytes'
import type { Feed, Topic } from '#node/ports'
import { FEEDS, TOPICS } from '#node/ports'
import { asError, encodeFrame } from './frames.ts'
import type { Frame } from './frames.ts'

export type FollowerFrame =
  /** Starts or changes the subscription. A source answers with the feed's newest message. */
  | { kind: 'subscribe'; feed: Feed; isSource: boolean }
  /** The node is joining gossip, and publishes on this stream only until that works. */
  | { kind: 'unsubscribe' }
  | { kind: 'publish'; topic: Topic; bytes: Uint8Array }
  | { kind: 'alive' }

export interface ServerStatus {
  /** False while the server is out of sync or drops this follower's traffic. */
  isServing: boolean
  /** The most followers that the server has had at once, rounded up to a power of two. */
  audience: number
  /** The room's other servers, as lines of the peer directory. */
  relayLines: string
}

export type ServerFrame =
  /** Accepts a subscription. It is sent again when it changes, and as a keep-alive. */
  | ({ kind: 'status' } & ServerStatus)
  /** Refuses a subscription. */
  | { kind: 'full' }
  | { kind: 'message'; feed: Feed; bytes: Uint8Array }

/** A frame's kind on the wire is its position here. Feeds and topics are numbered likewise. */
const KINDS = ['subscribe', 'unsubscribe', 'publish', 'alive', 'status', 'full', 'message'] as const

export const encodeFeedFrame = (frame: FollowerFrame | ServerFrame): Uint8Array =>
  encodeFrame(KINDS.indexOf(frame.kind), bodyOf(frame))

function bodyOf(frame: FollowerFrame | ServerFrame): Uint8Array {
  switch (frame.kind) {
    case 'subscribe':
      return Uint8Array.of(FEEDS.indexOf(frame.feed), Number(frame.isSource))
    case 'publish':
      return concat(Uint8Array.of(TOPICS.indexOf(frame.topic)), frame.bytes)
    case 'message':
      return concat(Uint8Array.of(FEEDS.indexOf(frame.feed)), frame.bytes)
    case 'status':
      return concat(
        Uint8Array.of(Number(frame.isServing), Math.log2(frame.audience)),
        new TextEncoder().encode(frame.relayLines)
      )
    default:
      return new Uint8Array()
  }
}

/** Returns null if the frame's kind, feed or topic is unknown. */
export function decodeFeedFrame({ kind: number, body }: Frame): FollowerFrame | ServerFrame | null {
  const kind = KINDS[number]
  const [first = -1, second = 0] = body
  const feed = FEEDS[first]
  const topic = TOPICS[first]
  switch (kind) {
    case undefined:
      return null
    case 'subscribe':
      return feed === undefined ? null : { kind, feed, isSource: second === 1 }
    case 'publish':
      return topic === undefined ? null : { kind, topic, bytes: body.slice(1) }
    case 'message':
      return feed === undefined ? null : { kind, feed, bytes: body.slice(1) }
    case 'status':
      return {
        kind,
        isServing: first === 1,
        audience: 2 ** second,
        relayLines: new TextDecoder().decode(body.subarray(2))
      }
    default:
      return { kind }
  }
}

/**
 * Writes without waiting for the peer.
 * @returns false if the stream has closed, which its reader then notices too
 */
export function trySend(stream: Stream, bytes: Uint8Array): boolean {
  try {
    stream.send(bytes)
    return true
  } catch (error) {
    stream.abort(asError(error))
    return false
  }
}
