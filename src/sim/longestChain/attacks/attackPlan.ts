/** What the runner needs to know about an attack. */
import type { Tally } from '#shared/lab/longestChainAttacks'
import type { ChainBlock } from '#shared/lab/longestChain'
import type { ChainRun } from '../chainRun.ts'
import type { MinerStrategy } from '../minerStrategy.ts'

/** The setup of one run. Its strategies hold that run's state, so a plan is used once. */
export interface AttackPlan {
  /** Each node's hash power, as whole-number weights. */
  power: number[]
  strategies: Record<number, MinerStrategy>
  isOver: (run: ChainRun) => boolean
  tally: (run: ChainRun) => Tally
}

/** Counts the blocks of the chain that ends in `tip`, and those of the first `attackers` nodes. */
export function tallyChain(blocks: readonly ChainBlock[], tip: number, attackers: number): Tally {
  let hits = 0
  for (let block = blocks[tip]!; block.height > 0; block = blocks[block.parent]!) if (block.miner < attackers) hits++
  return { hits, total: blocks[tip]!.height }
}
