/**
 * The simulated transport, which carries gossip, requests and replies through each node's ingress
 * into its core. It schedules arrivals on the simulated network and validates each message once on
 * behalf of all its receivers.
 */
import { equalBytes } from '../core/bytes'
import type { SignatureCheck } from '../core/crypto/ed25519'
import { GenerationMap } from '../core/crypto/generationMap'
import type { SyncVerifier } from '../core/crypto/verifier'
import { assert, fail, ok } from '../core/result'
import { messageBytes } from '../core/wire'
import type { Message, MessageOf } from '../core/wire'
import { isRefusal, Reading } from '../node/peers/ingress'
import type { Opened, Readable, Refusal } from '../node/peers/ingress'
import { replyTo } from '../node/messages'
import type { Effect, GossipName, Input, ReplyName, RequestName, Verified } from '../node/messages'
import { rangeReply } from '../node/peers/serveRange'
import type { PeerId, Topic } from '../node/ports'
import { Handed } from './handed'
import type { Proven } from './handed'
import type { Said } from './liars/liar'
import { withoutProofs } from './mutants'
import { LOST } from './network'
import type { SimNetwork } from './network'
import type { Random } from './random'
import type { Scenario } from './scenario'
import { MessagePool } from './sharedMessages'
import type { SharedMessage } from './sharedMessages'
import { awake } from './simNode'
import type { SimNode } from './simNode'

/** A request times out if no reply arrives within this time. */
const REQUEST_TIMEOUT_MS = 3000

/** Size of the cache of verified signatures. It covers two heights in a room of a hundred nodes. */
const MAX_HELD_SIGNATURES = 4096

/** A scheduled event for a message in flight. */
export type Delivery =
  /** All receivers of a gossip message share one event object. */
  | { kind: 'gossip'; from: number; message: SharedMessage }
  | { kind: 'request'; from: number; to: number; life: number; id: number; asked: Readable<RequestName> }
  /** `answer` is null if the request has timed out. */
  | { kind: 'reply'; from: number; to: number; life: number; id: number; answer: Readable<ReplyName> | null }

type Gossip = Extract<Delivery, { kind: 'gossip' }>

/** The parts of the simulation that the transport depends on. */
export interface CourierHost {
  readonly now: number
  readonly nodes: readonly SimNode[]
  readonly scenario: Scenario
  readonly observer: SentObserver
  readonly hands: Hands | null
  readonly platform: { readonly shareMessages?: boolean }
  /**
   * Schedules a delivery for virtual time `at`.
   * @param to the receiver, needed only for gossip
   */
  plan(at: number, delivery: Delivery, to?: number): void
  /** Called for each message that an honest node publishes. */
  said(node: SimNode, message: MessageOf<GossipName>): void
  /**
   * Passes an input to a node's core.
   * @param word a number that identifies the input in the log hash, along with its kind
   */
  input(node: SimNode, input: Input, word: number): Effect[]
}

/**
 * A hook that can drop, delay, duplicate or modify individual messages, as the lab does. With an
 * interceptor, each message gets a random stream derived from its identity, so adding or removing
 * one message does not affect the randomness of any other.
 */
export interface Hands {
  /** Returns the random stream for a request or reply that is sent at `now`. */
  lot(from: number, to: number, now: number): Random
  touch(from: number, to: number, message: SharedMessage, now: number): Touched
  /** Returns true if the node should withhold a reply of this kind. */
  withholds(from: number, kind: ReplyName, now: number): boolean
}

export interface Touched {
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
  sent?(sent: { from: number; to: number; message: SharedMessage; sentAt: number; arriveAt: number; lost: boolean }): void
}

/**
 * Returns the earliest scheduled arrival of a message at a node, or Infinity if none is scheduled.
 */
function dueAt({ due }: SharedMessage, node: number): number {
  return due?.get(node) ?? Infinity
}

export class Courier {
  /** The number of messages sent, counted once per receiver. */
  messages = 0
  /** The number of gossip messages delivered, including duplicates. */
  deliveries = 0
  /** The number of rejected messages by error code, summed over all nodes. */
  readonly refusals = new Map<string, number>()
  readonly pool: MessagePool
  /** The peer id of each node, by node index. */
  readonly #names: readonly PeerId[]
  readonly #proven: Proven = new WeakSet()
  /** Successful signature checks, keyed by the object identity of the signature. */
  readonly #held = new GenerationMap<Uint8Array, SignatureCheck>(MAX_HELD_SIGNATURES)

  constructor(
    readonly networkId: Uint8Array,
    readonly network: SimNetwork,
    readonly verifier: SyncVerifier,
    readonly host: CourierHost
  ) {
    this.pool = new MessagePool(networkId)
    this.#names = Array.from({ length: network.nodes }, (_, i) => String(i))
  }

