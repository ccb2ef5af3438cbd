/**
 * Keeps a follower up to date. It takes the final blocks of a server's feed, which it verifies like
 * any range, and asks the server for its height only while the feed is overdue.
 */
import { sha256 } from '#core/crypto/hash'
import { certificateWeight } from '#core/consensus/certificates'
import { cachedHex, concat, u32le } from '#core/encoding/bytes'
import type { MessageOf } from '#core/encoding/wire'
import type { RangeReply } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { FeedName } from '../base/messages.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { BlockIntake } from '../chain/blockIntake.ts'
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { PeerContact } from '../network/peerContact.ts'
import type { PeerId } from '../ports.ts'
import { BlockArrivals } from './blockArrivals.ts'
import type { CatchUp } from './catchUp.ts'
import type { FollowPolicy } from './followPolicy.ts'

/** The feed is overdue this many slots after a block was due. A poll then comes before the round counts as stalled. */
const OVERDUE_SLOTS = 3
/** The first poll falls at a random time within this many slots, and each later span is twice as long. */
const FIRST_POLL_SLOTS = 2
/** The longest span of a poll. A stalled server with 300 followers then gets ten requests a second. */
export const MAX_POLL_SPAN_MS = 30_000
/** A follower has an input at least this often, so that `AwakeClock` can tell when it has not run. */
const WAKE_SLOTS = 3
/** How many messages wait for a gap below them to be filled. They cover the end of a catch-up. */
const MAX_EARLY_RANGES = 4

interface Parts {
  context: NodeContext
  policy: Pick<FollowPolicy, 'servers'>
  contact: Pick<PeerContact, 'hello'>
  catchUp: Pick<CatchUp, 'takeRange'>
  intake: Pick<BlockIntake, 'takeBlocks'>
  checkpoints: Pick<RecoveryCheckpoints, 'take'>
}

export class FeedReader {
  readonly #parts: Parts
  readonly #arrivals = new BlockArrivals()
  /** Certified ranges that start above the next height, oldest first. */
  #early: { range: RangeReply; first: number; from: PeerId }[] = []
  /** The polls since the final block last changed. `from` is the start of the next one's span. */
  #polls: { height: number; from: number; spanMs: number; at: number | null } | null = null

  constructor(parts: Parts) {
    this.#parts = parts
  }

  take(message: MessageOf<FeedName>, from: PeerId, now: number): void {
    const { context, checkpoints } = this.#parts
    context.upkeepAt = 0
    if (message.kind === 'rangeReply') this.#takeRange(message.value, from, now)
    else if (message.kind === 'transaction' && message.value.kind === TX_CHECKPOINT)
      checkpoints.take(message.value, now)
  }

  #takeRange(range: RangeReply, from: PeerId, now: number): void {
    const { context, intake } = this.#parts
    const [certificate] = range.certificate
    const first = range.blocks[0]?.header.height
    if (first === undefined) return
    const { height } = context.tree.final
    // The checkpoint that finalises these blocks comes next.
    if (certificate === undefined) return first > height + 1 ? undefined : intake.takeBlocks(range.blocks, from, now)
    context.peers.noteFinalHeight(from, certificate.height, height)
    context.peers.forgive(from)
    if (first > height + 1) this.#early = [...this.#early, { range, first, from }].slice(-MAX_EARLY_RANGES)
    else if (this.#import(range, first, from, now)) this.#noteArrival(range.blocks.at(-1)!.header.timestamp)
  }

  /** Whether a message has waited for the blocks below it, and these are final. */
  get hasEarly(): boolean {
    return this.#early.some(({ first }) => first <= this.#parts.context.tree.final.height + 1)
  }

  takeEarly(now: number): void {
    if (!this.hasEarly) return
    const { height } = this.#parts.context.tree.final
    const open = this.#early.filter(({ range }) => range.certificate[0]!.height > height)
    const next = open.find(({ first }) => first <= height + 1)
    this.#early = open.filter(other => other !== next)
    if (next !== undefined) this.#import(next.range, next.first, next.from, now)
  }

  /** @returns whether the certificate is valid, in which case its signers count as present */
  #import(range: RangeReply, first: number, from: PeerId, now: number): boolean {
    const { context, catchUp } = this.#parts
    const certificate = range.certificate[0]!
    catchUp.takeRange(range, first, from, now)
    if (context.rounds.peek(certificate.height)?.finalisation !== certificate) return false
    const signedAt = range.blocks.at(-1)!.header.timestamp
    for (const { voter } of certificate.signatures) context.noteAlive(cachedHex(voter), signedAt)
    return true
  }

  /** A follower hears no presence messages, so blocks are its only source of room time. */
  #noteArrival(timestamp: number): void {
    const { clock, localNow, tree } = this.#parts.context
    const ahead = this.#arrivals.add(timestamp, localNow)
    if (ahead !== null) clock.approximate(ahead, tree.final.state!.config.slotMs)
  }

  /**
   * Returns the weight that signed the newest final block, which stands for the votes that a follower
   * does not hear. Returns null if that block has no certificate.
   */
  signers(): { weight: number; present: number; validators: number } | null {
    const { rounds, tree } = this.#parts.context
    const certificate = rounds.peek(tree.final.height)?.finalisation
    const set = rounds.setAt(tree.final.height)
    if (certificate == null || set === null) return null
    return { weight: set.total, present: certificateWeight(certificate, set) ?? 0, validators: set.weights.size }
  }

  /** Must be called when room time has stepped back. */
  resetTimers(): void {
    this.#polls = null
  }

  /**
   * Asks the servers for their height if the feed is overdue. `CatchUp` fetches what the answers reveal.
   * @returns when to call again
   */
  poll(now: number): number {
    const { context, contact, policy } = this.#parts
    const { rounds, tree } = context
    const { slotMs } = tree.final.state!.config
    if (this.#polls?.height !== tree.final.height) {
      const from = Math.max(now, rounds.dueAt(tree.final)) + (OVERDUE_SLOTS + rounds.family.graceSlots) * slotMs
      this.#polls = { height: tree.final.height, from, spanMs: FIRST_POLL_SLOTS * slotMs, at: null }
    }
    const polls = this.#polls
    if (now >= polls.from) polls.at ??= polls.from + this.#jitter(polls.from, polls.spanMs)
    if (polls.at !== null && now >= polls.at) {
      for (const server of policy.servers) {
        context.peers.forgive(server)
        context.requestOnce(server, 'helloRequest', contact.hello())
      }
      polls.from = Math.max(now + 1, polls.from + polls.spanMs)
      polls.spanMs = Math.min(2 * polls.spanMs, MAX_POLL_SPAN_MS)
      polls.at = null
    }
    return Math.min(polls.at ?? polls.from, now + WAKE_SLOTS * slotMs)
  }

  /** Returns a time below `spanMs` that differs between nodes, which all miss the same block together. */
  #jitter(from: number, spanMs: number): number {
    const [high, low] = sha256(concat(this.#parts.context.publicKey, u32le(Math.floor(from) % 2 ** 32)))
    return Math.floor(((high! * 256 + low!) * spanMs) / 2 ** 16)
  }
}
