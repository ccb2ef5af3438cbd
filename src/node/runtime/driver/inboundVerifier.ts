/**
 * Decodes inbound messages from peers, verifies their signatures asynchronously and counts the
 * verdicts.
 */
import type { AsyncVerifier } from '#core/crypto/verifier'
import { equalBytes } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { messageId } from '#core/crypto/signing'
import type { Message, MessageOf } from '#core/encoding/wire'
import type { NodeInfoView } from '#shared/views/diagnostics'
import type { Clock } from '../../clock.ts'
import type { FeedName, GossipName, ReplyName, RequestName, Verified } from '../../base/messages.ts'
import { isKeyOf } from '../../peerIds.ts'
import { Ingress, isOrdinaryTransaction, isRejection, readGossip } from '../../network/ingress.ts'
import type { IngressContext, LazyMessage, OpenedMessage, Rejection } from '../../network/ingress.ts'
import type { Feed, PeerId, Topic, Verdict } from '../../ports.ts'
import { TransactionQueue } from './transactionQueue.ts'

/**
 * The nodes of a testnet receive the same array. They share the decoded transaction, and with it
 * everything that is cached for that object. Each node still admits and executes it by itself.
 */
const transactionsByBytes = new WeakMap<Uint8Array, LazyMessage<GossipName>>()

function readTransaction(networkId: Uint8Array, bytes: Uint8Array): LazyMessage<GossipName> {
  let message = transactionsByBytes.get(bytes)
  if (message === undefined || !equalBytes(message.networkId, networkId))
    transactionsByBytes.set(bytes, (message = readGossip(networkId, 'tx', bytes)))
  return message
}

export class InboundVerifier {
  readonly context: IngressContext
  readonly verifier: AsyncVerifier
  readonly clock: Clock
  readonly verdicts: NodeInfoView['verdicts'] = { accept: 0, ignore: 0, reject: 0, reasons: {} }
  /** The total size of the peers' messages since start-up. */
  bytesReceived = 0
  readonly #ingress: Ingress
  readonly #transactions: TransactionQueue

  constructor(context: IngressContext, verifier: AsyncVerifier, clock: Clock) {
    this.context = context
    this.verifier = verifier
    this.clock = clock
    this.#ingress = new Ingress(context)
    this.#transactions = new TransactionQueue(verifier, clock)
  }

  /** @param from null for a sender in this process, to which no rate limit applies */
  gossip(from: PeerId | null, topic: Topic, bytes: Uint8Array): Promise<Verified<MessageOf<GossipName>> | Rejection> {
    const now = this.clock.now()
    if (from !== null) this.bytesReceived += bytes.length
    if (topic !== 'tx' || !isOrdinaryTransaction(bytes))
      return this.#admit(this.#ingress.openGossip(from, topic, bytes, messageId(bytes), now))
    const message = readTransaction(this.context.networkId, bytes)
    return this.#admit(this.#ingress.openGossip(from, topic, bytes, null, now, message), this.#transactions)
  }

  feed(from: PeerId, feed: Feed, bytes: Uint8Array): Promise<Verified<MessageOf<FeedName>> | Rejection> {
    this.bytesReceived += bytes.length
    return this.#admit(this.#ingress.openFeed(from, feed, bytes, this.clock.now()))
  }

  request(from: PeerId, bytes: Uint8Array): Promise<Verified<MessageOf<RequestName>> | Rejection> {
    this.bytesReceived += bytes.length
    return this.#admit(this.#ingress.openRequest(from, bytes, this.clock.now()))
  }

  async reply(
    from: PeerId,
    requestName: RequestName,
    bytes: Uint8Array
  ): Promise<Result<Verified<MessageOf<ReplyName>>>> {
    this.bytesReceived += bytes.length
    const message = await this.#admit(this.#ingress.openReply(requestName, bytes))
    if (isRejection(message)) return fail('bad-reply', message.code)
    return message.kind === 'helloReply' && !isKeyOf(from, message.value.publicKey)
      ? fail('bad-reply', 'foreign-key')
      : ok(message)
  }

  /** @param queue where the signatures wait for their turn; without it, they are verified at once */
  async #admit<N extends Message['kind']>(
    opened: OpenedMessage<N> | Rejection,
    queue?: TransactionQueue
  ): Promise<Verified<MessageOf<N>> | Rejection> {
    if (isRejection(opened)) return this.#refuse(opened)
    const verdicts = await (queue?.verify(opened.checks) ?? this.verifier.verifyAll(opened.checks))
    if (!Array.isArray(verdicts)) return this.#refuse({ ...verdicts, verdict: 'ignore' })
    const message = this.#ingress.admit(opened, verdicts)
    return isRejection(message) ? this.#refuse(message) : message
  }

  #refuse(rejection: Rejection): Rejection {
    this.count(rejection.verdict, rejection.code)
    return rejection
  }

  /** Refuses the transactions that are still waiting. */
  end(): void {
    this.#transactions.end()
  }

  count(verdict: Verdict, code: string): Verdict {
    this.verdicts[verdict]++
    if (verdict !== 'accept') this.verdicts.reasons[code] = (this.verdicts.reasons[code] ?? 0) + 1
    return verdict
  }
}
