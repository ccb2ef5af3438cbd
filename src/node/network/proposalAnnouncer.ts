/**
 * Decides when this node broadcasts the blocks that it has proposed.
 *
 * Where everyone proposes at once, a round normally ends before any but the best block can get a
 * vote. In a large room the other announcements would be a quarter of all messages, so they are held
 * back and sent only if the round goes on. Each still leaves a slot before its vote time (R3), and
 * peers that ask about the round get it at any time (R7). From rules 8 nothing is held, because such
 * a block is not built until it is needed (reserveProposers.ts).
 */
import type { BlockEntry } from '#core/chain/blockTree'
import type { NodeContext } from '../base/nodeContext.ts'
import { announceOf, isReserveProposal } from './replies.ts'

/**
 * The longest hold. A round that is this late has a fault, and recovery (R14) and tentative chains
 * must find every block of it.
 */
const MAX_HOLD_SLOTS = 2

export class ProposalAnnouncer {
  readonly context: NodeContext
  /** At most one block per parent in the current round (R6). */
  #held: BlockEntry[] = []

  constructor(context: NodeContext) {
    this.context = context
  }

  /** Announces a stored block of this node, now or from `announceDue`. */
  add(entry: BlockEntry): void {
    if (this.#dueAt(entry) <= this.context.now) this.#announce(entry)
    else this.#held.push(entry)
  }

  /**
   * Announces the held blocks that are due, and forgets those whose round has ended.
   * @returns when to call again
   */
  announceDue(now: number): number {
    if (this.#held.length === 0) return Infinity
    const { rounds, tree } = this.context
    const open = this.#held.filter(entry => entry.height >= rounds.round && tree.get(entry.hash) !== undefined)
    this.#held = open.filter(entry => this.#dueAt(entry) > now)
    for (const entry of open) if (!this.#held.includes(entry)) this.#announce(entry)
    return Math.min(...this.#held.map(entry => this.#dueAt(entry)))
  }

  #dueAt(entry: BlockEntry): number {
    const { rounds, tree } = this.context
    if (rounds.savesTraffic || rounds.proposesAlways || !isReserveProposal(tree, rounds, entry)) return 0
    const parent = tree.get(entry.parent)!
    return rounds.startOf(parent) + Math.min(entry.header.rank - 1, MAX_HOLD_SLOTS) * parent.state!.config.slotMs
  }

  #announce(entry: BlockEntry): void {
    const { context } = this
    context.publish('announce', 'announce', announceOf(context.tree, context.rounds, entry, false))
  }
}
