/** What a level's check receives and returns, and the facts that several checks read from a run. */
import type { LabScript } from '#shared/lab/lab'
import { finalBlocks } from '../../finalBlocks.ts'
import { outageAt, partitionAt } from '../../moment.ts'
import { firstNodes } from '../../scriptedFaults.ts'
import type { Trace } from '../../trace.ts'

/** A node or a time that the user has submitted. */
export interface Answer {
  node?: number
  at?: number
}

export interface Attempt {
  script: LabScript
  trace: Trace
  /** The trace of the level's unmodified run. */
  baseline: Trace
  answer: Answer
  /**
   * The end of the period that rates and averages cover. The trace itself grows during playback,
   * which must not change a verdict.
   */
  until: number
}

export interface Success {
  isSolved: true
  /** What happened, in the numbers of this run. */
  text: string
  why: string
  /** The time that shows it. */
  at: number
}

interface Failure {
  isSolved: false
  /** Why the attempt failed. It does not give the solution away. */
  text: string
  at: number | null
}

export type Verdict = Success | Failure
export type LevelCheck = (attempt: Attempt) => Verdict

export const unsolved = (text: string, at: number | null = null): Verdict => ({ isSolved: false, text, at })
export const solved = (text: string, why: string, at: number): Verdict => ({ isSolved: true, text, why, at })

export const nameOf = ({ room }: Trace, node: number): string => room.names[node]!

export const namesOf = (trace: Trace, nodes: readonly number[]): string[] => nodes.map(node => nameOf(trace, node))

export const messageIndices = ({ length }: Trace): number[] => Array.from({ length }, (_, index) => index)

/** Returns the longest period without a new final block, from `since` to `until`. */
export function longestGap(trace: Trace, since: number, until: number): { from: number; to: number; ms: number } {
  const finalTimes = finalBlocks(trace, { since, until }).map(({ finalAt }) => finalAt)
  const times = [since, ...finalTimes, until].sort((a, b) => a - b)
  const gaps = times.slice(1).map((to, i) => ({ from: times[i]!, to, ms: to - times[i]! }))
  return gaps.sort((a, b) => b.ms - a.ms)[0]!
}

/** Returns the running nodes on each side of the partition, or as one group if there is none. */
export function groupsAt(script: LabScript, time: number): number[][] {
  const running = firstNodes(script.nodes).filter(node => outageAt(script, node, time) === null)
  const left = partitionAt(script, time)?.left
  if (left === undefined) return [running]
  const sides = [running.filter(node => left.includes(node)), running.filter(node => !left.includes(node))]
  return sides.sort((a, b) => b.length - a.length)
}

/** Returns the nodes that the script makes Byzantine, in any way or in the given way. */
export const byzantineNodes = ({ acts }: LabScript, how?: 'two'): number[] => [
  ...new Set(acts.flatMap(act => (act.do === 'lie' && (how === undefined || act.how === how) ? [act.node] : [])))
]
