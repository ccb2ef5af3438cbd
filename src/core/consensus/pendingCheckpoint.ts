/**
 * Tracks a recovery checkpoint that is not yet recorded in a final block. A checkpoint is
 * a signed statement by the room's authority. It declares a block final and names a new validator
 * set for the next height. A later block carries the checkpoint as a transaction. Until that block
 * is final, the state still names the old validator sets, so nodes track the new set here.
 */
import type { BlockEntry } from '../chain/blockTree.ts'
import type { ValidatorEntry } from '../schema.ts'
import { validatorSet } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'

export interface RecoveryCheckpoint {
  readonly validators: readonly ValidatorEntry[]
  /** Returns whether a block contains this checkpoint's transaction. */
  readonly isCarriedBy: (entry: BlockEntry) => boolean
}

export class PendingCheckpoint {
  #checkpoint: RecoveryCheckpoint | null = null

  take(checkpoint: RecoveryCheckpoint): void {
    this.#checkpoint = checkpoint
  }

  get isPending(): boolean {
    return this.#checkpoint !== null
  }

  drop(): void {
    this.#checkpoint = null
  }

  /**
   * Returns whether this unfinalised branch contains the pending recovery checkpoint (R15). Returns
   * true if no checkpoint is pending.
   * Votes do not say which validator set they belong to. A node must therefore learn of the
   * checkpoint from the branch, or it could count the votes against the old set.
   */
  isOnBranch(branch: () => readonly BlockEntry[]): boolean {
    const checkpoint = this.#checkpoint
    return checkpoint === null || branch().some(checkpoint.isCarriedBy)
  }

  /**
   * Returns the validator sets decided by a new final block. While a checkpoint is pending, the
   * checkpoint's set replaces all sets in the block's state.
   */
  setsAfter(final: BlockEntry): readonly ValidatorSet[] {
    if (this.#checkpoint?.isCarriedBy(final) === true) this.#checkpoint = null
    const { sets } = final.state!
    const checkpoint = this.#checkpoint
    return checkpoint === null ? sets : sets.map(({ epoch }) => validatorSet(epoch, checkpoint.validators))
  }
}
