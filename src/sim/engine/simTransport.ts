/**
 * The simulated transport, which carries gossip, feeds, requests and replies through each node's ingress
 * into its core. It schedules arrivals on the simulated network and validates each message once on
 * behalf of all its receivers.
 */
import { equalBytes } from '#core/encoding/bytes'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { GenerationMap } from '#core/generationMap'
import type { SyncVerifier } from '#core/crypto/verifier'
import { assert, fail, ok } from '#core/result'
import { messageBytes } from '#core/encoding/wire'
import type { Message, MessageOf } from '#core/encoding/wire'
import { isRejection, LazyMessage } from '#node/network/ingress'
import type { OpenedMessage, ParsableMessage, Rejection } from '#node/network/ingress'
import { replyTo } from '#node/base/messages'
import type { Effect, FeedName, GossipName, Input, ReplyName, RequestName, Verified } from '#node/base/messages'
import { rangeReply } from '#node/runtime/network/serveRange'
import type { Feed, PeerId, Topic } from '#node/ports'
import { InProcessMessage } from './inProcessMessage.ts'
import type { VerifiedParts } from './inProcessMessage.ts'
import type { OutgoingMessage } from '../adversaries/adversary.ts'
import { withoutProofs } from '../checkers/mutants.ts'
import { isRunningFollower } from './simLinks.ts'
import type { SimLinks } from './simLinks.ts'
import { LOST } from './simNetwork.ts'
import type { SimNetwork } from './simNetwork.ts'
import type { Random } from './random.ts'
import type { Scenario } from './scenario.ts'
import { MessagePool } from './messagePool.ts'
import type { SharedMessage } from './messagePool.ts'
import { awake } from './simNode.ts'
import type { SimNode } from './simNode.ts'

/** A request times out if no reply arrives within this time. */
const REQUEST_TIMEOUT_MS = 3000

/** Size of the cache of verified signatures. It covers two heights in a room of a hundred nodes. */
const MAX_CACHED_SIGNATURES = 4096

/** A scheduled event for a message in flight. */
export type Delivery =
  /**
   * All receivers of a gossip message share one event object. `isHandedIn` is set if a follower has
   * sent it to a server, which puts it into gossip.
   */
  | { kind: 'gossip'; from: number; message: SharedMessage; isHandedIn?: true }
  | { kind: 'feed'; from: number; feed: Feed; bytes: Uint8Array; reading: ParsableMessage<FeedName> }
  | { kind: 'request'; from: number; to: number; life: number; id: number; asked: ParsableMessage<RequestName> }
  /** `answer` is null if the request has timed out. */
  | { kind: 'reply'; from: number; to: number; life: number; id: number; answer: ParsableMessage<ReplyName> | null }

type Gossip = Extract<Delivery, { kind: 'gossip' }>

/** The parts of the simulation that the transport depends on. */
export interface TransportHost {
  readonly now: number
  readonly nodes: readonly SimNode[]
  readonly links: SimLinks
  readonly scenario: Scenario
  readonly observer: SentObserver
  readonly interceptor: MessageInterceptor | null
  readonly platform: { readonly shareMessages?: boolean }
  /**
   * Schedules a delivery for virtual time `at`.
   * @param to the receiver, needed only for gossip and feeds
   */
  plan(at: number, delivery: Delivery, to?: number): void
  /** Called for each message that an honest node publishes. */
  onHonestPublish(node: SimNode, message: MessageOf<GossipName>): void
  /**
   * Passes an input to a node's core.
   * @param word a number that identifies the input in the log hash, along with its kind
   */
  input(node: SimNode, input: Input, word: number): Effect[]
}

/**
 * A hook that can drop, delay, duplicate or modify individual messages, as the lab does. With an
 * interceptor, each message gets its own random stream, derived from the message's identity. Adding
 * or removing one message therefore does not affect the randomness of any other.
 */
export interface MessageInterceptor {
  /** Returns the random stream for a request or reply that is sent at `now`. */
  randomFor(from: number, to: number, now: number): Random
  intercept(from: number, to: number, message: SharedMessage, now: number): Interception
  /** Returns true if the node should withhold a reply of this kind. */
  withholds(from: number, kind: ReplyName, now: number): boolean
}

