/**
 * Lets the users of full and light nodes post to channels and read them, with the code of a live node.
 * Until the faults end, every node that serves a channel lies in some of its replies.
 */
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import { channelId, PostPayload } from '#core/channels/schema'
import type { ChannelRequest, SignedChannelReply } from '#core/channels/schema'
import { toHex, utf8 } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import { MAX_BLOCK_POSTS_PER_SENDER, MAX_RANGE_BLOCKS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { Block } from '#core/schema'
import { TX_POST } from '#core/transactions/dispatcher'
import type { Intent } from '#node/base/messages'
import { ChannelReader } from '#node/channels/channelReader'
import { CHANNEL_MEMORY_BYTES, ChannelService } from '#node/channels/channelService'
import { fullNodeSource } from '#node/channels/fullNodeSource'
import type { NodeCore } from '#node/full/nodeCore'
import { composeIntent } from '#node/transactions/payloads'
import { ChannelChecks } from '../checkers/channelChecks.ts'
import type { EventQueue } from '../engine/eventQueue.ts'
import { Random, streams } from '../engine/random.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'
import { LOST } from '../engine/simNetwork.ts'
import { awake } from '../engine/simNode.ts'
import type { SimNode, Simulation } from '../engine/simulation.ts'
import { CHANNEL_LIES } from './channelLies.ts'

export const SIM_CHANNELS = ['busy', 'quiet'] as const
/** The probability, in permille, that a message goes to the quiet channel, and that a user sends a burst. */
const QUIET_PERMILLE = 50
const BURST_PERMILLE = 50
/** The probability, in permille, that a reply is a lie. */
const LIE_PERMILLE = 300
/** Readers ask at this interval of virtual time. */
const READ_INTERVAL_MS = 700
/** A read fails if no reply arrives within this time. */
const READ_TIMEOUT_MS = 3000

type Done = (result: Result<ChannelStep>) => void

/** One run of a node, which ends with a crash or a reload. */
export interface ChannelUser {
  readonly name: string
  isRunning(): boolean
  /** Returns the hash of a final block that the node knows, or null. */
  hashAt(height: number): string | null
  read(channel: string, cursor: ChannelCursor | null, done: Done): void
  submit(intent: Intent): void
}

/** How far a user has read a channel. It survives a restart of the node, as a tab's cache does. */
interface Progress {
  cursor: ChannelCursor | null
  hash: string | null
  busyUntil: number
}

export class ChannelUsers {
  private readonly simulation: Simulation
  private readonly queue: EventQueue<() => void>
  readonly checks: ChannelChecks
  /** By the user's name and the channel. */
  readonly progress = new Map<string, Progress>()
  readonly counts = { lies: 0, fromPeers: 0, fromStore: 0 }
  readonly #lightUsers = new Map<string, ChannelUser>()
  readonly #runs = new WeakMap<NodeCore, { service: ChannelService; user: ChannelUser }>()
  readonly #random: Random
  #earlierReply: SignedChannelReply = { proof: [], batches: [] }
  #posted = 0

  constructor(simulation: Simulation, queue: EventQueue<() => void>) {
    this.simulation = simulation
    this.queue = queue
    this.checks = new ChannelChecks(simulation.checkers)
    this.#random = new Random(simulation.scenario.seed, streams.channels)
    queue.push(simulation.now, () => this.#readAll())
    queue.push(simulation.now, () => this.#post())
  }

  addLightUser(user: ChannelUser): void {
    this.#lightUsers.set(user.name, user)
  }

  /** Returns a node's reply to a peer. The simulator's store answers at once. */
  answer(node: SimNode, request: ChannelRequest): SignedChannelReply {
    const random = this.#random
    let honest!: SignedChannelReply
    this.#runOf(node).service.answer(request, reply => (honest = reply))
    const earlier = this.#earlierReply
    if (random.chance(200)) this.#earlierReply = honest
    if (this.#isHealed || !random.chance(LIE_PERMILLE)) return honest
    this.counts.lies++
    return random.pick(CHANNEL_LIES)(honest, earlier, random)
  }

  get #isHealed(): boolean {
    return this.simulation.now >= SIM_EPOCH_MS + this.simulation.scenario.healAtMs
  }

  get #users(): ChannelUser[] {
    const full = this.simulation.nodes.filter(({ adversary }) => adversary === null).map(node => this.#runOf(node).user)
    return [...full, ...this.#lightUsers.values()].filter(user => user.isRunning())
  }

  #post(): void {
    const random = this.#random
    const { now, scenario } = this.simulation
    if (this.#isHealed) return
    this.queue.push(now + random.between(1, Math.ceil(120_000 / scenario.postsPerMinute!)), () => this.#post())
    const users = this.#users
    const user = users.length === 0 ? null : random.pick(users)
    // A burst has more messages than one block takes from a sender.
    const count = random.chance(BURST_PERMILLE) ? MAX_BLOCK_POSTS_PER_SENDER + 2 : 1
    const [busy, quiet] = SIM_CHANNELS
    for (let i = 0; i < count; i++) {
      const channel = utf8(random.chance(QUIET_PERMILLE) ? quiet : busy)
      const text = utf8(String(++this.#posted).padEnd(random.between(1, 512), '.'))
      user?.submit(composeIntent(TX_POST, PostPayload, { channel, text }))
    }
  }

  #readAll(): void {
    const { checkers, nodes, now } = this.simulation
    this.queue.push(now + READ_INTERVAL_MS, () => this.#readAll())
    for (const node of nodes.filter(({ online }) => online)) {
      this.checks.noteFinalBlocks(node.core.tree)
      this.#runOf(node).service.follow()
    }
    for (const user of this.#users)
      for (const channel of SIM_CHANNELS) {
        const key = `${user.name}/${channel}`
        const known = this.progress.get(key)
        if (known !== undefined && now < known.busyUntil) continue
        // A forced restart can replace blocks that a reader has read. Its user then starts again.
        const isValid = known?.cursor != null && known.hash === checkers.hashAt(known.cursor.height)
        const progress = { cursor: null, hash: null, ...(isValid && known), busyUntil: now + 10 * READ_TIMEOUT_MS }
        this.progress.set(key, progress)
        user.read(channel, progress.cursor, step => this.#take(user, channel, progress, step))
      }
  }

  #take(user: ChannelUser, channel: string, progress: Progress, step: Result<ChannelStep>): void {
    const { checkers, nodes } = this.simulation
    progress.busyUntil = 0
    const before = progress.cursor ?? { height: 0, length: 0 }
    if (!step.ok || step.value.progress !== null) return
    const { cursor } = step.value
    const hash = user.hashAt(cursor.height)
    // A light node can learn of a final block before any node has stored it, and then reads it again.
    if (cursor.height <= before.height || hash === null || hash !== checkers.hashAt(cursor.height)) return
    for (const node of nodes) this.checks.noteFinalBlocks(node.core.tree)
    this.checks.check(user.name, channel, before, step.value)
    Object.assign(progress, { cursor, hash })
  }

  #runOf(node: SimNode): { service: ChannelService; user: ChannelUser } {
    const { simulation } = this
    const { core, index, store } = node
    const known = this.#runs.get(core)
    if (known !== undefined) return known
    const service = new ChannelService(
      core.tree,
      (channel, below, done) => {
        const stored = store.blocksOf(channel, below, MAX_RANGE_BLOCKS)
        const final = stored.filter(({ height, hash }) => hash === simulation.checkers.hashAt(height))
        this.counts.fromStore += final.length
        done(final.map(({ bytes }) => decodeTrusted(Block, bytes)))
      },
      CHANNEL_MEMORY_BYTES.other
    )
    const reader = new ChannelReader(
      fullNodeSource(core, service, {
        ask: (peer, request, take) => this.#ask(node, simulation.nodes[Number(peer)]!, request, take),
        reportForgery: () => undefined
      })
    )
    const user: ChannelUser = {
      name: `node ${index}`,
      isRunning: () => awake(node, simulation.now),
      hashAt: height => {
        const hash = height === core.tree.final.height ? core.tree.final.hashBytes : null
        const found = hash ?? core.tree.final.state!.blockRecord(height)?.hash
        return found === undefined ? null : toHex(found)
      },
      read: (channel, cursor, done) => reader.read(channelId(utf8(channel)), cursor, done),
      submit: intent => simulation.give(index, { type: 'submit', intent })
    }
    this.#runs.set(core, { service, user })
    return { service, user }
  }

  #ask(from: SimNode, to: SimNode, request: ChannelRequest, take: (reply: Result<SignedChannelReply>) => void): void {
    const { simulation, queue } = this
    let isOpen = true
    const settle = (reply: Result<SignedChannelReply>): void => {
      if (!isOpen) return
      isOpen = false
      take(reply)
    }
    const send = (a: SimNode, b: SimNode, deliver: () => void): void => {
      const at = simulation.network.arrival(a.index, b.index, simulation.now, this.#random)
      if (at !== LOST) queue.push(at, () => awake(b, simulation.now) && deliver())
    }
    queue.push(simulation.now + READ_TIMEOUT_MS, () => settle(fail('timeout')))
    send(from, to, () => {
      const reply = this.answer(to, request)
      this.counts.fromPeers += reply.batches.length
      send(to, from, () => settle(ok(reply)))
    })
  }
}
