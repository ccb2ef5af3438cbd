/**
 * An anchor is the word of the network's authority that a block is final and who validates from the
 * next height on. A transaction carries it into a later block. Until such a block is final, states
 * still name the old sets, and the nodes that took the anchor have to know the new one by themselves.
 */
import type { BlockEntry } from '../chain/blockTree'
import type { ValidatorEntry } from '../schema'
import { validatorSet } from '../state/worldState'
import type { ValidatorSet } from '../state/worldState'

export interface Anchor {
  readonly validators: readonly ValidatorEntry[]
  /** Whether a block carries this anchor. */
  readonly isIn: (entry: BlockEntry) => boolean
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
   * R15: whether this branch above the final block carries the anchor. Votes do not say by which set
   * they are meant: whoever follows the branch has met the anchor before it can count them by an old one.
   */
  isOn(branch: () => readonly BlockEntry[]): boolean {
    const anchor = this.#anchor
    return anchor === null || branch().some(anchor.isIn)
  }

  /** The sets that a new final block decides: those of its state, or the anchor's in place of each. */
  setsAfter(final: BlockEntry): readonly ValidatorSet[] {
    if (this.#anchor?.isIn(final) === true) this.#anchor = null
    const { sets } = final.state!
    const anchor = this.#anchor
    return anchor === null ? sets : sets.map(({ epoch }) => validatorSet(epoch, anchor.validators))
  }
}
