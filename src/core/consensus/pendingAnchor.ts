/**
 * Tracks a recovery checkpoint (anchor) that is not yet recorded in a final block. A checkpoint is
 * a signed statement by the room's authority. It declares a block final and names a new validator
 * set for the next height. A later block carries the checkpoint as a transaction. Until that block
 * is final, the state still names the old validator sets, so nodes track the new set here.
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
   * Returns whether this unfinalised branch contains the pending recovery checkpoint (R15). Returns
   * true if no checkpoint is pending.
   * Votes do not say which validator set they belong to. A node must therefore learn of the
   * checkpoint from the branch, or it could count the votes against the old set.
   */
  isOnBranch(branch: () => readonly BlockEntry[]): boolean {
    const anchor = this.#anchor
    return anchor === null || branch().some(anchor.isCarriedBy)
  }

  /**
   * Returns the validator sets decided by a new final block. While a checkpoint is pending, the
   * checkpoint's set replaces all sets in the block's state.
   */
  setsAfter(final: BlockEntry): readonly ValidatorSet[] {
    if (this.#anchor?.isCarriedBy(final) === true) this.#anchor = null
    const { sets } = final.state!
    const anchor = this.#anchor
    return anchor === null ? sets : sets.map(({ epoch }) => validatorSet(epoch, anchor.validators))
  }
}
