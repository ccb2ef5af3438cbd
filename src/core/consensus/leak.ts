/**
 * The inactivity leak (R12), which lets a room without an authority resume when more than a third
 * of its voting weight never returns.
 * Without a quorum, nodes build a tentative chain. Once it has grown by `leakAfter` heights,
 * further votes are counted against the validator set in that branch's own state. That set no
 * longer includes the members that were inactive on the branch.
 */
import { fromHex } from '../encoding/bytes'
import type { BlockEntry, BlockTree } from '../chain/blockTree'
import { AGENT_LEFT } from '../schema'
import type { ValidatorSet, WorldState } from '../state/worldState'

/**
 * A leak starts at a block only when this many tentative blocks are built on it. By then every
 * connected node has received the block.
 */
const LEAK_DEPTH_BLOCKS = 2
/**
 * Tolerance for the height at which a leak starts. Nodes can disagree on it when one knows of more
 * final blocks than another, or when a certificate from before the stall arrives late.
 */
const LEAK_SLACK_HEIGHTS = 8

export class Leak {
  /**
   * The height at which the current leak started, or 0 if there is none. Tentative blocks of this
   * height are accepted as parents until a higher block is final.
   */
  #height = 0
  /**
   * The node signs nothing below this height, because it has started to vote with the reduced
   * validator set of a leak.
   */
  #closedBelow = 0

  /** @param bestFirst Compares blocks of the same height. */
  constructor(
    readonly tree: BlockTree,
    readonly bestFirst: (a: BlockEntry, b: BlockEntry) => number
  ) {}

  /**
   * The number of heights without a final block after which a leak starts, or 0 if the leak is
   * disabled.
   */
  get after(): number {
    return this.tree.rules.genesis.leakAfter
  }

  get height(): number {
    return this.#height
  }

  hasClosed(height: number): boolean {
    return height < this.#closedBelow
  }

  /**
   * Permanently stops this node from voting below a height. After a crash, the limit is restored
   * from the stored votes that were cast during the leak.
   */
  closeBelow(height: number): void {
    this.#closedBelow = Math.max(this.#closedBelow, height)
  }

  /**
   * Returns the set against which votes for this block are counted, taken from its parent's state.
   */
  setFor(height: number, hash: string): ValidatorSet | null {
    const entry = this.tree.get(hash)
    const parent = entry === undefined ? undefined : this.tree.get(entry.parent)
    return parent === undefined ? this.setAt(height) : this.#setOn(parent)
  }

  /**
   * Returns the validator set of a height when no specific block is given. It is read from the
   * state of the best available parent.
   */
  setAt(height: number): ValidatorSet | null {
    if (this.after === 0) return null
    const best = this.parentsAt(height - 1)[0]
    return best === undefined ? null : this.#setOn(best)
  }

  /**
   * Returns, best first, the blocks of this height whose own state may supply the validator set for
   * their children.
   */
  parentsAt(height: number): BlockEntry[] {
    return this.tree
      .at(height)
      .filter(entry => this.#setOn(entry) !== null)
      .sort(this.bestFirst)
  }

  /**
   * Returns the validator set that votes on this block's children, or null if a leak cannot start
   * at this block.
   * The block must be `leakAfter` heights above the final block, less `LEAK_SLACK_HEIGHTS`. The set
   * must also hold more than half of the last decided set's weight, so that only one side of a
   * partition can continue. Members that left explicitly on this branch do not count towards that
   * weight. Older rule versions require only a third.
   */
  #setOn(parent: BlockEntry): ValidatorSet | null {
    const { final } = this.tree
    if (this.after === 0 || parent.height < final.height + this.after - LEAK_SLACK_HEIGHTS) return null
    const state = this.tree.stateOf(parent)
    if (state === null) return null
    const set = state.currentSet
    const last = final.state!.currentSet
    const retainedWeight = [...set.weights.keys()].reduce((sum, member) => sum + (last.weights.get(member) ?? 0), 0)
    const isEnough = state.knowsLeaving
      ? 2 * retainedWeight > last.total - leftWeight(state, last)
      : 3 * retainedWeight >= last.total
    return isEnough ? set : null
  }

  /**
   * Returns the greatest height at which a leak can start on the tentative chain with this head, or
   * null if the chain is too short.
   */
  heightUnder(head: BlockEntry): number | null {
    const { final } = this.tree
    const periods = Math.floor((head.height - LEAK_DEPTH_BLOCKS - final.height) / this.after)
    return periods > 0 ? final.height + periods * this.after : null
  }

  /**
   * Starts a leak and permanently abandons all rounds up to this height.
   * @returns The set for the next round, or null, with nothing changed, if too little weight
   *   remains.
   */
  begin(height: number): ValidatorSet | null {
    const set = this.setAt(height + 1)
    if (set === null) return null
    this.closeBelow(height + 1)
    this.#height = height
    return set
  }

  /** Ends the leak once a block above its height is final. */
  endBelow(final: number): void {
    if (this.#height < final) this.#height = 0
  }
}

/** Returns the weight of the set's members that have explicitly left on this branch. */
function leftWeight(state: WorldState, { weights }: ValidatorSet): number {
  let left = 0
  for (const [member, weight] of weights) if (state.agent(fromHex(member)!)?.status === AGENT_LEFT) left += weight
  return left
}
