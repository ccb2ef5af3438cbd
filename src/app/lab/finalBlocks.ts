/** Lists the blocks that became final in a run. */
import { dueAt } from './runDifference.ts'
import type { HeightTimeline, Milestone, Trace } from './trace.ts'

/** The first block that any node finalised at a height. */
export interface FinalBlock {
  height: number
  proposer: number
  rank: number
  proposedAt: number
  /** The node that finalised it first, and when. */
  firstNode: number
  finalAt: number
  /** The time from when the block was due until `finalAt`. */
  waitMs: number
  /** When the last of the nodes that finalised this height did so. */
  lastFinalAt: number
  /** When a node finalised a different block at this height, or null if none did. */
  conflictAt: number | null
  timeline: HeightTimeline
}

/** Lists which nodes reached a milestone and when, earliest first. */
export const inOrder = (milestones: ReadonlyMap<number, Milestone> | undefined) =>
  [...(milestones ?? [])].map(([node, milestone]) => ({ node, ...milestone })).sort((a, b) => a.at - b.at)

/** Returns, in order of height, the blocks that first became final after `since` and by `until`. */
export const finalBlocks = (trace: Trace, { since = 0, until = Infinity } = {}): FinalBlock[] =>
  trace.timelines.flatMap(timeline => {
    const order = inOrder(timeline.final)
    const [first] = order
    if (first === undefined || first.at <= since || first.at > until) return []
    const { proposer, rank, madeAt } = trace.blocks[first.block]!
    return {
      height: timeline.height,
      proposer,
      rank,
      proposedAt: madeAt,
      firstNode: first.node,
      finalAt: first.at,
      waitMs: first.at - dueAt(trace, timeline),
      lastFinalAt: order.at(-1)!.at,
      conflictAt: order.find(({ block }) => block !== first.block)?.at ?? null,
      timeline
    }
  })

export const finalBlockAt = (trace: Trace, height: number): FinalBlock | undefined =>
  finalBlocks(trace).find(block => block.height === height)
