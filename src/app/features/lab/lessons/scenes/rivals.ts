/** Finds the round in which the two sides of a run's partition first vote for different blocks. */
import { byzantineAt } from '../../voters'
import type { NamedRun } from '../figures/figure'
import { Round } from './round'

/** The side that votes first comes first, and its block is named A. Equivocating nodes are on neither side. */
export function rivals(run: Pick<NamedRun, 'script' | 'trace'>) {
  const split = run.script.acts.find(act => act.do === 'split')!
  const round = new Round(run, run.trace.timelines.find(({ proposedAt }) => proposedAt >= split.at)!.height)
  const byzantine = byzantineAt(run.script, 'two', split.at)
  const sides = [true, false]
    .map(isLeft => {
      const nodes = round.nodes.filter(node => split.left.includes(node) === isLeft && !byzantine.includes(node))
      const { block, sentAt } = round.messages({ kind: 'vote', from: nodes })[0]!
      return { nodes, block, sentAt }
    })
    .sort((a, b) => a.sentAt - b.sentAt)
  round.options = { names: Object.fromEntries(sides.map(({ block }, i) => [block, 'AB'[i]!])) }
  return { round, sides, split, byzantine }
}
