/**
 * Timestamp rules for families whose blocks fall on a fixed time grid (R10). The valid timestamps
 * follow from the parent state alone, so the proposer and the validators agree on them.
 */
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import type { Header } from '../schema.ts'
import type { WorldState } from '../state/worldState.ts'

/**
 * Returns the latest grid point at or before `time`. Rounding down gives all honest proposers of a
 * round the same timestamp.
 */
export function gridFloor(origin: number, intervalMs: number, time: number): number {
  return origin + Math.floor((time - origin) / intervalMs) * intervalMs
}

/**
 * Returns the spacing of valid timestamps for the block after `parent`. A
 * scheduled shorter block interval applies immediately instead of at the start of its epoch.
 * Different branches may use different intervals, because ranks, votes and validator sets do not
 * depend on the interval.
 */
function effectivePeriodMs(parent: WorldState, intervalMs: number): number {
  if (!parent.features.promptPace) return intervalMs
  return Math.min(intervalMs, parent.scheduled?.config.blockIntervalMs ?? intervalMs)
}

/**
 * Returns the minimum time between a parent block and its child. This matters only after a change
 * of block interval, when the parent's timestamp may lie between two grid points. The
 * minimum is one slot, which leaves time to deliver the parent and vote on it. The
 * child then takes the next grid point.
 */
function minGapMs(parent: WorldState, periodMs: number): number {
  if (!parent.features.promptPace) return periodMs
  return Math.min(periodMs, parent.config.slotMs)
}

/**
 * Returns the earliest timestamp that a child of `parent` may have. The child's round starts then.
 */
export function firstGridTimestamp(origin: number, intervalMs: number, parent: WorldState): number {
  const periodMs = effectivePeriodMs(parent, intervalMs)
  return gridFloor(origin, periodMs, parent.timestamp + minGapMs(parent, periodMs) + periodMs - 1)
}

/**
 * Returns the timestamp for a block proposed at `now`. This is the first grid point after the
 * parent, or the current grid point if the chain has been idle.
 */
export function gridTimestamp(origin: number, intervalMs: number, parent: WorldState, now: number): number {
  return Math.max(
    firstGridTimestamp(origin, intervalMs, parent),
    gridFloor(origin, effectivePeriodMs(parent, intervalMs), now)
  )
}

export function checkGridTimestamp(
  origin: number,
  intervalMs: number,
  parent: WorldState,
  header: Header
): Failure | null {
  const periodMs = effectivePeriodMs(parent, intervalMs)
  if (header.timestamp < parent.timestamp + minGapMs(parent, periodMs))
    return fail('too-early', 'the block’s timestamp is too soon after its parent’s')
  return (header.timestamp - origin) % periodMs === 0
    ? null
    : fail('off-grid', 'the block’s timestamp is not at the start of a period')
}
