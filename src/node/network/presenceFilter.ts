/**
 * Selects the presence messages that the authority of a large room forwards.
 *
 * Every node sends one each second slot however slow the blocks are, so their copies would limit the
 * size of a room at any pace. Only the authority needs them all, to detect silence (R14), and it is
 * normally the relay. The other nodes count an agent as present for more than a block interval, so
 * one message per interval is enough for them while blocks are punctual.
 */
import type { NodeContext } from '../base/nodeContext.ts'
import { AgentTimes } from '../base/agentIndex.ts'

/** The longest wait for the next message to forward. `RoomClock` uses a sample for 30 s. */
const MAX_SPACING_MS = 12_000
/**
 * Every message is forwarded once the next block is this many slots late. Nodes have then heard from
 * everyone by the time that the round stalls, and can name the missing validators.
 */
const LATE_SLOTS = 4
/**
 * From rules 8, even a late round forwards only every second message. They are most of what an
 * overloaded room sends, and half of them still keep every agent present.
 */
const MIN_SPACING_SLOTS = 3

export class PresenceFilter {
  readonly context: NodeContext
  #forwardedAt: AgentTimes

  constructor(context: NodeContext) {
    this.context = context
    this.#forwardedAt = new AgentTimes(context.lastSeen.agentIndex)
  }

  /** Lets each agent's next message pass, so that a new peer soon knows who is present. */
  reset(): void {
    this.#forwardedAt = new AgentTimes(this.context.lastSeen.agentIndex)
  }

  /** Decides whether to forward a presence message of this agent (hex key), and remembers it if so. */
  passes(sender: string, now: number): boolean {
    const { rounds, tree } = this.context
    if (!rounds.isLargeRoom(rounds.round)) return true
    const { slotMs } = tree.final.state!.config
    const { intervalMs } = rounds
    const isLate = now >= tree.final.header.timestamp + intervalMs + LATE_SLOTS * slotMs
    // Room time may have stepped back since the last message.
    const ageMs = Math.abs(now - this.#forwardedAt.get(sender))
    if (!isLate && ageMs < Math.min(intervalMs - slotMs, MAX_SPACING_MS)) return false
    if (rounds.savesTraffic && ageMs < MIN_SPACING_SLOTS * slotMs) return false
    this.#forwardedAt.set(sender, now)
    return true
  }
}
