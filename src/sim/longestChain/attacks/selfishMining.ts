/**
 * Eyal and Sirer's selfish mining. The attacker keeps its blocks private and publishes them when
 * that wastes the most honest work.
 */
import { ATTACKER, type SelfishEvent } from '#shared/lab/longestChainAttacks'
import { GENESIS, ancestorAt } from '#shared/lab/longestChain'
import { HONEST, type MinerStrategy } from '../minerStrategy.ts'
import { tallyChain, type AttackPlan } from './attackPlan.ts'

/**
 * @param gammaPercent the share of the honest hash power that mines on the attacker's block in a
 *   tie. It is assigned here instead of following from latency, so that it is known exactly.
 * @param minHeight the run ends at the first moment from this height on when no block is private or
 *   contested. Cutting off a lead would understate the attacker's share.
 */
export function planSelfishMining(
  percent: number,
  gammaPercent: number,
  minHeight: number,
  report: (event: SelfishEvent) => void
): AttackPlan {
  let privateTip = GENESIS
  /** The tips of two published chains of the same length. */
  let tie: { selfish: number; honest: number } | null = null

  const attacker: MinerStrategy = {
    parent: () => privateTip,
    onMined(miner, block) {
      const breaksTie = tie?.selfish === privateTip
      privateTip = block
      if (breaksTie) {
        miner.publish(block)
        tie = null
      }
      report(breaksTie ? 'wonTie' : 'withheld')
    },
    onTip(miner) {
      const { id: honest, height } = miner.blocks[miner.tip()]!
      const lead = miner.blocks[privateTip]!.height - height
      tie = null
      if (lead < 0) {
        privateTip = honest
        report('adopted')
      } else if (lead === 1) {
        miner.publish(privateTip)
        report('overrode')
      } else {
        tie = { selfish: ancestorAt(miner.blocks, privateTip, height), honest }
        miner.publish(tie.selfish)
        report(lead === 0 ? 'tied' : 'matched')
      }
    }
  }
  const honestPreferring = (side: 'selfish' | 'honest'): MinerStrategy => ({
    ...HONEST,
    parent(miner) {
      const isTied = tie !== null && miner.blocks[tie.honest]!.height === miner.blocks[miner.tip()]!.height
      return isTied ? tie![side] : miner.tip()
    }
  })

  const miners = [
    { power: percent * 100, strategy: attacker },
    { power: (100 - percent) * gammaPercent, strategy: honestPreferring('selfish') },
    { power: (100 - percent) * (100 - gammaPercent), strategy: honestPreferring('honest') }
  ].filter(({ power }) => power > 0)

  return {
    power: miners.map(({ power }) => power),
    strategies: miners.map(({ strategy }) => strategy),
    isOver: ({ blocks, tips }) =>
      tie === null && tips[ATTACKER] === privateTip && blocks[privateTip]!.height >= minHeight,
    tally: ({ blocks }) => tallyChain(blocks, privateTip, 1)
  }
}
