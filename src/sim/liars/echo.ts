/**
 * The `echo` adversary stores the newest message of each kind from every other node and
 * rebroadcasts them all repeatedly. A node that has left then still appears to be present, and a
 * node that has returned appears to send its goodbye again. Running nodes drop these duplicates,
 * but a restarted node does not recognise them.
 */
import { hexOf } from '../../core/bytes'
import { decodeMessage } from '../../core/wire'
import type { GossipName } from '../../node/messages'
import { TOPIC_KINDS } from '../../node/messages'
import type { MessageOf } from '../../core/wire'
import type { Topic } from '../../node/ports'
import { Liar } from './liar'
import type { Said } from './liar'

/**
 * Limit on stored messages, enough for one of each kind from an hour's visitors. The oldest are
 * evicted first.
 */
const KEPT_ECHOES = 512
/**
 * The interval between rebroadcasts, which is shorter than the interval between a node's own
 * messages.
 */
const ECHO_EVERY_MS = 1000

/**
 * Returns a key made of the message's kind and sender, or null if the message is not echoed. A
 * newer message replaces an older one with the same key.
 */
function placeOf({ kind, value }: MessageOf<GossipName>): string | null {
  if (kind === 'vote') return `vote ${value.kind} ${hexOf(value.voter)}`
  if (kind === 'transaction') return `transaction ${value.kind} ${hexOf(value.sender)}`
  return kind === 'presence' ? `presence ${hexOf(value.sender)}` : null
}

export class Echo extends Liar {
  readonly #heard = new Map<string, Said>()
  #saidAt = 0

  override hear(topic: Topic, bytes: Uint8Array): void {
    if (topic === 'announce') return
    const decoded = decodeMessage(bytes, TOPIC_KINDS[topic])
    const place = decoded.ok ? placeOf(decoded.value) : null
    if (place === null) return
    this.#heard.delete(place)
    this.#heard.set(place, { topic, bytes, to: this.others })
    for (const oldest of this.#heard.keys()) if (this.#heard.size > KEPT_ECHOES) this.#heard.delete(oldest)
  }

  override react(): Said[] {
    const { now } = this.core
    if (now < this.#saidAt + ECHO_EVERY_MS) return []
    this.#saidAt = now
    return [...this.#heard.values()]
  }
}
