/** Finds the round in which the two sides of a run's partition first vote for different blocks. */
import { byzantineAt } from '#app/lab/voters'
import type { NamedRun } from '../experiments.ts'
import { required } from './required.ts'
import { Round } from './round.ts'

/** The honest nodes on one side, the block for which they vote, and when the first of them does. */
export interface Side {
  nodes: number[]
  block: number
  sentAt: number
}

/** The side that votes first comes first, and its block is named A. Equivocating nodes are on neither side. */
export function rivals(run: Pick<NamedRun, 'script' | 'trace'>) {
  const split = required(
    run.script.acts.find(act => act.do === 'split'),
    'a partition'
  )
  const firstAfterSplit = run.trace.timelines.find(({ proposedAt }) => proposedAt >= split.at)
  const round = new Round(run, required(firstAfterSplit, 'a round during the partition').height)
  const byzantine = byzantineAt(run.script, 'two', split.at)
  const sideOf = (isLeft: boolean): Side => {
    const nodes = round.nodes.filter(node => split.left.includes(node) === isLeft && !byzantine.includes(node))
    const { block, sentAt } = round.firstMessage({ kind: 'vote', from: nodes })
    return { nodes, block, sentAt }
  }
  const sides: [Side, Side] = [sideOf(true), sideOf(false)]
  sides.sort((a, b) => a.sentAt - b.sentAt)
  round.options = { names: { [sides[0].block]: 'A', [sides[1].block]: 'B' } }
  return { round, sides, split, byzantine }
}
