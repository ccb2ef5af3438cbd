/**
 * The inactivity leak (R12), which lets a room resume without an authority when more than a third
 * of its weight never returns. Once a tentative chain has grown by `leakAfter` heights, votes above
 * it are counted against the set in that branch's own state, which no longer includes the members
 * that were inactive on the branch.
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
   * The height whose tentative blocks are accepted as parents until a higher block is final, or 0
   * if no leak is in progress.
   */
  #height = 0
  /** The node signs nothing below this height, because it now votes under a branch's own set. */
  #closedBelow = 0

  /** @param bestFirst Compares blocks of the same height. */
  constructor(
    readonly tree: BlockTree,
    readonly bestFirst: (a: BlockEntry, b: BlockEntry) => number
  ) {}

  /**
   * The number of heights between the newest final block and a leak, or 0 if the leak is disabled.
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
   * Returns the set for a height without a specific block, taken from the best available parent.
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
   * Returns the set that votes on this block's children, or null if the branch may not leak here.
   *
   * The block must be `leakAfter` heights above the final block, less the tolerance. The set must
   * also hold more than half of the last decided set's weight, excluding members that left
   * explicitly on this branch, so that two sides of a partition cannot both continue. Older rule
   * versions require only a third.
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
   * Returns the greatest height at which the tentative chain with this head may leak, or null if
   * the chain is too short.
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
