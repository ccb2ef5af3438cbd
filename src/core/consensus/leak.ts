/**
 * The inactivity leak (R12). It lets a room without an administrator (authority) resume when more
 * than a third of the voting weight never returns.
 * Without a quorum, nodes build a provisional (tentative) chain. Once that chain has grown by
 * `leakAfter` heights, votes are counted against the validator set in the chain's own state. That
 * set no longer includes the members that were inactive on the chain.
 */
import { fromHex } from '../encoding/bytes.ts'
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import { AGENT_LEFT } from '../schema.ts'
import type { ValidatorSet, WorldState } from '../state/worldState.ts'

/**
 * The number of provisional (tentative) blocks that must be built on a block before an inactivity
 * leak can start at that block. By then every connected node has received the block.
 */
const LEAK_DEPTH_BLOCKS = 2
/**
 * The number of heights by which nodes may disagree on where an inactivity leak starts. They can
 * disagree when one node knows more final blocks than another, or when a certificate from before
 * the stall arrives late.
 */
const LEAK_SLACK_HEIGHTS = 8

export class Leak {
  readonly tree: BlockTree
  readonly bestFirst: (a: BlockEntry, b: BlockEntry) => number
  /**
   * The height at which the current inactivity leak started, or 0 if there is none. Blocks of this
   * height may serve as parents without a certificate, until a higher block is final.
   */
  #height = 0
  /**
   * The lowest height at which this node may still sign. The node gives up lower heights when it
   * starts to vote with the reduced validator set of an inactivity leak.
   */
  #closedBelow = 0

  /** @param bestFirst Compares blocks of the same height. */
  constructor(tree: BlockTree, bestFirst: (a: BlockEntry, b: BlockEntry) => number) {
    this.tree = tree
    this.bestFirst = bestFirst
  }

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
   * Returns the validator set against which votes for this block are counted. The set comes from
   * the state of the block's parent.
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
   * Returns the blocks of this height that may serve as parents during an inactivity leak, best
   * first. Each one's own state supplies the validator set for its children.
   */
  parentsAt(height: number): BlockEntry[] {
    return this.tree
      .at(height)
      .filter(entry => this.#setOn(entry) !== null)
      .sort(this.bestFirst)
  }

  /**
   * Returns the validator set that votes on this block's children, or null if an inactivity leak
   * cannot start at this block. A leak has two conditions:
   * - The block is at least `leakAfter` − `LEAK_SLACK_HEIGHTS` heights above the final block.
   * - The set's members hold more than half of the weight of the final block's set, so that only
   *   one side of a partition can continue. Members that announced their departure on this branch
   *   are left out of that total. Rules version 3 instead requires a third of the full weight.
   */
  #setOn(parent: BlockEntry): ValidatorSet | null {
    const { final } = this.tree
    if (this.after === 0 || parent.height < final.height + this.after - LEAK_SLACK_HEIGHTS) return null
    const state = this.tree.stateOf(parent)
    if (state === null) return null
    const set = state.currentSet
    const last = final.state!.currentSet
    const retainedWeight = [...set.weights.keys()].reduce((sum, member) => sum + (last.weights.get(member) ?? 0), 0)
    if (!state.features.majorityLeak) return 3 * retainedWeight >= last.total ? set : null
    return 2 * retainedWeight > last.total - leftWeight(state, last) ? set : null
  }

  /**
   * Returns the greatest height at which an inactivity leak can start on the uncertified chain that
   * ends at `head`. Returns null if that chain is too short.
   */
  heightUnder(head: BlockEntry): number | null {
    const { final } = this.tree
    const periods = Math.floor((head.height - LEAK_DEPTH_BLOCKS - final.height) / this.after)
    return periods > 0 ? final.height + periods * this.after : null
  }

  /**
   * Starts an inactivity leak and permanently abandons all rounds up to this height.
   * @returns The validator set for the next round. If too little voting weight remains, it returns
   *   null and changes nothing.
   */
  begin(height: number): ValidatorSet | null {
    const set = this.setAt(height + 1)
    if (set === null) return null
    this.closeBelow(height + 1)
    this.#height = height
    return set
  }

  /** Ends the inactivity leak once a block above the leak's starting height is final. */
  endBelow(final: number): void {
    if (this.#height < final) this.#height = 0
  }
}

/**
 * Returns the total weight of the validators in this set that have announced on this branch that
 * they are leaving.
 */
function leftWeight(state: WorldState, { weights }: ValidatorSet): number {
  let left = 0
  for (const [member, weight] of weights) if (state.agent(fromHex(member)!)?.status === AGENT_LEFT) left += weight
  return left
}
