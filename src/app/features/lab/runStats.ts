/** Summary statistics of a run. */
import { dueAt, outcomeOf } from './runDifference'
import type { Trace } from './trace'

const sum = (numbers: readonly number[]): number => numbers.reduce((all, number) => all + number, 0)

export interface RunStats {
  blocks: number
  /** The mean time from when a block was due until the first node finalised it. */
  finalityMs: number
  /** The mean number of messages per final block. */
  messages: number
}

/** Returns null if no block is final yet. */
export function statsOf(trace: Trace): RunStats | null {
  const final = trace.timelines
    .map(timeline => ({ ...outcomeOf(trace, timeline), dueAt: dueAt(trace, timeline) }))
    .filter(({ finalAt }) => finalAt !== null)
  if (final.length === 0) return null
  return {
    blocks: final.length,
    finalityMs: sum(final.map(each => each.finalAt! - each.dueAt)) / final.length,
    messages: sum(final.map(({ messages }) => messages)) / final.length
  }
}