export interface Interception {
  random: Random
  /** The bytes to send instead, or null to send the original message. */
  changed: Uint8Array | null
  /** Drops the first copy of the message. A duplicate can still arrive. */
  isLost: boolean
  /** Drops every copy of the message. */
  isSilenced: boolean
  isDouble: boolean
  lateMs: number
  /** Called for each copy with its arrival time, or with `LOST` if it will never arrive. */
  sent(arriveAt: number): void
}

/**
 * Observes each gossip message as it is sent. For a lost message, `arriveAt` is the time at which
 * it would have arrived at maximum latency.
 */
export interface SentObserver {
  sent?(sent: {
    from: number
    to: number
    message: SharedMessage
    sentAt: number
    arriveAt: number
    lost: boolean
  }): void
  /** Observes a verified reply just before the node that asked for it handles it. */
  replied?(from: number, to: number, reply: MessageOf<ReplyName>): void
}

/**
 * Returns the earliest scheduled arrival of a message at a node, or Infinity if none is scheduled.
 */
function dueAt({ due }: SharedMessage, node: number): number {
  return due?.get(node) ?? Infinity
}

export class SimTransport {
  readonly networkId: Uint8Array
  readonly network: SimNetwork
  readonly verifier: SyncVerifier
  readonly host: TransportHost
  /** The number of messages sent, counted once per receiver. */
  messages = 0
  /** The number of gossip messages delivered, including duplicates. */
  deliveries = 0
  /** The number of rejected messages by error code, summed over all nodes. */
  readonly rejections = new Map<string, number>()
  readonly pool: MessagePool
  /** The peer id of each node, by node index. */
  readonly #peerIds: readonly PeerId[]
  /** When the latest feed message reaches each node. A feed is one stream, so no message overtakes another. */
  readonly #feedArrivals: number[] = []
  readonly #proven: VerifiedParts = new WeakSet()
  /** Successful signature checks, keyed by the object identity of the signature. */
  readonly #verifiedSignatures = new GenerationMap<Uint8Array, SignatureCheck>(MAX_CACHED_SIGNATURES)

  constructor(networkId: Uint8Array, network: SimNetwork, verifier: SyncVerifier, host: TransportHost) {
    this.networkId = networkId
    this.network = network
    this.verifier = verifier
    this.host = host
    this.pool = new MessagePool(networkId)
    this.#peerIds = Array.from({ length: network.nodes }, (_, i) => String(i))
  }

  /**
   * Broadcasts a node's message to all other nodes. For a Byzantine node, its adversary decides
   * what is sent instead.
   */
  publish(node: SimNode, topic: Topic, outgoing: MessageOf<GossipName>): void {
    const bytes = messageBytes(outgoing)
    if (node.adversary !== null) return this.sendAdversarial(node, node.adversary.onPublish(topic, bytes))
    const message = this.pool.of(topic, bytes, this.#readable<GossipName>(outgoing))
    const { decoded } = message.reading
    assert(decoded.ok, 'a message from an honest node must be decodable')
    this.host.onHonestPublish(node, decoded.value)
    if (node.feed === null) return this.#sendToAll(node, message)
    const [server] = this.host.links.peersOf(node)
    if (server !== undefined)
      this.#send({ kind: 'gossip', from: node.index, message, isHandedIn: true }, server.index, this.host.now)
  }

  #sendToAll({ index }: SimNode, message: SharedMessage): void {
    const { nodes, now } = this.host
    const gossip = { kind: 'gossip', from: index, message } as const
    for (let to = 0; to < nodes.length; to++) if (to !== index) this.#send(gossip, to, now)
  }

