/** The arithmetic of the standings chart. */

/** Returns at most six round, whole values that span the range, in rising order. */
export function axisTicks(min: number, max: number): number[] {
  const rough = Math.max(1, (max - min) / 4)
  const magnitude = 10 ** Math.floor(Math.log10(rough))
  const step = magnitude * ([1, 2, 5].find(factor => factor * magnitude >= rough) ?? 10)
  const first = Math.floor(min / step)
  const steps = Math.max(1, Math.ceil(max / step) - first)
  return Array.from({ length: steps + 1 }, (_, i) => (first + i) * step)
}

/** Moves labels apart until they are `gap` from each other and none is beyond `limit`. */
export function spreadLabels(positions: readonly number[], gap: number, limit: number): number[] {
  const order = positions.map((_, i) => i).sort((a, b) => positions[a]! - positions[b]!)
  const spread = [...positions]
  let free = -Infinity
  for (const i of order) free = gap + (spread[i] = Math.max(spread[i]!, free))
  free = limit
  for (const i of order.toReversed()) free = (spread[i] = Math.min(spread[i]!, free)) - gap
  return spread
}

/** Picks up to `count` evenly spaced indexes of a list, including both ends. */
export function spacedIndexes(length: number, count: number): number[] {
  return [...new Set(Array.from({ length: count }, (_, i) => Math.round((i * (length - 1)) / (count - 1))))]
}
