/** Summary statistics of a run. */
import { dueAt, outcomeOf } from './runDifference.ts'
import type { HeightOutcome } from './runDifference.ts'
import type { Trace } from './trace.ts'

/**
 * A run has halted if it ends with a block that is overdue by this many block intervals, and by at
 * least `MIN_HALT_MS`. Runs that continue with backup proposers or split votes wait less.
 */
const HALT_INTERVALS = 3
const MIN_HALT_MS = 6000

const sum = (numbers: readonly number[]): number => numbers.reduce((all, number) => all + number, 0)

export interface BlockOutcome extends HeightOutcome {
  height: number
  dueAt: number
  /** Whether nodes finalised different blocks at this height. */
  isForked: boolean
}

export interface Halt {
  /** When the last block became final, or 0 if none did. */
  since: number
  /** The first height that is not final, and when it was due. */
  height: number
  dueAt: number
}

/** A safety violation: two different blocks are final at one height. */
export interface Fork {
  at: number
  height: number
}

export interface RunStats {
  blocks: number
  /**
   * The mean time from when a block was due until the first node finalised it. A block that is
   * overdue at the end of the run counts with its wait so far, so the mean of a halted run is a
   * lower bound and must not be shown as a measurement.
   */
  finalityMs: number
  /** The mean number of messages per final block, including those for overdue blocks. */
  messages: number
  halt: Halt | null
  fork: Fork | null
}

/** Returns the outcome of every height that has a proposal, in order. */
export const blocksOf = (trace: Trace): BlockOutcome[] =>
  trace.timelines
    .filter(({ height }) => height > 0)
    .map(timeline => ({
      ...outcomeOf(trace, timeline),
      height: timeline.height,
      dueAt: dueAt(trace, timeline),
      isForked: new Set([...timeline.final.values()].map(({ block }) => block)).size > 1
    }))

/** Returns the block that the nodes are waiting for at the end of the run, proposed or not. */
export function awaitedBlock(trace: Trace, until = trace.until): Halt {
  const finalAt = ({ final }: Trace['timelines'][number]) => Math.min(...[...final.values()].map(({ at }) => at))
  const last = trace.timelines.findLast(timeline => finalAt(timeline) <= until)
  const height = (last?.height ?? 0) + 1
  const next = trace.heights.get(height)
  const since = last === undefined ? 0 : finalAt(last)
  const due =
    next === undefined ? (last === undefined ? 0 : dueAt(trace, last)) + trace.room.intervalMs : dueAt(trace, next)
  return { since, height, dueAt: Math.max(since, due) }
}

/** Returns null if blocks are still becoming final at `until`, by default the end of the run. */
export function haltOf(trace: Trace, until = trace.until): Halt | null {
  const awaited = awaitedBlock(trace, until)
  return until - awaited.dueAt >= Math.max(MIN_HALT_MS, HALT_INTERVALS * trace.room.intervalMs) ? awaited : null
}

/** Returns the first safety violation, or null. */
export function forkOf({ broken }: Trace): Fork | null {
  // A run may end before the second block is recorded as final, so only the checker has the height.
  return broken?.isFork === true ? { at: broken.at, height: Number(/height (\d+)/.exec(broken.text)?.[1]) } : null
}

/** Returns null if no block is final yet. Use `haltOf` to tell whether such a run has halted. */
export function statsOf(trace: Trace): RunStats | null {
  const all = blocksOf(trace)
  const final = all.filter(({ finalAt }) => finalAt !== null)
  if (final.length === 0) return null
  const times = final.map(each => each.finalAt! - each.dueAt)
  const longest = Math.max(...times)
  const halt = haltOf(trace)
  const overdue = all.filter(each => each.finalAt === null && (halt !== null || trace.until - each.dueAt > longest))
  const waits = halt !== null && overdue.length === 0 ? [halt] : overdue
  return {
    blocks: final.length,
    finalityMs: (sum(times) + sum(waits.map(each => trace.until - each.dueAt))) / (final.length + waits.length),
    messages: sum([...final, ...overdue].map(({ messages }) => messages)) / final.length,
    halt,
    fork: forkOf(trace)
  }
}