  /**
   * Broadcasts a node's message to all other nodes. For a Byzantine node, its adversary decides
   * what is sent instead.
   */
  publish(node: SimNode, topic: Topic, said: MessageOf<GossipName>): void {
    const bytes = messageBytes(said)
    if (node.liar !== null) return this.sayAll(node, node.liar.say(topic, bytes))
    const message = this.pool.of(topic, bytes, this.#readable<GossipName>(said))
    const { decoded } = message.reading
    assert(decoded.ok, 'a message from an honest node must be decodable')
    this.host.said(node, decoded.value)
    const { nodes, now } = this.host
    const gossip = { kind: 'gossip', from: node.index, message } as const
    for (let to = 0; to < nodes.length; to++) if (to !== node.index) this.#send(gossip, to, now)
  }

  /** Sends an adversary's messages, each to its chosen receivers and with its chosen delay. */
  sayAll(node: SimNode, said: readonly Said[]): void {
    for (const { topic, bytes, to, afterMs = 0 } of said) {
      const gossip = { kind: 'gossip', from: node.index, message: this.pool.of(topic, bytes) } as const
      for (const receiver of to) this.#send(gossip, receiver, this.host.now + afterMs)
    }
  }

  /**
   * Forwards a gossip message to other nodes. Nodes that will already have the message are skipped,
   * since they would drop the copy.
   */
  #handOn(node: SimNode, from: number, message: SharedMessage): void {
    const { now, nodes } = this.host
    const soonest = now + this.network.leastLatencyMs
    for (const to of node.liar?.lies === true ? node.liar.handsOnTo(message.topic) : nodes.keys()) {
      if (to === node.index || to === from || !nodes[to]!.online || dueAt(message, to) <= soonest) continue
      const arriveAt = this.#arrival(node.index, to)
      if (arriveAt === LOST || arriveAt >= dueAt(message, to)) continue
      this.messages++
      message.due?.set(to, arriveAt)
      this.host.plan(arriveAt, { kind: 'gossip', from: node.index, message }, to)
    }
  }

