import type { ValidatorSet } from '#core/state/worldState'

/** Returns the combined weight of the validators that `counts` selects. */
export function weightOf({ weights }: ValidatorSet, counts: (validator: string) => boolean): number {
  let sum = 0
  for (const [validator, weight] of weights) if (counts(validator)) sum += weight
  return sum
}
