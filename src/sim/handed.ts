/**
 * Passes a message between simulated nodes as an object, without encoding and decoding it. The
 * codec's own tests show that a round trip would give the same value. Most messages repeat parts
 * that nodes already have, so a part whose signatures were verified once is not verified again.
 */
import { fail, ok } from '../core/result'
import type { Result } from '../core/result'
import { MESSAGES, messageBytes, messageSize } from '../core/wire'
import type { Message, MessageOf } from '../core/wire'
import { checksOf } from '../node/peers/ingress'
import type { Opened, Readable, Refusal } from '../node/peers/ingress'

/** The message parts whose signatures have been verified in one simulation. */
export type Proven = WeakSet<object>

export class Handed<N extends Message['kind']> implements Readable<N> {
  readonly size: number
  readonly decoded: Result<MessageOf<N>>
  #opened: Opened<N> | Refusal | null = null
  /** The parts that had not been verified when the message was opened. */
  #unproven: object[] = []

  constructor(
    readonly networkId: Uint8Array,
    readonly message: MessageOf<N>,
    readonly proven: Proven
  ) {
    this.size = messageSize(message)
    // Apply the same size limit as the codec, which excludes the leading kind byte.
    this.decoded = this.size - 1 > MESSAGES[message.kind].maxBytes ? fail('too-large', `${this.size} bytes`) : ok(message)
  }

  get bytes(): Uint8Array {
    return messageBytes(this.message)
  }

  get opened(): Opened<N> | Refusal {
    return (this.#opened ??= this.#open())
  }

  #open(): Opened<N> | Refusal {
    const { decoded } = this
    const checks = decoded.ok ? checksOf(this.networkId, this.message, part => this.#isProven(part)) : decoded
    return checks.ok ? { message: this.message, checks: checks.value } : { ...checks, verdict: 'reject' }
  }

  #isProven(part: object): boolean {
    if (this.proven.has(part)) return true
    this.#unproven.push(part)
    return false
  }

  /** Records that all signatures in the message are valid. */
  admitted(): void {
    for (const part of this.#unproven) this.proven.add(part)
    this.#unproven = []
  }
}
