/**
 * Tracks the validator sets that final blocks have decided (R9). The state of a final block fixes
 * each set a few epochs before it takes effect, so a validator never votes in an epoch whose set
 * could still change.
 */
import { RETAINED_EPOCHS } from '../limits.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { epochOf } from './validatorSet.ts'

export class DecidedSets {
  readonly epochLength: number
  readonly #byEpoch = new Map<number, ValidatorSet>()

  constructor(epochLength: number) {
    this.epochLength = epochLength
  }

  /**
   * Returns the validator set for a height. Returns null if the block that decides the set is not
   * yet final on this node.
   */
  at(height: number): ValidatorSet | null {
    return this.#byEpoch.get(epochOf(height, this.epochLength)) ?? null
  }

  /**
   * Records the sets decided by a new final block and discards those of old epochs.
   * @param sets The set of the current epoch, followed by those of the next epochs.
   */
  learn(sets: readonly ValidatorSet[]): void {
    for (const set of sets) this.#byEpoch.set(set.epoch, set)
    for (const epoch of this.#byEpoch.keys()) if (epoch + RETAINED_EPOCHS < sets[0]!.epoch) this.#byEpoch.delete(epoch)
  }

  clear(): void {
    this.#byEpoch.clear()
  }
}
