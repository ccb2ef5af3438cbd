/**
 * Lets light nodes join a simulated room and register, as the phones of an audience do. Each one
 * shares the network of a full node, its `home`, and so suffers the same loss, delays and
 * partitions. None of them may ever be in a validator set (L8). Their messages bypass the rate limits,
 * because all peers from outside a simulation would share one token bucket.
 */
import type { Signer } from '#core/crypto/ed25519'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import type { SyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { encodeMessage, messageBytes } from '#core/encoding/wire'
import type { Message, MessageOf } from '#core/encoding/wire'
import { fail, ok } from '#core/result'
import { Genesis } from '#core/schema'
import type { Intent, RequestName, Verified } from '#node/base/messages'
import { lightIngressContext } from '#node/light/ingressContext'
import { LightCore } from '#node/light/lightCore'
import type { LightEffect, LightInput } from '#node/light/messages'
import { rehearsalReply } from '#node/lightServer/rehearsalReply'
import { Ingress, isRejection, LazyMessage } from '#node/network/ingress'
import type { OpenedMessage, Rejection } from '#node/network/ingress'
import { EMPTY_BATCH } from '#node/ports'
import { HeaderWriter } from '#node/runtime/light/headerWriter'
import { rangeReply } from '#node/runtime/network/serveRange'
import { fromStoredHeaders } from '#node/storage/storedHeaders'
import { Violation } from '../checkers/violation.ts'
import { EventQueue } from '../engine/eventQueue.ts'
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'
import { LOST } from '../engine/simNetwork.ts'
import { awake } from '../engine/simNode.ts'
import { SimStore } from '../engine/simStore.ts'
import type { SimNode, Simulation } from '../engine/simulation.ts'
import { ChannelUsers } from './channelUsers.ts'
import type { ChannelUser } from './channelUsers.ts'
import { honestAnswer } from './lightCrowd.ts'
import { planOutage } from './lightOutages.ts'
import type { LinkState } from './lightOutages.ts'
import { lightUserRequest } from './userRequests.ts'

/** The numbers of light nodes from which a seed picks. */
const LIGHT_NODE_COUNTS = [0, 3, 10, 10, 40]
/** The validator sets are checked at this interval of virtual time. */
const CHECK_INTERVAL_MS = 1000
/** A request fails if no reply arrives within this time. */
const REQUEST_TIMEOUT_MS = 3000
/** The probability, in permille, that a planned light node belongs to the crowd. The others come singly. */
const CROWD_PERMILLE = 700
/** The shortest and longest time in which the whole crowd arrives. */
const CROWD_SPAN_MS = [500, 10_000] as const
/** The shortest and longest stay. The shortest end in the middle of the registration. */
const STAY_MS = [200, 30_000] as const
/** Where users send requests, this many light nodes have one. They stay until the end. */
const LIGHT_USERS = 2
/** The shortest and longest time between two actions of a light node's user. */
const USER_PAUSE_MS = [100, 20_000] as const
/** The probability, in permille, that such an action is a reload, and how long the page is then closed. */
const RELOAD_PERMILLE = 100
const RELOAD_MS = [100, 20_000] as const
/** The probability, in permille, that the user acts just as the connection fails. */
const OUTAGE_PERMILLE = 200

/** The stay of one light node, in ms since the start of the run. */
export interface LightVisit {
  at: number
  until: number
  /** The index of the full node whose network it shares. */
  home: number
  /** Whether it follows the server's feed, which only one light node can. By default, the first with a user does. */
  follows?: boolean
}

interface LightVisitor {
  readonly peer: string
  readonly home: number
  closesAt: number
  /** It survives a reload. */
  readonly store: SimStore
  readonly headerWriter: HeaderWriter
  readonly core: LightCore
  readonly ingress: Ingress
  wakeAt: number
  link: LinkState
  /** Whether it links only to the server, whose feed it follows. */
  readonly follows: boolean
  /** The callbacks of its user's reads of channels, by id. */
  readonly reads: Parameters<ChannelUser['read']>[2][]
}

/** Adds light nodes to a run in which anyone may register and no node is Byzantine. */
export function withLightNodes({ scenario, plan }: Run): Run {
  if (!scenario.visitors || scenario.byzantine > 0) return { scenario, plan }
  const lightNodes = new Random(scenario.seed, streams.lightCount).pick(LIGHT_NODE_COUNTS)
  return { scenario: { ...scenario, lightNodes }, plan }
}

/** Plans `scenario.lightNodes` visits, which begin before the faults end. */
function planLightVisits({ seed, lightNodes = 0, nodes, healAtMs, virtualMs }: Scenario): LightVisit[] {
  const random = new Random(seed, streams.lightVisits)
  const endMs = Math.min(healAtMs, virtualMs)
  const crowd = { at: random.below(endMs), spanMs: random.between(...CROWD_SPAN_MS) }
  return Array.from({ length: lightNodes }, () => {
    const at = random.chance(CROWD_PERMILLE) ? crowd.at + random.below(crowd.spanMs) : random.below(endMs)
    return { at, until: at + random.between(...STAY_MS), home: random.chance(500) ? 0 : random.below(nodes) }
  })
}

export class LightArrivals {
  readonly simulation: Simulation
  /** The public keys (hex) of the light nodes that have arrived. */
  readonly keys = new Set<string>()
  /** Null unless the scenario has posts. */
  readonly channels: ChannelUsers | null
  readonly #queue: EventQueue<() => void>
  readonly #random: Random
  readonly #verifier: SyncVerifier
  /** The latest run of each light node, by its name. */
  readonly #lights = new Map<string, LightVisitor>()
  #checkedHeight = 0
  /** The light node that follows the server's feed, if any. */
  #follower: LightVisitor | null = null

  constructor(simulation: Simulation, visits: readonly LightVisit[] = planLightVisits(simulation.scenario)) {
    this.simulation = simulation
    const { now, platform, scenario } = simulation
    this.#queue = new EventQueue(now)
    this.#random = new Random(scenario.seed, streams.lightNodes)
    this.#verifier = createSyncVerifier({ cache: new VerificationCache(), fast: platform.fastVerify })
    this.channels = (scenario.postsPerMinute ?? 0) > 0 ? new ChannelUsers(simulation, this.#queue) : null
    for (const visit of visits) this.#queue.push(SIM_EPOCH_MS + visit.at, () => this.#arrive(visit))
    simulation.observer.headerUpdate = (node, message) => node === 0 && this.#feed(messageBytes(message))
    if (visits.length > 0) this.#queue.push(now, () => this.#checkSets())
  }

  /**
   * Advances the simulation and the light nodes together.
   * @throws Violation
   */
  runUntil(time: number): void {
    const { simulation } = this
    while (this.#queue.nextAt <= time) {
      simulation.runUntil(this.#queue.nextAt)
      if (simulation.isOutOfBound) return
      this.#queue.pop()!()
    }
    simulation.runUntil(time)
  }

  /** @param name `Phone 1` for the first light node to arrive */
  coreOf(name: string): LightCore {
    return this.#lights.get(name)!.core
  }

  submit(name: string, intent: Intent): void {
    this.#input(this.#lights.get(name)!, { type: 'submit', id: 0, intent })
  }

  #checkSets(): void {
    const { checkers, now, room } = this.simulation
    this.#queue.push(now + CHECK_INTERVAL_MS, () => this.#checkSets())
    this.#check(() => {
      while (this.#checkedHeight <= checkers.height)
        room.checkLightNodes(++this.#checkedHeight, this.keys, checkers.setAt(this.#checkedHeight)?.weights)
    })
  }

  #check(check: () => void): void {
    const { observer } = this.simulation
    try {
      check()
    } catch (error) {
      if (!(error instanceof Violation) || observer.violation === undefined) throw error
      observer.violation(error)
    }
  }

  #arrive({ until, home, follows }: LightVisit): void {
    const { platform, scenario } = this.simulation
    const signer = createInsecureSigner(this.#random.bytes(32), platform.fastSign)
    const peer = `Phone ${this.keys.add(toHex(signer.publicKey)).size}`
    const hasUser = (scenario.requestsPerMinute ?? 0) > 0 && this.keys.size <= LIGHT_USERS
    const light = this.#open(signer, {
      peer,
      home,
      closesAt: hasUser ? Infinity : SIM_EPOCH_MS + until,
      store: new SimStore(encode(Genesis, this.simulation.genesis)),
      follows: follows ?? (hasUser && this.keys.size === 1)
    })
    if (hasUser) this.#planAction(signer, light)
  }

  #planAction(signer: Signer, light: LightVisitor): void {
    const random = this.#random
    this.#queue.push(this.simulation.now + random.between(...USER_PAUSE_MS), () => {
      const untilHealMs = SIM_EPOCH_MS + this.simulation.scenario.healAtMs - this.simulation.now
      if (untilHealMs > 0 && light.link === 'up' && random.chance(OUTAGE_PERMILLE))
        for (const { afterMs, state } of planOutage(random, untilHealMs))
          this.#queue.push(this.simulation.now + afterMs, () => this.#setLink(light, state))
      this.#queue.push(this.simulation.now + 1, () => {
        const intent = lightUserRequest(random, light.core, this.simulation.checkers.newestState.agents())
        if (intent !== null) this.#input(light, { type: 'submit', id: 0, intent })
      })
      if (!random.chance(RELOAD_PERMILLE)) return this.#planAction(signer, light)
      light.closesAt = this.simulation.now + 2
      this.#queue.push(light.closesAt + random.between(...RELOAD_MS), () => {
        light.store.crash(this.simulation.now, 'kept')
        this.#planAction(signer, this.#open(signer, { ...light, closesAt: Infinity }))
      })
    })
  }

  #open(signer: Signer, visitor: Pick<LightVisitor, 'peer' | 'home' | 'closesAt' | 'store' | 'follows'>): LightVisitor {
    const { genesis } = this.simulation
    const { store } = visitor
    const { stored, stateHeaders } = store.load('all')
    const steps = fromStoredHeaders(stateHeaders)
    const core = new LightCore({ genesis, signer, name: visitor.peer, steps, journal: stored?.journal })
    const headerWriter = new HeaderWriter(
      headers => store.commit({ ...EMPTY_BATCH, stateHeaders: headers }, this.simulation.now, 0),
      { now: () => this.simulation.now }
    )
    core.agents.isShown = true
    const ingress = new Ingress(lightIngressContext(core))
    const light: LightVisitor = { ...visitor, core, ingress, headerWriter, wakeAt: Infinity, link: 'down', reads: [] }
    this.#lights.set(light.peer, light)
    if (light.follows) this.#follower = light
    this.#checkJournal(light)
    this.#setLink(light, 'up')
    this.channels?.addLightUser({
      name: light.peer,
      isRunning: () => this.simulation.now < light.closesAt,
      hashAt: height => {
        const hash = core.trust.headerChain.hashAt(height)
        return hash && toHex(hash)
      },
      read: (channel, cursor, done) =>
        this.#input(light, { type: 'readChannel', id: light.reads.push(done) - 1, channel, cursor }),
      submit: intent => this.#input(light, { type: 'submit', id: 0, intent })
    })
    return light
  }

  #setLink(light: LightVisitor, state: LinkState): void {
    const before = light.link
    light.link = state
    if (state === 'half-open') return
    if (before === 'half-open' || state === 'down') this.#input(light, { type: 'links', peers: [] })
    if (state === 'down') return
    const linked = this.simulation.nodes.filter(({ index, online }) => index === 0 || (online && !light.follows))
    const peers = linked.map(({ index }) => String(index))
    this.#input(light, { type: 'links', peers, ...(light.follows && { feeding: peers }) })
  }

  #checkJournal({ peer, core }: LightVisitor): void {
    const { outcomes } = this.simulation
    this.#check(() => outcomes.checkJournal(peer, core.account.journal))
    this.#check(() => outcomes.checkCancelled(peer, core.account.journal))
  }

  #input(light: LightVisitor, input: LightInput): void {
    const { now } = this.simulation
    if (now < light.closesAt) for (const effect of light.core.handle(input, now)) this.#perform(light, effect)
  }

  #perform(light: LightVisitor, effect: LightEffect): void {
    if (effect.type === 'publish') this.#publish(light, effect)
    else if (effect.type === 'request') this.#request(light, effect)
    else if (effect.type === 'channelRead') light.reads[effect.id]!(effect.result)
    else if (effect.type === 'keep') light.headerWriter.keep(effect.steps)
    else if (effect.type === 'event' && effect.event.kind === 'newest') light.headerWriter.flush()
    else if (effect.type === 'keepJournal') {
      light.store.keepJournal(effect.text, this.simulation.now)
      this.#checkJournal(light)
    } else if (effect.type === 'event' && effect.event.kind === 'head') {
      const { outcomes, scenario } = this.simulation
      if (effect.event.state.timestamp >= SIM_EPOCH_MS + scenario.healAtMs)
        this.#check(() => outcomes.checkProgress(light.peer, light.core.account.journal))
    } else if (effect.type === 'wake' && effect.at !== light.wakeAt) {
      light.wakeAt = effect.at
      this.#queue.push(Math.max(this.simulation.now, effect.at), () => {
        if (light.wakeAt !== effect.at) return
        light.wakeAt = Infinity
        this.#input(light, { type: 'tick' })
      })
    }
  }

  /** Calls `deliver` when a message arrives, unless it is lost. */
  #send(light: LightVisitor, from: number, to: number, deliver: () => void): void {
    const at = this.simulation.network.arrival(from, to, this.simulation.now, this.#random)
    if (at !== LOST && light.link === 'up') this.#queue.push(at, () => light.link === 'up' && deliver())
  }

  #admit<N extends Message['kind']>(
    ingress: Pick<Ingress, 'admitSync'>,
    opened: OpenedMessage<N> | Rejection
  ): Verified<MessageOf<N>> | null {
    const message = ingress.admitSync(opened, check => this.#verifier.verify(check))
    return isRejection(message) ? null : message
  }

  #publish(light: LightVisitor, { topic, message }: Extract<LightEffect, { type: 'publish' }>): void {
    const { simulation } = this
    const bytes = messageBytes(message)
    if (light.follows && message.kind === 'transaction') {
      // A follower hands its transaction to its server, which gossips it. Here only a request makes a node do that.
      const request = { kind: 'submitRequest' as const, value: { transactions: [message.value] } }
      return this.#send(light, light.home, 0, () => this.#answer(simulation.nodes[0]!, light.peer, request))
    }
    for (const node of simulation.nodes)
      this.#send(light, light.home, node.index, () => {
        if (!awake(node, simulation.now)) return
        const opened = node.ingress.openGossip(null, topic, bytes, null, node.clock.at(simulation.now))
        const admitted = this.#admit(node.ingress, opened)
        if (admitted === null) return
        if (admitted.kind === 'transaction') simulation.outcomes.noteDelivered([admitted.value])
        simulation.give(node.index, { type: 'gossip', from: light.peer, message: admitted })
      })
  }

  #feed(bytes: Uint8Array): void {
    const light = this.#follower
    if (light === null) return
    this.#send(light, 0, light.home, () => {
      const message = this.#admit(light.ingress, light.ingress.openFeed('0', 'headers', bytes, this.simulation.now))
      if (message !== null) this.#input(light, { type: 'feed', from: '0', message })
    })
  }

  #request(light: LightVisitor, { id, to, message }: Extract<LightEffect, { type: 'request' }>): void {
    const node = this.simulation.nodes[Number(to)]!
    // A light node ignores whichever of the reply and the timeout comes second.
    this.#queue.push(this.simulation.now + REQUEST_TIMEOUT_MS, () =>
      this.#input(light, { type: 'reply', id, from: to, result: fail('timeout') })
    )
    this.#send(light, light.home, node.index, () => {
      const answer = this.#answer(node, light.peer, message)
      if (answer === null) return
      this.#send(light, node.index, light.home, () => {
        const reply = this.#admit(light.ingress, light.ingress.openReply(message.kind, answer))
        this.#input(light, { type: 'reply', id, from: to, result: reply === null ? fail('bad-reply') : ok(reply) })
      })
    })
  }

  #answer(node: SimNode, from: string, asked: MessageOf<RequestName>): Uint8Array | null {
    const { simulation } = this
    if (!awake(node, simulation.now)) return null
    const { opened } = new LazyMessage(simulation.rules.networkId, messageBytes(asked), [asked.kind])
    const message = this.#admit(node.ingress, opened)
    if (message === null) return null
    if (asked.kind === 'rangeRequest') return messageBytes(rangeReply(node.store, asked.value.from, asked.value.count))
    if (asked.kind === 'signedChannelRequest')
      return encodeMessage('signedChannelReply', this.channels!.answer(node, asked.value))
    if (asked.kind === 'rehearsalRequest') {
      simulation.outcomes.noteDelivered(asked.value.transactions)
      return encodeMessage('rehearsalReply', rehearsalReply(node.core, asked.value.transactions))
    }
    if (asked.kind !== 'submitRequest') return honestAnswer(node, asked)
    simulation.outcomes.noteDelivered(asked.value.transactions)
    simulation.give(node.index, { type: 'request', id: 0, from, message })
    return encodeMessage('submitReply', { accepted: asked.value.transactions.length })
  }
}
