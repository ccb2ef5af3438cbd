/** Counts the nodes that can still vote, on each side of a partition if there is one. */
import type { ByzantineBehaviour, LabScript } from '#shared/lab/lab'
import { outageAt, partitionAt } from './moment.ts'

export interface Voters {
  crashed: number[]
  /** Running nodes that withhold their votes. */
  silent: number[]
  /** The nodes that can vote: one list, or one for each side of the partition. */
  sides: number[][]
  /** The equivocating nodes that reach both sides of the partition. */
  onBothSides: number[]
}

/** Lists the nodes that have taken on a Byzantine behaviour by this time. */
export const byzantineAt = ({ acts }: LabScript, how: ByzantineBehaviour, time: number): number[] => [
  ...new Set(acts.flatMap(act => (act.do === 'lie' && act.how === how && act.at <= time ? [act.node] : [])))
]

export function votersAt(script: LabScript, time: number): Voters {
  const all = Array.from({ length: script.nodes }, (_, node) => node)
  const crashed = all.filter(node => outageAt(script, node, time) !== null)
  const silent = byzantineAt(script, 'quiet', time).filter(node => !crashed.includes(node))
  const voting = all.filter(node => !crashed.includes(node) && !silent.includes(node))
  const partition = partitionAt(script, time)
  if (partition === null) return { crashed, silent, sides: [voting], onBothSides: [] }
  const onBothSides = byzantineAt(script, 'two', partition.at).filter(node => voting.includes(node))
  const sides = [true, false].map(isLeft =>
    voting.filter(node => partition.left.includes(node) === isLeft || onBothSides.includes(node))
  )
  return { crashed, silent, sides, onBothSides }
}
