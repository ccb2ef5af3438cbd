/** Lays out one run's blocks and waits along a row so that none of them overlap. */
import { awaitedBlock, blocksOf, forkOf, haltOf } from '../runStats.ts'
import type { Trace } from '../trace.ts'
import type { Period } from './sharedAxis.ts'

/** A block is late if it needs longer than this to become final. It is one proposer's time slot. */
export const LATE_MS = 1200
/** The width of a chip that shows both its proposer and its height. */
export const FULL_CHIP_PX = 50
/** The space between neighbouring chips, and the width of the narrowest chip. */
const GAP_PX = 2
const MIN_CHIP_PX = 3
/** This fraction of the chips may be narrower than the others, or merged with a neighbour. */
const CROWDED_FRACTION = 0.2

interface Span {
  left: number
  width: number
}

/** One final block, or several that became final together. It ends where they became final. */
export interface Chip extends Span {
  firstHeight: number
  lastHeight: number
  proposer: number
  finalAt: number
  isForked: boolean
}

export interface Wait extends Span {
  ms: number
  isHalt: boolean
}

/** Returns the periods in which the nodes waited for a late block. */
export function waitsOf(trace: Trace): Period[] {
  const waits: Period[] = []
  const add = (from: number, to: number) => to - from > LATE_MS && waits.push({ from, to })
  let previous = 0
  for (const { dueAt, finalAt } of blocksOf(trace)) {
    if (finalAt === null) continue
    add(Math.max(previous, dueAt), finalAt)
    previous = Math.max(previous, finalAt)
  }
  add(awaitedBlock(trace).dueAt, trace.until)
  return waits
}

/**
 * @param x converts a time to pixels
 * @param chipPx the usual width of a chip
 */
export function layOutRow(trace: Trace, x: (time: number) => number, chipPx: number): { chips: Chip[]; waits: Wait[] } {
  const chips: Chip[] = []
  const forkHeight = forkOf(trace)?.height
  const endOf = (chip: Span | undefined) => (chip === undefined ? 0 : chip.left + chip.width + GAP_PX)
  for (const { height, dueAt, finalAt, proposer, ...block } of blocksOf(trace)) {
    if (finalAt === null) continue
    const last = chips.at(-1)
    const right = x(finalAt)
    const isForked = block.isForked || height === forkHeight
    if (last !== undefined && right - endOf(last) < Math.max(MIN_CHIP_PX, 0.6 * chipPx)) {
      const end = Math.max(right, last.left + last.width)
      last.left = Math.max(endOf(chips.at(-2)), Math.min(last.left, end - 1.2 * chipPx))
      Object.assign(last, { width: end - last.left, lastHeight: height, finalAt, isForked: last.isForked || isForked })
      continue
    }
    const left = Math.max(endOf(last), Math.min(right - chipPx, finalAt - dueAt > LATE_MS ? right : x(dueAt)))
    chips.push({
      left,
      width: right - left,
      firstHeight: height,
      lastHeight: height,
      proposer: proposer!,
      finalAt,
      isForked
    })
  }
  const hasHalted = haltOf(trace) !== null
  const waits = waitsOf(trace).map(({ from, to }) => {
    const left = Math.max(x(from), endOf(chips.findLast(({ finalAt }) => finalAt <= from)))
    const next = chips.find(({ finalAt }) => finalAt >= to)
    const width = (next === undefined ? x(to) : next.left - GAP_PX) - left
    return { left, width, ms: to - from, isHalt: hasHalted && next === undefined }
  })
  return { chips, waits: waits.filter(({ width }) => width >= MIN_CHIP_PX) }
}

/** Returns a chip width that fits between most neighbouring blocks of these runs. */
export function chipWidthFor(traces: readonly Trace[], x: (time: number) => number): number {
  const distances = traces
    .flatMap(trace => {
      const ends = blocksOf(trace).flatMap(({ finalAt }) => (finalAt === null ? [] : [x(finalAt)]))
      return ends.slice(1).map((end, i) => end - ends[i]!)
    })
    .filter(distance => distance >= 1)
    .sort((a, b) => a - b)
  const usual = distances[Math.floor(distances.length * CROWDED_FRACTION)] ?? Infinity
  return Math.max(MIN_CHIP_PX, Math.min(FULL_CHIP_PX, usual - GAP_PX))
}
