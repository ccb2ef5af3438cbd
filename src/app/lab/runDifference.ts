/** The outcome of each height in a run, and how the outcomes of two runs differ. */
import { FINAL_VOTE } from './moment.ts'
import type { HeightTimeline, Trace } from './trace.ts'

/**
 * A difference is notable if it is at least this fraction of the largest one. A fault often shifts
 * one block by a few milliseconds before it holds up another for a second.
 */
const NOTABLE_FRACTION = 0.5

/** The outcome of one height in the run before a change and in the run after it. */
export interface HeightComparison {
  height: number
  before: HeightOutcome
  now: HeightOutcome
}

export interface HeightOutcome {
  /** When the first node finalised the block, or null if no node has done so within the trace. */
  finalAt: number | null
  /** The node that proposed the final block. */
  proposer: number | null
  messages: number
}

/** The families whose rounds start exactly at the multiples of the block interval. */
const FIXED_ROUND_FAMILIES = new Set(['midnight', 'chaos'])

/**
 * Returns the time at which a block was due at this height. This is earlier than the first proposal
 * if the first-ranked proposer stayed silent.
 */
export function dueAt({ heights, room }: Trace, { height, proposedAt }: HeightTimeline): number {
  const before = heights.get(height - 1)
  const due =
    height <= 1 || before === undefined ? proposedAt : Math.min(proposedAt, before.proposedAt + room.intervalMs)
  // The previous proposal may have been late too, which must not shorten this block's wait.
  const intoRound = due % room.intervalMs
  // The trial of a flawed rule lists no families, and may time its rounds in its own way.
  const hasFixedRounds = room.families.length > 0 && FIXED_ROUND_FAMILIES.has(room.rules.family)
  return hasFixedRounds && intoRound > room.wayMs ? due - intoRound : due
}

const NO_OUTCOME: HeightOutcome = { finalAt: null, proposer: null, messages: 0 }

export function outcomeOf(trace: Trace, timeline: HeightTimeline | undefined): HeightOutcome {
  if (timeline === undefined) return NO_OUTCOME
  const reached = [...timeline.final.values()].sort((a, b) => a.at - b.at)[0]
  const { height, kind } = trace.messages
  let messages = 0
  for (let i = timeline.firstMessage; i < trace.length && height[i]! <= timeline.height + 2; i++)
    if (height[i] === timeline.height && kind[i]! <= FINAL_VOTE) messages++
  return {
    finalAt: reached?.at ?? null,
    proposer: reached === undefined ? null : trace.blocks[reached.block]!.proposer,
    messages
  }
}

/** Compares one height over the period that both traces cover. */
export function compareHeight(before: Trace, now: Trace, height: number): HeightComparison {
  const outcome = (trace: Trace): HeightOutcome => {
    const whole = outcomeOf(trace, trace.heights.get(height))
    return (whole.finalAt ?? 0) > Math.min(before.until, now.until)
      ? { ...whole, finalAt: null, proposer: null }
      : whole
  }
  return { height, before: outcome(before), now: outcome(now) }
}

/** Compares every height that is final in at least one of the runs. */
export function compareHeights(before: Trace, now: Trace): HeightComparison[] {
  const top = Math.max(0, ...before.heights.keys(), ...now.heights.keys())
  return Array.from({ length: top }, (_, i) => compareHeight(before, now, i + 1)).filter(
    each => each.before.finalAt !== null || each.now.finalAt !== null
  )
}

/**
 * Returns the first height whose time of finality differs notably or, if no time differs, the first
 * whose proposer does. Returns null if the same blocks become final at the same times.
 */
export function differenceOf(before: Trace, now: Trace): HeightComparison | null {
  const heights = compareHeights(before, now)
  const end = Math.min(before.until, now.until) + 1
  const shift = (each: HeightComparison) => Math.abs((each.now.finalAt ?? end) - (each.before.finalAt ?? end))
  const largest = Math.max(0, ...heights.map(shift))
  const isNotable = (each: HeightComparison) =>
    largest > 0 ? shift(each) >= NOTABLE_FRACTION * largest : each.before.proposer !== each.now.proposer
  return heights.find(isNotable) ?? null
}
