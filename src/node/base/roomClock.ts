/**
 * Estimates the room's shared time as the weighted median of the validators' clocks.
 *
 * Device clocks differ by seconds and sometimes by minutes. A node with a wrong clock would vote
 * for worse-ranked blocks too early and would miss its own turns, so turns, votes and timestamps
 * all use room time. Byzantine validators with less than a third of the weight cannot move the
 * median outside the range of the honest clocks.
 *
 * Peers report their local clock, never room time, which prevents feedback loops. Network latency
 * makes a clock appear a few tens of milliseconds late, which is harmless.
 *
 * Two more rules limit Byzantine influence. If fewer than a quorum have reported, Byzantine nodes
 * could be half of them, so the offset stays unchanged. A replayed message from an absent validator
 * would look like a slow clock, so samples with an outdated final height are ignored.
 *
 * Room time never falls behind the chain. If most clocks were fast and get corrected, or users with correct
 * clocks join a server with a wrong one, the newest final block can be minutes in the future. Room
 * time then continues from that block's timestamp, and each block takes slightly longer than its
 * interval until the clocks catch up.
 */
import type { Presence } from '#core/schema'
import type { ValidatorSet } from '#core/state/worldState'
import { AgentIndex } from './agentIndex.ts'

/** Offsets up to this size are not corrected, because network latency could explain them. */
const TOLERANCE_MS = 300
/**
 * A node returns to its own clock when the median is this close to it. A passing delay would otherwise
 * leave it just beyond the tolerance, and it would propose that much too late from then on.
 */
const RETURN_MS = TOLERANCE_MS / 2
/**
 * How long the lowest-latency sample of a peer's clock stays in use before a sample with higher
 * latency may replace it.
 */
const SAMPLE_WINDOW_MS = 15_000
/** A sample older than this is ignored. The limit allows for a few lost presence messages. */
const SAMPLE_EXPIRY_MS = 30_000
/**
 * A pause between two inputs counts as a clock jump if it exceeds `MAX_GAP_MS` plus `MAX_GAP_SLOTS`
 * slots. The device has then slept, or its slow clock was corrected.
 */
const MAX_GAP_MS = 30_000
const MAX_GAP_SLOTS = 4
/**
 * A peer's clock sample is ignored if the final height in it is more than this many blocks below
 * this node's. Peers send their samples more often than that.
 */
export const MAX_SAMPLE_LAG_BLOCKS = 4

/** An estimate from block timestamps includes the time to finality, so it may be this many slots too low. */
const APPROXIMATION_SLOTS = 3

/**
 * The layout of one agent's sample in the flat array:
 * - CLOCK: the clock in its last message, or NaN if there is no sample.
 * - FINAL_HEIGHT: the final height in that message.
 * - AHEAD: its clock minus the local clock, in milliseconds. This is the recent maximum, because
 *   latency only makes a clock appear late.
 * - AT: the local time at which AHEAD was measured.
 * - SAMPLE_LENGTH: the number of fields.
 */
const [CLOCK, FINAL_HEIGHT, AHEAD, AT, SAMPLE_LENGTH] = [0, 1, 2, 3, 4]

export class RoomClock {
  readonly agentIndex: AgentIndex
  /** The samples of all agents, in the order of the agent index. */
  readonly #samples: number[] = []
  /** The validators' median time minus the local clock, in milliseconds. */
  #ahead = 0
  /**
   * The time derived from final blocks' timestamps (chain time) minus the local clock, in
   * milliseconds. It is -Infinity while the chain is not ahead of the clocks.
   */
  #chainAhead = -Infinity
  /** The newest block timestamp from which chain time was derived. */
  #followedTimestamp = -Infinity
  /**
   * Whether a quorum has reported since the start, so that Byzantine nodes cannot have determined
   * the median.
   */
  #hasSeenQuorum = false
  /**
   * Caches the last result of `update`. If every validator's clock was within the tolerance of room
   * time, this holds that validator set's weights, and otherwise null. While it is set, the median
   * need not be recomputed for the same set.
   */
  #agreedWeights: ValidatorSet['weights'] | null = null
  /** The sender of the last accepted sample. */
  #lastSender = ''

  constructor(agentIndex = new AgentIndex()) {
    this.agentIndex = agentIndex
  }

