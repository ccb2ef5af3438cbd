/**
 * Decodes inbound messages from peers, verifies their signatures asynchronously and counts the
 * verdicts.
 */
import type { AsyncVerifier } from '../../core/crypto/verifier'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { messageId } from '../../core/crypto/signing'
import type { Message, MessageOf } from '../../core/encoding/wire'
import type { NodeInfoView } from '../../bridge/views'
import type { Clock } from '../clock'
import type { GossipName, ReplyName, RequestName, Verified } from '../full/messages'
import { isKeyOf } from '../peerIds'
import { Ingress, isRejection, readGossip } from '../network/ingress'
import type { IngressContext, OpenedMessage, Rejection } from '../network/ingress'
import type { PeerId, Topic, Verdict } from '../ports'

export class InboundVerifier {
  readonly verdicts: NodeInfoView['verdicts'] = { accept: 0, ignore: 0, reject: 0, reasons: {} }
  readonly #ingress: Ingress

  constructor(
    readonly context: IngressContext,
    readonly verifier: AsyncVerifier,
    readonly clock: Clock
  ) {
    this.#ingress = new Ingress(context)
  }

  gossip(from: PeerId, topic: Topic, bytes: Uint8Array): Promise<Verified<MessageOf<GossipName>> | Rejection> {
    return this.#admit(this.#ingress.openGossip(from, topic, bytes, messageId(bytes), this.clock.now()))
  }

  /** Verifies a message from this process, to which no rate limit applies. */
  local(topic: Topic, bytes: Uint8Array): Promise<Verified<MessageOf<GossipName>> | Rejection> {
    return this.#admit(readGossip(this.context.networkId, topic, bytes).opened)
  }

  request(from: PeerId, bytes: Uint8Array): Promise<Verified<MessageOf<RequestName>> | Rejection> {
    return this.#admit(this.#ingress.openRequest(from, bytes, this.clock.now()))
  }

  async reply(
    from: PeerId,
    requestName: RequestName,
    bytes: Uint8Array
  ): Promise<Result<Verified<MessageOf<ReplyName>>>> {
    const message = await this.#admit(this.#ingress.openReply(requestName, bytes))
    if (isRejection(message)) return fail('bad-reply', message.code)
    return message.kind === 'helloReply' && !isKeyOf(from, message.value.publicKey)
      ? fail('bad-reply', 'foreign-key')
      : ok(message)
  }

  async #admit<N extends Message['kind']>(
    opened: OpenedMessage<N> | Rejection
  ): Promise<Verified<MessageOf<N>> | Rejection> {
    const message = isRejection(opened)
      ? opened
      : this.#ingress.admit(opened, await this.verifier.verifyAll(opened.checks))
    if (isRejection(message)) this.count(message.verdict, message.code)
    return message
  }

  count(verdict: Verdict, code: string): Verdict {
    this.verdicts[verdict]++
    if (verdict !== 'accept') this.verdicts.reasons[code] = (this.verdicts.reasons[code] ?? 0) + 1
    return verdict
  }
}
