/**
 * The private-chain double spend, as Rosenfeld models it. The attacker mines one private block that
 * spends a coin, then pays a merchant with the same coin. The first honest block contains the
 * payment. Once the merchant has delivered, the attacker publishes its chain if that is longer.
 */
import { ATTACKER, MERCHANT, giveUpDeficit, type DoubleSpendEvent } from '#shared/lab/longestChainAttacks'
import { GENESIS, ancestorAt } from '#shared/lab/longestChain'
import { HONEST, type Miner, type MinerStrategy } from '../minerStrategy.ts'
import type { AttackPlan } from './attackPlan.ts'

const heightOf = (miner: Miner, block = miner.tip()): number => miner.blocks[block]!.height

export function planDoubleSpend(
  percent: number,
  confirmations: number,
  report: (event: DoubleSpendEvent) => void
): AttackPlan {
  const maxDeficit = giveUpDeficit(percent)
  let attacker: Miner
  let privateTip = GENESIS
  let stage: DoubleSpendEvent | 'paid' = 'paid'

  function enter(next: DoubleSpendEvent): void {
    if (stage !== next) report(next)
    stage = next
  }

  function decide(): void {
    // The goods can arrive before the last confirming block, which the attacker also has to beat.
    if (stage === 'paid' || heightOf(attacker) < confirmations) return
    const lead = heightOf(attacker, privateTip) - heightOf(attacker)
    if (lead > 0) {
      attacker.publish(privateTip)
      enter('published')
    } else if (-lead >= maxDeficit) enter('gaveUp')
  }

  function checkPayment(merchant: Miner): void {
    const { blocks } = merchant
    if (stage === 'paid' && heightOf(merchant) >= confirmations) {
      enter('delivered')
      decide()
    } else if (stage === 'published' && blocks[ancestorAt(blocks, merchant.tip(), 1)]!.miner === ATTACKER)
      enter('reversed')
  }

  const attackerStrategy: MinerStrategy = {
    start(miner) {
      attacker = miner
      privateTip = miner.premine(GENESIS)
    },
    parent: () => privateTip,
    onMined(_, block) {
      privateTip = block
      decide()
    },
    onTip: decide
  }
  const merchantStrategy: MinerStrategy = {
    ...HONEST,
    start: checkPayment,
    onMined(miner, block) {
      HONEST.onMined(miner, block)
      checkPayment(miner)
    },
    onTip: checkPayment
  }

  return {
    // Two honest miners share the remaining hash power.
    power: [2 * percent, 100 - percent, 100 - percent],
    strategies: { [ATTACKER]: attackerStrategy, [MERCHANT]: merchantStrategy },
    isOver: () => stage === 'reversed' || stage === 'gaveUp',
    tally: () => ({ hits: stage === 'reversed' ? 1 : 0, total: 1 })
  }
}
