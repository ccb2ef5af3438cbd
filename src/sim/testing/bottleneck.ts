/**
 * A queue of limited speed that every message of a simulated room passes through, like a busy server
 * or one machine that runs all the nodes. It also counts what the nodes send.
 */
import type { Delivery } from '../engine/simTransport.ts'

/** What a message costs beyond its size, for its framing, encryption and dispatch. */
const MESSAGE_COST_BYTES = 256

export interface Sent {
  /** The messages of each kind, counted once per receiver. */
  copies: Record<string, number>
  messages: number
  bytes: number
}

export class Bottleneck {
  /** The speed, including the cost of each message. A change does not affect the messages that already wait. */
  bytesPerSecond = Infinity
  #freeAt = 0
  #sent: Sent = { copies: {}, messages: 0, bytes: 0 }

  /** Returns how long a delivery that is planned now waits. */
  readonly delayOf = (delivery: Delivery, now: number): number => {
    const message = messageOf(delivery)
    if (message === null) return 0
    const kind = message.decoded.ok ? message.decoded.value.kind : 'malformed'
    this.#sent.copies[kind] = (this.#sent.copies[kind] ?? 0) + 1
    this.#sent.messages++
    this.#sent.bytes += message.size
    this.#freeAt =
      Math.max(this.#freeAt, now) + (1000 * costOf({ messages: 1, bytes: message.size })) / this.bytesPerSecond
    return Math.floor(this.#freeAt - now)
  }

  /** When the last waiting message will have passed. */
  get emptyAt(): number {
    return this.#freeAt
  }

  /** Returns what was sent since the last call. */
  takeSent(): Sent {
    const sent = this.#sent
    this.#sent = { copies: {}, messages: 0, bytes: 0 }
    return sent
  }
}

export const costOf = ({ messages, bytes }: Pick<Sent, 'messages' | 'bytes'>): number =>
  bytes + MESSAGE_COST_BYTES * messages

/** Returns null for a timeout. */
function messageOf(delivery: Delivery) {
  if ('asked' in delivery) return delivery.asked
  if ('answer' in delivery) return delivery.answer
  return delivery.kind === 'gossip' ? delivery.message.reading : null
}
