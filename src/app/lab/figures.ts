/** Summary statistics of a run. */
import { dueAt, outcomeOf } from './compare'
import type { Trace } from './trace'

const sum = (numbers: readonly number[]): number => numbers.reduce((all, number) => all + number, 0)

export interface Figures {
  blocks: number
  /** The mean time from when a block was due until the first node finalised it. */
  wait: number
  /** The mean number of messages per final block. */
  messages: number
}

/** Returns null if no block is final yet. */
export function figuresOf(trace: Trace): Figures | null {
  const final = trace.stories.map(story => ({ ...outcomeOf(trace, story), dueAt: dueAt(trace, story) })).filter(({ finalAt }) => finalAt !== null)
  if (final.length === 0) return null
  return {
    blocks: final.length,
    wait: sum(final.map(each => each.finalAt! - each.dueAt)) / final.length,
    messages: sum(final.map(({ messages }) => messages)) / final.length
  }
}
