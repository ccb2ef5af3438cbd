/**
 * Passes a message between simulated nodes as an object, without encoding and decoding it. The
 * codec's own tests show that a round trip would give the same value. Most messages repeat parts
 * that nodes already have, so a part whose signatures were verified once is not verified again.
 */
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { MESSAGES, messageBytes, messageSize } from '#core/encoding/wire'
import type { Message, MessageOf } from '#core/encoding/wire'
import { signatureChecksOf } from '#node/network/ingress'
import type { OpenedMessage, ParsableMessage, Rejection } from '#node/network/ingress'

/** The message parts whose signatures have been verified in one simulation. */
export type VerifiedParts = WeakSet<object>

export class InProcessMessage<N extends Message['kind']> implements ParsableMessage<N> {
  readonly networkId: Uint8Array
  readonly message: MessageOf<N>
  readonly verifiedParts: VerifiedParts
  readonly size: number
  readonly decoded: Result<MessageOf<N>>
  #opened: OpenedMessage<N> | Rejection | null = null
  /** The parts that had not been verified when the message was opened. */
  #unverified: object[] = []

  constructor(networkId: Uint8Array, message: MessageOf<N>, verifiedParts: VerifiedParts) {
    this.networkId = networkId
    this.message = message
    this.verifiedParts = verifiedParts
    this.size = messageSize(message)
    // Apply the same size limit as the codec, which excludes the leading kind byte.
    this.decoded =
      this.size - 1 > MESSAGES[message.kind].maxBytes ? fail('too-large', `${this.size} bytes`) : ok(message)
  }

  get bytes(): Uint8Array {
    return messageBytes(this.message)
  }

  get opened(): OpenedMessage<N> | Rejection {
    return (this.#opened ??= this.#open())
  }

  #open(): OpenedMessage<N> | Rejection {
    const { decoded } = this
    const checks = decoded.ok
      ? signatureChecksOf(this.networkId, this.message, part => this.#isVerified(part))
      : decoded
    return checks.ok ? { message: this.message, checks: checks.value } : { ...checks, verdict: 'reject' }
  }

  #isVerified(part: object): boolean {
    if (this.verifiedParts.has(part)) return true
    this.#unverified.push(part)
    return false
  }

  /** Records that all signatures in the message are valid. */
  recordVerified(): void {
    for (const part of this.#unverified) this.verifiedParts.add(part)
    this.#unverified = []
  }
}
