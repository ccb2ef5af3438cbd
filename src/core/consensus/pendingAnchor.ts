/**
 * A recovery checkpoint (anchor) is the authority's signed statement that a block is final and that
 * a new set validates from the next height. A later block carries it as a transaction. Until that
 * block is final, the state still names the old sets, so nodes track the new set here.
 */
import type { BlockEntry } from '../chain/blockTree'
import type { ValidatorEntry } from '../schema'
import { validatorSet } from '../state/worldState'
import type { ValidatorSet } from '../state/worldState'

export interface Anchor {
  readonly validators: readonly ValidatorEntry[]
  /** Returns whether a block contains this checkpoint's transaction. */
  readonly isCarriedBy: (entry: BlockEntry) => boolean
}

export class PendingAnchor {
  #anchor: Anchor | null = null

  take(anchor: Anchor): void {
    this.#anchor = anchor
  }

  drop(): void {
    this.#anchor = null
  }

  /**
   * Returns whether this unfinalised branch carries the pending checkpoint, or none is pending
   * (R15). Votes do not name their set, so this rule ensures that a node following the branch
   * learns of the checkpoint before it could count the votes against an old set.
   */
  isOnBranch(branch: () => readonly BlockEntry[]): boolean {
    const anchor = this.#anchor
    return anchor === null || branch().some(anchor.isCarriedBy)
  }

  /**
   * Returns the sets decided by a new final block. While a checkpoint is pending, its set replaces
   * each of those in the block's state.
   */
  setsAfter(final: BlockEntry): readonly ValidatorSet[] {
    if (this.#anchor?.isCarriedBy(final) === true) this.#anchor = null
    const { sets } = final.state!
    const anchor = this.#anchor
    return anchor === null ? sets : sets.map(({ epoch }) => validatorSet(epoch, anchor.validators))
  }
}