  get #shares(): boolean {
    return this.host.platform.shareMessages !== false
  }

  /**
   * Wraps an outgoing message for its receivers. They get the object itself, or only its bytes if
   * the platform disables sharing.
   */
  #readable<N extends Message['kind']>(message: MessageOf<N>): Readable<N> {
    return this.#shares ? new Handed<N>(this.networkId, message, this.#proven) : new Reading<N>(this.networkId, messageBytes(message), [message.kind])
  }

  /** Like `#send`, but lets the interceptor decide what happens to the message. */
  #sendByHand(hands: Hands, from: number, to: number, message: SharedMessage, sentAt: number): void {
    const { now, nodes, scenario } = this.host
    const touched = hands.touch(from, to, message, now)
    const carried = touched.changed === null ? message : this.pool.of(message.topic, touched.changed)
    const copies = touched.isDouble || this.network.doubles(touched.random) ? 2 : 1
    for (let copy = 0; copy < copies; copy++) {
      this.messages++
      const isLost = touched.isSilenced || (touched.isLost && copy === 0)
      const way = nodes[to]!.online && !isLost ? this.network.arrival(from, to, sentAt, touched.random) : LOST
      const arriveAt = way === LOST ? LOST : way + touched.lateMs
      touched.sent(arriveAt)
      if (arriveAt === LOST) continue
      if (scenario.handsOn) (carried.due ??= new Map<number, number>()).set(to, Math.min(arriveAt, dueAt(carried, to)))
      this.host.plan(arriveAt, { kind: 'gossip', from, message: carried }, to)
    }
  }

  /** Returns the arrival time of a request or reply that is sent now, or `LOST`. */
  #arrival(from: number, to: number): number {
    const { hands, now } = this.host
    return this.network.arrival(from, to, now, hands?.lot(from, to, now))
  }

  #send(gossip: Gossip, to: number, sentAt: number): void {
    const { from, message } = gossip
    const { hands } = this.host
    if (hands !== null) return this.#sendByHand(hands, from, to, message, sentAt)
    this.messages++
    const online = this.host.nodes[to]!.online
    for (let copies = this.network.doubles() ? 2 : 1; copies > 0; copies--) {
      const arriveAt = online ? this.network.arrival(from, to, sentAt) : LOST
      if (this.host.observer.sent !== undefined) this.#showSent(from, to, message, arriveAt)
      if (arriveAt === LOST) continue
      if (this.host.scenario.handsOn) (message.due ??= new Map<number, number>()).set(to, Math.min(arriveAt, dueAt(message, to)))
      this.host.plan(arriveAt, gossip, to)
    }
  }

  #showSent(from: number, to: number, message: SharedMessage, arriveAt: number): void {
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
    if (!awake(node, now)) {
      if (node.online) this.host.plan(node.frozenUntil, event, to)
      return
    }
    this.deliveries++
    node.liar?.hear(message.topic, message.bytes)
    const opened = node.ingress.openGossip(
      this.#names[from]!,
      message.topic,
      message.bytes,
      message,
      node.clock.at(now),
      this.#shares ? message.reading : undefined
    )
    if (isRefusal(opened)) return this.countRefusal(opened.code)
    const admitted: Verified<MessageOf<GossipName>> | Refusal = this.#shares
      ? (message.admitted ??= this.#admit(node, opened, message.reading))
      : this.#admit(node, opened)
    if (isRefusal(admitted)) return this.countRefusal(admitted.code)
    if (this.host.scenario.handsOn) this.#handOn(node, from, message)
    this.host.input(node, { type: 'gossip', from: this.#names[from]!, message: admitted }, message.word)
  }

  /**
   * Verifies a message's signatures and admits it through ingress. The parts of an admitted
   * in-process message are marked as verified.
   */
  #admit<N extends Message['kind']>(node: SimNode, opened: Opened<N>, reading?: Readable<N>): Verified<MessageOf<N>> | Refusal {
    const message = node.ingress.admit(
      opened,
      opened.checks.map(check => this.#holds(check))
    )
    if (reading instanceof Handed && reading.opened === opened && !isRefusal(message)) reading.admitted()
    return message
  }

  /**
   * Verifies a signature, trying a local cache first. Many blocks carry certificates made of
   * signatures that already arrived as votes, and comparing these is cheaper than computing a key
   * for the verifier's cache.
   */
  #holds(check: SignatureCheck): boolean {
    const known = this.#held.get(check.signature)
    if (known !== undefined && equalBytes(known.publicKey, check.publicKey) && equalBytes(known.message, check.message)) return true
    const holds = this.verifier.verify(check)
    if (holds && this.#shares) this.#held.set(check.signature, check)
    return holds
  }

  countRefusal(code: string): void {
    this.refusals.set(code, (this.refusals.get(code) ?? 0) + 1)
  }

  sendRequest(node: SimNode, { id, to, message }: Extract<Effect, { type: 'request' }>): void {
    const responder = Number(to)
    node.requests.set(id, message.kind)
    this.messages++
    const arriveAt = this.host.nodes[responder]!.online ? this.#arrival(node.index, responder) : LOST
    const place = { from: node.index, to: responder, life: node.life, id }
    if (arriveAt !== LOST) {
      const asked = this.#readable<RequestName>(message)
      this.host.plan(arriveAt, { kind: 'request', ...place, asked })
    }
    this.host.plan(this.host.now + REQUEST_TIMEOUT_MS, { kind: 'reply', from: responder, to: node.index, life: node.life, id, answer: null })
  }

  deliverRequest(event: Extract<Delivery, { kind: 'request' }>): void {
    const { from, to, life, id, asked } = event
    const node = this.host.nodes[to]!
    if (!awake(node, this.host.now)) {
      if (node.online) this.host.plan(node.frozenUntil, event)
      return
    }
    const opened = node.ingress.openRequest(this.#names[from]!, asked.bytes, node.clock.at(this.host.now), asked)
    if (isRefusal(opened)) return this.countRefusal(opened.code)
    const message = this.#admit(node, opened, asked)
    if (isRefusal(message)) return this.countRefusal(message.code)
    const effects = this.host.input(node, { type: 'request', id, from: this.#names[from]!, message }, id)
    const honest = this.#replyOf(node, effects)
    const isKept = honest !== null && this.host.hands?.withholds(to, honest.kind, this.host.now) === true
    const said = honest === null || isKept ? null : node.liar === null ? honest : node.liar.answer(honest)
    this.messages++
    const arriveAt = said === null || !this.host.nodes[from]!.online ? LOST : this.#arrival(to, from)
    if (said === null || arriveAt === LOST) return
    const answer = this.#readable<ReplyName>(said)
    this.host.plan(arriveAt, { kind: 'reply', from: to, to: from, life, id, answer })
  }

  #replyOf(node: SimNode, effects: Effect[]): MessageOf<ReplyName> | null {
    for (const effect of effects) {
      if (effect.type === 'serveRange') return rangeReply(node.store, effect.from, effect.count)
      if (effect.type !== 'reply') continue
      const { message } = effect
      return message.kind === 'roundsReply' && this.host.scenario.mutant?.withholdProofs === true ? withoutProofs(message) : message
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
    const peer = this.#names[from]!
    if (answer === null) return void this.host.input(node, { type: 'reply', id, from: peer, result: fail('timeout') }, -id)
    const opened = node.ingress.openAnswer(answer.opened)
    const message = isRefusal(opened) ? opened : this.#admit(node, opened, answer)
    if (isRefusal(message)) {
      this.countRefusal(`reply-${message.code}`)
      return void this.host.input(node, { type: 'reply', id, from: peer, result: fail('bad-reply', message.code) }, answer.size)
    }
    assert(message.kind === replyTo(asked), 'the kind of a reply must match its request')
    this.host.input(node, { type: 'reply', id, from: peer, result: ok(message) }, answer.size)
  }
}
