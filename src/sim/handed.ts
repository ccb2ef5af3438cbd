/**
 * A message on its way within one process. The reader is handed the very value that the writer laid down, so nobody reads it out of bytes again; that both come to the same
 * is for the codec's own tests to say. Most of what nodes tell each other they know already: a part whose signatures have held once is not judged a second time.
 */
import { fail, ok } from '../core/result'
import type { Result } from '../core/result'
import { MESSAGES, messageBytes, messageSize } from '../core/wire'
import type { Message, MessageOf } from '../core/wire'
import { checksOf } from '../node/peers/ingress'
import type { Opened, Readable, Refusal } from '../node/peers/ingress'

/** Parts of messages whose signatures have held, in one simulation. */
export type Proven = WeakSet<object>

export class Handed<N extends Message['kind']> implements Readable<N> {
  readonly size: number
  readonly decoded: Result<MessageOf<N>>
  #opened: Opened<N> | Refusal | null = null
  /** Parts that nobody had looked at when the message was opened. */
  #unproven: object[] = []

  constructor(
    readonly networkId: Uint8Array,
    readonly message: MessageOf<N>,
    readonly proven: Proven
  ) {
    this.size = messageSize(message)
    // As the codec would have it; the byte that names the kind does not count.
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

  /** All signatures have held. */
  admitted(): void {
    for (const part of this.#unproven) this.proven.add(part)
    this.#unproven = []
  }
}