  /** Sends a server's message to those that follow the feed. */
  broadcast({ index: from }: SimNode, { feed, message }: Extract<Effect, { type: 'broadcast' }>): void {
    const followers = this.host.nodes.filter(node => node.feed === feed && isRunningFollower(node))
    if (followers.length === 0) return
    const reading = this.#readable<FeedName>(message)
    const event = { kind: 'feed', from, feed, bytes: reading.bytes, reading } as const
    for (const { index: to } of followers) {
      this.messages++
      const arriveAt = this.#arrival(from, to)
      if (arriveAt === LOST) continue
      this.#feedArrivals[to] = Math.max(arriveAt, this.#feedArrivals[to] ?? 0)
      this.host.plan(this.#feedArrivals[to], event, to)
    }
  }

  deliverFeed(event: Extract<Delivery, { kind: 'feed' }>, to: number): void {
    const { feed, bytes, reading } = event
    const node = this.host.nodes[to]!
    if (!node.online || node.feed !== feed) return
    if (!awake(node, this.host.now)) return this.host.plan(node.frozenUntil, event, to)
    const from = this.#peerIds[event.from]!
    const opened = node.ingress.openFeed(from, feed, bytes, node.clock.at(this.host.now), reading)
    const message = isRejection(opened) ? opened : this.#admit(node, opened, reading)
    if (isRejection(message)) return this.countRejection(`feed-${message.code}`)
    this.host.input(node, { type: 'feed', from, message }, reading.size)
  }

  /** Sends an adversary's messages, each to its chosen receivers and with its chosen delay. */
  sendAdversarial(node: SimNode, outgoing: readonly OutgoingMessage[]): void {
    for (const { topic, bytes, to, afterMs = 0 } of outgoing) {
      const gossip = { kind: 'gossip', from: node.index, message: this.pool.of(topic, bytes) } as const
      for (const receiver of to) this.#send(gossip, receiver, this.host.now + afterMs)
    }
  }

  /**
   * Forwards a gossip message to other nodes. Nodes that will already have the message are skipped,
   * since they would drop the copy.
   */
  #forward(node: SimNode, from: number, message: SharedMessage): void {
    const { now, nodes } = this.host
    const soonest = now + this.network.minLatencyMs
    for (const to of node.adversary?.isActive === true ? node.adversary.forwardTargets(message.topic) : nodes.keys()) {
      if (
        to === node.index ||
        to === from ||
        !nodes[to]!.online ||
        nodes[to]!.feed !== null ||
        dueAt(message, to) <= soonest
      )
        continue
      const arriveAt = this.#arrival(node.index, to)
      if (arriveAt === LOST || arriveAt >= dueAt(message, to)) continue
      this.messages++
      message.due?.set(to, arriveAt)
      this.host.plan(arriveAt, { kind: 'gossip', from: node.index, message }, to)
    }
  }

