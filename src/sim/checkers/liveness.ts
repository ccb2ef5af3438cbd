/**
 * Checks the liveness invariants and defines their tolerances: blocks keep becoming final (L1),
 * valid transactions are included (L2), lagging nodes catch up (L3), and no step towards finality
 * waits for a timer (L4). L1 to L3 apply only after the last fault has ended, and use only which
 * blocks were finalised and when, never a node's report about itself. L4 applies only to fault-free
 * runs.
 */
import { toHex } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { transactionId } from '#core/crypto/signing'
import type { Effect } from '#node/base/messages'
import type { NodeCore } from '#node/full/nodeCore'
import { Violation } from './violation.ts'

/**
 * Grace period after the last fault, in which nodes restart, catch up and agree on a round. Slots
 * (the protocol's timeouts) grow during a stall, and return to normal in this period too.
 */
export const SETTLE_MS = 60_000
/**
 * The number of blocks within which a valid transaction from an honest sender must become final
 * (L2). Only blocks proposed after both the submission and the last fault count. The limit leaves
 * time for the sender to resubmit directly to its peers if the first copies were lost to a
 * Byzantine node's block.
 */
export const INCLUSION_HEIGHTS = 10
/**
 * How many heights an honest node may lag behind the highest height that was final one slot ago
 * (L3). The margin allows for messages in flight and for a certificate that finalises several
 * heights together.
 */
const MAX_LAG_HEIGHTS = 3
/**
 * The longest time, in slots, by which a validator may delay its vote for a block that it dislikes
 * (its taste). This maximum applies while finality lags by at most one round (R8).
 */
const MAX_TASTE_SLOTS = 7
/**
 * Number of consecutive rounds that can fail to finalise only because validators delay their votes
 * for disliked blocks. The longest allowed delay halves as finality falls behind, so it is 7, 7 and
 * 3 slots in those rounds. In the next round the limit is 1 slot, which is too short for a
 * worse-ranked block to get votes first.
 */
const TASTE_DELAYED_ROUNDS = 3

/** The authority may listen for 7 slots, wait 14 while validators reconnect, and take one for its call (R14). */
const RECOVERY_SLOTS = 22

/** The parameters of a run that determine how quickly it must finalise. */
export interface Pace {
  slotMs: number
  blockIntervalMs: number
  byzantineCount: number
  /** True if nodes delay their votes for blocks that they dislike. */
  taste: boolean
  /**
   * The duration of an inactivity leak (R12), or 0 if leaks are disabled. This time is added to the
   * longest allowed stall, because a node whose leak started earlier does not vote until its peers
   * catch up.
   */
  leakMs: number
  /** Whether keys that never return may hold seats or ranks when the faults end, so that one recovery is still due. */
  needsRecovery?: boolean
  /**
   * The worst-case number of slots until the first proposer may propose. Delays that validators add
   * to their votes are not included.
   */
  turnSlots: number
}

/**
 * Returns the worst-case duration of a round. In the worst case, all Byzantine nodes rank before
 * the first honest proposer, and every validator delays its vote for as long as the rules allow.
 * One extra slot allows for message latency.
 */
function roundMs({ slotMs, blockIntervalMs, byzantineCount, taste, turnSlots }: Pace, lag: number): number {
  const tasteSlots = taste ? Math.floor(MAX_TASTE_SLOTS / 2 ** Math.max(0, lag - 1)) : 0
  return blockIntervalMs + slotMs * 1.5 ** Math.max(0, lag - 2) * (turnSlots + byzantineCount + tasteSlots + 1)
}

/**
 * Returns the longest interval between two final blocks that still counts as live (L1). Delayed
 * votes can waste several rounds, and each Byzantine node can waste one more. The next round must
 * finalise a block. The result accounts for slots getting longer during a stall (docs/internals/protocol.md).
 */
export function maxStallMs(pace: Pace): number {
  return (
    pace.leakMs +
    (pace.needsRecovery === true ? RECOVERY_SLOTS * pace.slotMs : 0) +
    Array.from({ length: TASTE_DELAYED_ROUNDS + pace.byzantineCount + 1 }, (_, lag) => roundMs(pace, lag)).reduce(
      (sum, ms) => sum + ms,
      0
    )
  )
}

/**
 * A period in which one node finalised no block. `from` is in virtual milliseconds since the start.
 */
interface Stall {
  node: number
  from: number
  ms: number
}

/**
 * Tracks the longest time that an honest node has gone without a new final block since the network
 * healed.
 */
export class StallWatch {
  readonly healAtMs: number
  readonly #lastFinal = new Map<number, number>()
  #longest: Stall = { node: 0, from: 0, ms: 0 }

  constructor(healAtMs: number) {
    this.healAtMs = healAtMs
  }

  /** Records that a node has finalised a block. */
  final(node: number, now: number): void {
    this.#longest = this.longest([node], now)
    this.#lastFinal.set(node, now)
  }