  /** Room time minus the local clock, in milliseconds. */
  get ahead(): number {
    return Math.max(this.#ahead, this.#chainAhead)
  }

  /** Converts a local time to room time. */
  toRoom(own: number): number {
    return own + this.ahead
  }

  toLocal(room: number): number {
    return room - this.ahead
  }

  /**
   * Whether block timestamps are still ahead of the validators' clocks. While they are, every final
   * block must be passed to `follow`.
   */
  get followsChain(): boolean {
    return this.#chainAhead !== -Infinity
  }

  /**
   * Lets room time continue from a final block's timestamp if that is ahead of the validators'
   * clocks. Call it for a final block that has just arrived or has a future timestamp. A lead of up
   * to one block interval is ignored, because waiting that long is harmless.
   * @param own the local clock
   */
  follow(timestamp: number, own: number, { slotMs, intervalMs }: { slotMs: number; intervalMs: number }): void {
    const ahead = timestamp - own
    const isNew = timestamp > this.#followedTimestamp
    if (ahead - this.#ahead <= intervalMs) {
      if (isNew) this.#chainAhead = -Infinity
      return
    }
    // Move forwards only for a timestamp that is more than one slot ahead. Any valid block may be
    // one slot ahead (R10), and following those would let Byzantine proposers speed up time.
    if (ahead > this.#chainAhead + slotMs || (isNew && ahead < this.#chainAhead)) this.#chainAhead = ahead
    this.#followedTimestamp = timestamp
  }

  /**
   * Records the local time elapsed since the node's last input. A long gap may be a clock jump, so
   * it is subtracted from the time derived from block timestamps. `follow` then learns the real
   * elapsed time from newly finalised blocks.
   */
  noteElapsed(ms: number, slotMs: number): void {
    if (ms > MAX_GAP_MS + MAX_GAP_SLOTS * slotMs) this.#chainAhead -= ms
  }

  /**
   * Corrects a large error with a rough estimate, for a node that hears no presence messages. They
   * refine it once the node takes part in gossip.
   * @param ahead room time minus the local clock
   */
  approximate(ahead: number, slotMs: number): void {
    const toleranceMs = APPROXIMATION_SLOTS * slotMs
    if (Math.abs(ahead - this.#ahead) <= toleranceMs) return
    this.#ahead = Math.abs(ahead) > toleranceMs ? ahead : 0
    this.#agreedWeights = null
  }

  /**
   * Records the clock in an agent's presence message. Replays of older messages are ignored.
   * @param own the local clock
   */
  addSample(member: string, { time: clock, finalHeight }: Pick<Presence, 'time' | 'finalHeight'>, own: number): void {
    const samples = this.#samples
    const base = SAMPLE_LENGTH * this.agentIndex.numberOf(member)
    // A clock that was set back also reports an earlier time, but unlike a replay it comes with a
    // greater final height.
    if (clock <= samples[base + CLOCK]! && finalHeight <= samples[base + FINAL_HEIGHT]!) return
    const ahead = clock - own
    const isOld = Math.abs(own - samples[base + AT]!) > SAMPLE_WINDOW_MS
    const wasSetBack = clock < samples[base + CLOCK]!
    if (!this.#hasSample(base) || ahead >= samples[base + AHEAD]! || isOld || wasSetBack) {
      samples[base + AHEAD] = ahead
      samples[base + AT] = own
    }
    samples[base + CLOCK] = clock
    samples[base + FINAL_HEIGHT] = finalHeight
    this.#lastSender = member
    if (!this.#isNear(samples[base + AHEAD]!)) this.#agreedWeights = null
  }

  /** Discards an agent's sample, before its number goes to another agent. */
  forget(member: string): void {
    this.#samples[SAMPLE_LENGTH * this.agentIndex.numberOf(member) + CLOCK] = NaN
  }

  #hasSample(base: number): boolean {
    return this.#samples[base + CLOCK]! >= 0
  }

  #isNear(ahead: number): boolean {
    return Math.abs(ahead - this.#ahead) <= TOLERANCE_MS
  }

  /**
   * Updates the offset for the current validator set, which includes this node if it votes.
   * @param finalHeight this node's final height
   */
  update(
    own: number,
    self: string,
    { total, weights }: Pick<ValidatorSet, 'total' | 'weights'>,
    finalHeight: number
  ): void {
    if (this.#agreedWeights === weights) {
      if (!weights.has(this.#lastSender))
        this.#samples[SAMPLE_LENGTH * this.agentIndex.numberOf(this.#lastSender) + CLOCK] = NaN
      return
    }
    this.#recomputeOffset(own, weights.get(self) ?? 0, { total, weights }, finalHeight)
  }

  #recomputeOffset(
    own: number,
    ownWeight: number,
    { total, weights }: Pick<ValidatorSet, 'total' | 'weights'>,
    finalHeight: number
  ): void {
    const offsets = [{ ahead: 0, weight: ownWeight }]
    let areNear = this.#isNear(0)
    const samples = this.#samples
    this.agentIndex.numbers.forEach((number, member) => {
      const base = SAMPLE_LENGTH * number
      if (!this.#hasSample(base)) return
      const weight = weights.get(member)
      if (weight === undefined) return void (samples[base + CLOCK] = NaN)
      const ahead = samples[base + AHEAD]!
      areNear &&= this.#isNear(ahead)
      if (
        Math.abs(own - samples[base + AT]!) <= SAMPLE_EXPIRY_MS &&
        samples[base + FINAL_HEIGHT]! + MAX_SAMPLE_LAG_BLOCKS >= finalHeight
      )
        offsets.push({ ahead, weight })
    })
    const isQuorum = 3 * offsets.reduce((sum, { weight }) => sum + weight, 0) > 2 * total
    if (!isQuorum && this.#hasSeenQuorum) return
    this.#hasSeenQuorum = isQuorum
    if (isQuorum && areNear) this.#agreedWeights = weights
    const median = areNear ? this.#ahead : medianOf(offsets)
    if (Math.abs(median) <= RETURN_MS) this.#ahead = 0
    else if (!this.#isNear(median)) this.#ahead = Math.abs(median) > TOLERANCE_MS ? median : 0
  }
}

/**
 * Returns the weighted median. A tie selects the lower value, so that all nodes choose the same
 * clock.
 */
function medianOf(offsets: readonly { ahead: number; weight: number }[]): number {
  const total = offsets.reduce((sum, { weight }) => sum + weight, 0)
  let weight = 0
  for (const offset of [...offsets].sort((a, b) => a.ahead - b.ahead)) {
    weight += offset.weight
    if (2 * weight >= total) return Math.round(offset.ahead)
  }
  return 0
}
