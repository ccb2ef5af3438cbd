/**
 * Shares each gossip message among its receivers, so that it is hashed, decoded, inspected and
 * verified only once. Checks that depend on the receiver remain in that node's ingress. Identical
 * bytes that are published separately map to the same message.
 */
import { GenerationMap } from '#core/generationMap'
import { messageId } from '#core/crypto/signing'
import { readGossip } from '#node/network/ingress'
import type { ParsableMessage, Rejection } from '#node/network/ingress'
import type { GossipName, Verified } from '#node/base/messages'
import type { MessageOf } from '#core/encoding/wire'
import type { Topic } from '#node/ports'
import type { TrackedMessage } from './seenTable.ts'

/**
 * Number of messages cached in addition to those in flight. It covers several heights of a room
 * with 100 nodes.
 */
const MAX_POOLED_MESSAGES = 4096

export interface SharedMessage extends TrackedMessage {
  readonly topic: Topic
  readonly bytes: Uint8Array
  /** The `messageId` of the bytes. */
  readonly id: string
  /** The first 32 bits of the id, for the event log. */
  readonly word: number
  readonly reading: ParsableMessage<GossipName>
  /**
   * The verified message, or the reason why it was rejected. The result is the same for every
   * receiver. Null until the signatures have been verified.
   */
  admitted: Verified<MessageOf<GossipName>> | Rejection | null
  /**
   * The arrival time of the first copy at each node, by node index. Used only if nodes forward
   * gossip.
   */
  due: Map<number, number> | null
}

export class MessagePool {
  readonly networkId: Uint8Array
  readonly #messages = new GenerationMap<string, SharedMessage>(MAX_POOLED_MESSAGES)
  /**
   * The number of distinct messages so far. A message that is evicted and then seen again counts
   * twice.
   */
  distinct = 0

  constructor(networkId: Uint8Array) {
    this.networkId = networkId
  }

  /**
   * Returns the shared message for this topic and these bytes, creating it if necessary.
   * @param reading an already decoded form of the same bytes, which avoids decoding them again
   */
  of(topic: Topic, bytes: Uint8Array, reading?: ParsableMessage<GossipName>): SharedMessage {
    const id = messageId(bytes)
    const key = topic + id
    let message = this.#messages.get(key)
    if (message === undefined) {
      this.distinct++
      message = {
        topic,
        bytes,
        id,
        word: Number.parseInt(id.slice(0, 8), 16),
        reading: reading ?? readGossip(this.networkId, topic, bytes),
        admitted: null,
        due: null,
        generations: null
      }
      this.#messages.set(key, message)
    }
    return message
  }
}