  /** Returns the longest stall so far, including the ongoing stalls of the given nodes. */
  longest(nodes: readonly number[], now: number): Stall {
    let longest = this.#longest
    for (const node of nodes) {
      const from = Math.max(this.healAtMs, this.#lastFinal.get(node) ?? 0)
      if (now - from > longest.ms) longest = { node, from, ms: now - from }
    }
    return longest
  }
}

export interface Progress {
  pace: Pace
  /** The virtual time that has passed since the network healed. */
  msSinceHeal: number
  /** The longest stall at any honest node since the network healed. */
  silence: Stall
  /** The final height when the last fault ended. */
  finalAtHeal: number
  /**
   * The highest final height at any node one slot ago. Nodes are compared with this older value
   * because certificates take time to arrive and can finalise many heights together.
   */
  settled: number
  honest: readonly { index: number; final: number }[]
}

/**
 * @throws Violation if finality stalled or was too slow (L1), or if an honest node has not caught
 *   up (L3)
 */
export function checkLiveness({ pace, msSinceHeal, silence, finalAtHeal, settled, honest }: Progress): void {
  const seconds = (ms: number): string => (ms / 1000).toFixed(1)
  const top = Math.max(...honest.map(node => node.final))
  if (silence.ms > maxStallMs(pace))
    throw new Violation(
      'L1',
      `nothing became final at node ${silence.node} for ${seconds(silence.ms)} s from ${seconds(silence.from)} s on (final ${top})`
    )
  const due = Math.floor((msSinceHeal - SETTLE_MS - pace.leakMs) / roundMs(pace, 0))
  if (top - finalAtHeal < due)
    throw new Violation(
      'L1',
      `only ${top - finalAtHeal} heights became final in ${msSinceHeal / 1000} s after the network healed, expected at least ${due}`
    )
  if (msSinceHeal < SETTLE_MS) return
  const late = honest.find(node => settled - node.final > MAX_LAG_HEIGHTS)
  if (late !== undefined)
    throw new Violation(
      'L3',
      `node ${late.index} is at final height ${late.final}, but other nodes had reached ${settled} a slot ago`
    )
}

/**
 * Checks that an honest sender's transaction becomes final within `INCLUSION_HEIGHTS` blocks,
 * provided that it was valid when it was submitted (L2).
 */
export class InclusionWatch {
  readonly senderOf: (transaction: Transaction) => number
  readonly #waiting = new Map<
    string,
    { height: number; at: number; sender: number; nonce: number; madeSince: number }
  >()
  /** The largest number of heights that a transaction has taken to become final. */
  slowest = 0
  included = 0

  /**
   * @param senderOf returns the index of the node that signed a transaction, or -1 if no node did
   */
  constructor(senderOf: (transaction: Transaction) => number) {
    this.senderOf = senderOf
  }

  /**
   * Starts tracking a transaction that a node has submitted.
   * @param height the highest head at the time of submission
   * @param at the virtual time as Unix milliseconds
   */
  submitted(id: string, sender: number, nonce: number, height: number, at: number): void {
    this.#waiting.set(id, { height, at, sender, nonce, madeSince: 0 })
  }

  /** Stops tracking all pending transactions, so that they no longer have a deadline. */
  forget(): void {
    this.#waiting.clear()
  }

  /**
   * Processes a newly finalised block.
   * @param madeAt the block's timestamp as Unix milliseconds
   * @throws Violation (L2) if a transaction has waited too long
   */
  finalBlock(height: number, madeAt: number, transactions: readonly Transaction[]): void {
    if (this.#waiting.size === 0) return
    for (const transaction of transactions) {
      const id = toHex(transactionId(transaction))
      const since = this.#waiting.get(id)
      if (since === undefined) continue
      this.slowest = Math.max(this.slowest, height - since.height)
      this.included++
      this.#waiting.delete(id)
    }
    // A node forgets its pending transactions in a crash and may sign another with the same nonce.
    // The chain includes only one of them, so stop tracking the other.
    for (const [id, { sender, nonce }] of this.#waiting) {
      if (transactions.some(other => other.nonce === nonce && this.senderOf(other) === sender)) this.#waiting.delete(id)
    }
    for (const [id, waiting] of this.#waiting) {
      if (madeAt > waiting.at && height > waiting.height) waiting.madeSince++
      if (waiting.madeSince > INCLUSION_HEIGHTS)
        throw new Violation(
          'L2',
          `transaction ${id.slice(0, 8)} of node ${waiting.sender} was valid at height ${waiting.height} but is still not final at height ${height}`
        )
    }
  }
}

/**
 * Checks L4: in a fault-free network, no step towards finality waits for a timer. Timers may
 * trigger only proposals. Votes for the best block, certificates and finalisation must all be
 * triggered by messages. The exception is the spacetime consensus family, which announces blocks
 * early. In that family a node must vote exactly when the block is due.
 * @param effects the effects of one timer tick
 * @param now the node's estimate of the room's clock, which its timing is based on
 * @throws Violation (L4)
 */
export function checkNoTimerWait(node: number, core: NodeCore, effects: readonly Effect[], now: number): void {
  for (const effect of effects) {
    if (effect.type === 'event' && (effect.event.kind === 'notarised' || effect.event.kind === 'final'))
      throw new Violation(
        'L4',
        `node ${node}: height ${effect.event.height} became ${effect.event.kind} on a timer instead of a message`
      )
    if (effect.type !== 'store' || (effect.row.kind !== 'notarise' && effect.row.kind !== 'finalise')) continue
    const first = (core.rounds.peek(effect.row.height)?.ownNotarisations.size ?? 0) <= 1
    const entry = core.tree.get(effect.row.hash)!
    const isLate = core.rounds.timeOf(entry, core.tree.get(entry.parent)!) < now
    if (effect.row.kind === 'finalise' || (first && entry.header.rank === 0 && isLate))
      throw new Violation(
        'L4',
        `node ${node}: its vote to ${effect.row.kind} at height ${effect.row.height} waited for a timer`
      )
  }
}
