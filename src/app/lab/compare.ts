/**
 * Compares two runs with the same seed to find where they diverge and how their outcomes differ.
 */
import type { HeightStory, Trace } from './trace'

export interface Difference {
  /** The time of the first message that differs between the runs, in ms since the start. */
  firstAt: number
  /**
   * The first height whose finalisation time or proposer differs, or that is final in only one run.
   * Null if all heights match.
   */
  height: number | null
  before: Outcome
  now: Outcome
}

export interface Outcome {
  /** When the first node finalised the block, or null if no node has done so within the trace. */
  finalAt: number | null
  /** The node that proposed the final block. */
  maker: number | null
  messages: number
}

/**
 * Returns the time at which a block was due at this height. This is earlier than the first proposal
 * if the first-ranked proposer stayed silent.
 */
export function dueAt({ heights, room }: Trace, { height, struckAt }: HeightStory): number {
  const before = heights.get(height - 1)
  return before === undefined ? struckAt : Math.min(struckAt, before.struckAt + room.intervalMs)
}

const NOTHING: Outcome = { finalAt: null, maker: null, messages: 0 }

export function outcomeOf(trace: Trace, story: HeightStory | undefined): Outcome {
  if (story === undefined) return NOTHING
  const reached = [...story.final.values()].sort((a, b) => a.at - b.at)[0]
  const { height, kind } = trace.messages
  let messages = 0
  for (let i = story.firstMessage; i < trace.length && height[i]! <= story.height + 2; i++) if (height[i] === story.height && kind[i]! <= 2) messages++
  return { finalAt: reached?.at ?? null, maker: reached === undefined ? null : trace.blocks[reached.block]!.maker, messages }
}

/** Returns null if the runs are identical over the period that both traces cover. */
export function differenceOf(before: Trace, now: Trace): Difference | null {
  const firstAt = partAt(before, now)
  if (firstAt === null) return null
  const until = Math.min(before.until, now.until)
  for (const height of [...new Set([...before.heights.keys(), ...now.heights.keys()])].sort((a, b) => a - b)) {
    const [was, is] = [outcomeOf(before, before.heights.get(height)), outcomeOf(now, now.heights.get(height))]
    const known = ({ finalAt }: Outcome): boolean => finalAt !== null && finalAt <= until
    if (!known(was) && !known(is)) continue
    if (was.finalAt !== is.finalAt || was.maker !== is.maker) return { firstAt, height, before: was, now: is }
  }
  return { firstAt, height: null, before: NOTHING, now: NOTHING }
}

function partAt(before: Trace, now: Trace): number | null {
  const [a, b] = [before.messages, now.messages]
  const length = Math.min(before.length, now.length)
  for (let i = 0; i < length; i++) {
    const isSame = a.kind[i] === b.kind[i] && a.height[i] === b.height[i] && a.from[i] === b.from[i] && a.to[i] === b.to[i] && a.sentAt[i] === b.sentAt[i]
    if (!isSame) return Math.min(a.sentAt[i]!, b.sentAt[i]!)
    if (a.fate[i] !== b.fate[i] || a.arriveAt[i] !== b.arriveAt[i]) return Math.min(a.arriveAt[i]!, b.arriveAt[i]!)
  }
  const more = before.length > length ? before : now
  const next = more.length > length ? more.messages.sentAt[length]! : Infinity
  return next < Math.min(before.until, now.until) ? next : null
}