  get #sharesMessages(): boolean {
    return this.host.platform.shareMessages !== false
  }

  /**
   * Wraps an outgoing message for its receivers. They get the object itself, or only its bytes if
   * the platform disables sharing.
   */
  #readable<N extends Message['kind']>(message: MessageOf<N>): ParsableMessage<N> {
    return this.#sharesMessages
      ? new InProcessMessage<N>(this.networkId, message, this.#proven)
      : new LazyMessage<N>(this.networkId, messageBytes(message), [message.kind])
  }

  /** Like `#send`, but lets the interceptor decide what happens to the message. */
  #sendIntercepted(interceptor: MessageInterceptor, gossip: Gossip, to: number, sentAt: number): void {
    const { from, message } = gossip
    const { now, nodes, scenario } = this.host
    const interception = interceptor.intercept(from, to, message, now)
    const carried = interception.changed === null ? message : this.pool.of(message.topic, interception.changed)
    const copies = interception.isDouble || this.network.shouldDuplicate(interception.random) ? 2 : 1
    for (let copy = 0; copy < copies; copy++) {
      this.messages++
      const isLost = interception.isSilenced || (interception.isLost && copy === 0)
      const baseArrival =
        nodes[to]!.online && !isLost ? this.network.arrival(from, to, sentAt, interception.random) : LOST
      const arriveAt = baseArrival === LOST ? LOST : baseArrival + interception.lateMs
      interception.sent(arriveAt)
      if (arriveAt === LOST) continue
      if (scenario.handsOn) (carried.due ??= new Map<number, number>()).set(to, Math.min(arriveAt, dueAt(carried, to)))
      this.host.plan(arriveAt, { ...gossip, message: carried }, to)
    }
  }

  /** Returns the arrival time of a request or reply that is sent now, or `LOST`. */
  #arrival(from: number, to: number): number {
    const { interceptor, now } = this.host
    return this.network.arrival(from, to, now, interceptor?.randomFor(from, to, now))
  }

  #send(gossip: Gossip, to: number, sentAt: number): void {
    const { from, message } = gossip
    const { interceptor } = this.host
    if (this.host.nodes[to]!.feed !== null) return
    if (interceptor !== null) return this.#sendIntercepted(interceptor, gossip, to, sentAt)
    this.messages++
    const online = this.host.nodes[to]!.online
    for (let copies = this.network.shouldDuplicate() ? 2 : 1; copies > 0; copies--) {
      const arriveAt = online ? this.network.arrival(from, to, sentAt) : LOST
      if (this.host.observer.sent !== undefined) this.#notifySent(from, to, message, arriveAt)
      if (arriveAt === LOST) continue
      if (this.host.scenario.handsOn)
        (message.due ??= new Map<number, number>()).set(to, Math.min(arriveAt, dueAt(message, to)))
      this.host.plan(arriveAt, gossip, to)
    }
  }

  #notifySent(from: number, to: number, message: SharedMessage, arriveAt: number): void {
    const lost = arriveAt === LOST
    this.host.observer.sent?.({
      from,
      to,
      message,
      sentAt: this.host.now,
      arriveAt: lost ? this.host.now + this.host.scenario.latencyMs[1] : arriveAt,
      lost
    })
  }

  /**
   * Delivers a gossip message to a node. If the node is frozen, delivery waits until it resumes.
   */
  deliverGossip(event: Gossip, to: number, now: number): void {
    const { from, message } = event
    const node = this.host.nodes[to]!
    if (node.feed !== null) return
    if (!awake(node, now)) {
      if (node.online) this.host.plan(node.frozenUntil, event, to)
      return
    }
    this.deliveries++
    node.adversary?.observe(message.topic, message.bytes)
    const opened = node.ingress.openGossip(
      this.#peerIds[from]!,
      message.topic,
      message.bytes,
      message,
      node.clock.at(now),
      this.#sharesMessages ? message.reading : undefined
    )
    if (isRejection(opened)) return this.countRejection(opened.code)
    const admitted: Verified<MessageOf<GossipName>> | Rejection = this.#sharesMessages
      ? (message.admitted ??= this.#admit(node, opened, message.reading))
      : this.#admit(node, opened)
    if (isRejection(admitted)) return this.countRejection(admitted.code)
    if (this.host.scenario.handsOn) this.#forward(node, from, message)
    const input = { type: 'gossip', from: this.#peerIds[from]!, message: admitted } as const
    const effects = this.host.input(node, input, message.word)
    if (event.isHandedIn && effects.some(effect => effect.type === 'verdict' && effect.verdict === 'accept'))
      this.#sendToAll(node, message)
  }

  /**
   * Verifies a message's signatures and runs the node's checks for incoming messages (ingress). If
   * the message was passed as an object and is accepted, its parts are marked as verified.
   */
  #admit<N extends Message['kind']>(
    node: SimNode,
    opened: OpenedMessage<N>,
    reading?: ParsableMessage<N>
  ): Verified<MessageOf<N>> | Rejection {
    const message = node.ingress.admit(
      opened,
      opened.checks.map(check => this.#verifySignature(check))
    )
    if (reading instanceof InProcessMessage && reading.opened === opened && !isRejection(message))
      reading.recordVerified()
    return message
  }

  /**
   * Verifies a signature, trying a local cache first. The certificates in blocks mostly consist of
   * signatures that already arrived as votes. Finding those in the local cache is cheaper than
   * computing a key for the verifier's own cache.
   */
  #verifySignature(check: SignatureCheck): boolean {
    const known = this.#verifiedSignatures.get(check.signature)
    if (known !== undefined && equalBytes(known.publicKey, check.publicKey) && equalBytes(known.message, check.message))
      return true
    const isValid = this.verifier.verify(check)
    if (isValid && this.#sharesMessages) this.#verifiedSignatures.set(check.signature, check)
    return isValid
  }

  countRejection(code: string): void {
    this.rejections.set(code, (this.rejections.get(code) ?? 0) + 1)
  }

  sendRequest(node: SimNode, { id, to, message }: Extract<Effect, { type: 'request' }>): void {
    const responder = Number(to)
    node.requests.set(id, message.kind)
    this.messages++
    const arriveAt = this.host.nodes[responder]!.online ? this.#arrival(node.index, responder) : LOST
    const route = { from: node.index, to: responder, life: node.life, id }
    if (arriveAt !== LOST) {
      const asked = this.#readable<RequestName>(message)
      this.host.plan(arriveAt, { kind: 'request', ...route, asked })
    }
    this.host.plan(this.host.now + REQUEST_TIMEOUT_MS, {
      kind: 'reply',
      from: responder,
      to: node.index,
      life: node.life,
      id,
      answer: null
    })
  }

  deliverRequest(event: Extract<Delivery, { kind: 'request' }>): void {
    const { from, to, life, id, asked } = event
    const node = this.host.nodes[to]!
    if (!awake(node, this.host.now)) {
      if (node.online) this.host.plan(node.frozenUntil, event)
      return
    }
    const opened = node.ingress.openRequest(this.#peerIds[from]!, asked.bytes, node.clock.at(this.host.now), asked)
    if (isRejection(opened)) return this.countRejection(opened.code)
    const message = this.#admit(node, opened, asked)
    if (isRejection(message)) return this.countRejection(message.code)
    const effects = this.host.input(node, { type: 'request', id, from: this.#peerIds[from]!, message }, id)
    const honest = this.#replyOf(node, effects)
    const isWithheld = honest !== null && this.host.interceptor?.withholds(to, honest.kind, this.host.now) === true
    const reply =
      honest === null || isWithheld ? null : node.adversary === null ? honest : node.adversary.answer(honest)
    this.messages++
    const arriveAt = reply === null || !this.host.nodes[from]!.online ? LOST : this.#arrival(to, from)
    if (reply === null || arriveAt === LOST) return
    const answer = this.#readable<ReplyName>(reply)
    this.host.plan(arriveAt, { kind: 'reply', from: to, to: from, life, id, answer })
  }

  #replyOf(node: SimNode, effects: Effect[]): MessageOf<ReplyName> | null {
    for (const effect of effects) {
      if (effect.type === 'serveRange') return rangeReply(node.store, effect.from, effect.count)
      if (effect.type !== 'reply') continue
      const { message } = effect
      return message.kind === 'roundsReply' && this.host.scenario.mutant?.withholdProofs === true
        ? withoutProofs(message)
        : message
    }
    return null
  }

  deliverReply(event: Extract<Delivery, { kind: 'reply' }>): void {
    const { from, to, life, id, answer } = event
    const node = this.host.nodes[to]!
    const asked = node.requests.get(id)
    if (asked === undefined || life !== node.life || !node.online) return
    if (!awake(node, this.host.now)) return this.host.plan(node.frozenUntil, event)
    node.requests.delete(id)
    const peer = this.#peerIds[from]!
    if (answer === null)
      return void this.host.input(node, { type: 'reply', id, from: peer, result: fail('timeout') }, -id)
    const opened = node.ingress.filterReply(answer.opened)
    const message = isRejection(opened) ? opened : this.#admit(node, opened, answer)
    if (isRejection(message)) {
      this.countRejection(`reply-${message.code}`)
      return void this.host.input(
        node,
        { type: 'reply', id, from: peer, result: fail('bad-reply', message.code) },
        answer.size
      )
    }
    assert(message.kind === replyTo(asked), 'the kind of a reply must match its request')
    this.host.observer.replied?.(from, to, message)
    this.host.input(node, { type: 'reply', id, from: peer, result: ok(message) }, answer.size)
  }
}
