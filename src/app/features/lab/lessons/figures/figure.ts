/** The data behind each kind of figure that a lesson can show. */
import type { FlawedRuleReport } from '#bridge/api'
import type { LabScript } from '#bridge/lab/lab'
import type { ChainTrace } from '#bridge/lab/longestChain'
import type { DoubleSpendResults, SelfishMiningResults, SybilResults } from '../../attacks/measurements'
import type { Trace } from '../../trace'
import type { Story } from '../scenes/story'

export interface NamedRun {
  name: string
  script: LabScript
  trace: Trace
}

export type Figure =
  | { kind: 'runs'; runs: readonly NamedRun[]; at: number }
  | { kind: 'flawedRule'; report: FlawedRuleReport }
  | { kind: 'story'; story: Story }
  | { kind: 'tree'; trace: ChainTrace; at: number }
  | { kind: 'doubleSpend'; results: DoubleSpendResults; confirmations: number }
  | { kind: 'selfishMining'; results: SelfishMiningResults; percent: number }
  | { kind: 'sybil'; results: SybilResults }
