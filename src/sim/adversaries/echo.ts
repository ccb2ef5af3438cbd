/**
 * The `echo` adversary stores the newest message of each kind from every other node and
 * rebroadcasts them all repeatedly. A node that has left then still appears to be present, and a
 * node that has returned appears to announce its departure again. Running nodes drop these
 * duplicates, but a restarted node does not recognise them.
 */
import { cachedHex } from '#core/encoding/bytes'
import { decodeMessage } from '#core/encoding/wire'
import type { GossipName } from '#node/base/messages'
import { TOPIC_KINDS } from '#node/base/messages'
import type { MessageOf } from '#core/encoding/wire'
import type { Topic } from '#node/ports'
import { Adversary } from './adversary.ts'
import type { OutgoingMessage } from './adversary.ts'

/**
 * Maximum number of stored messages. It is enough for one message of each kind from every visitor
 * in a one-hour run. The oldest are evicted first.
 */
const MAX_ECHOES = 512
/**
 * The interval between rebroadcasts, which is shorter than the interval between a node's own
 * messages.
 */
const ECHO_INTERVAL_MS = 1000

/**
 * Returns a key made of the message's kind and sender, or null if the message is not echoed. A
 * newer message replaces an older one with the same key.
 */
function echoKeyOf({ kind, value }: MessageOf<GossipName>): string | null {
  if (kind === 'vote') return `vote ${value.kind} ${cachedHex(value.voter)}`
  if (kind === 'transaction') return `transaction ${value.kind} ${cachedHex(value.sender)}`
  return kind === 'presence' ? `presence ${cachedHex(value.sender)}` : null
}

export class Echo extends Adversary {
  readonly #captured = new Map<string, OutgoingMessage>()
  #lastEchoAt = 0

  override observe(topic: Topic, bytes: Uint8Array): void {
    if (topic === 'announce') return
    const decoded = decodeMessage(bytes, TOPIC_KINDS[topic])
    const key = decoded.ok ? echoKeyOf(decoded.value) : null
    if (key === null) return
    this.#captured.delete(key)
    this.#captured.set(key, { topic, bytes, to: this.others })
    for (const oldest of this.#captured.keys()) if (this.#captured.size > MAX_ECHOES) this.#captured.delete(oldest)
  }

  override react(): OutgoingMessage[] {
    const { now } = this.core
    if (now < this.#lastEchoAt + ECHO_INTERVAL_MS) return []
    this.#lastEchoAt = now
    return [...this.#captured.values()]
  }
}
