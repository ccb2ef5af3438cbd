/** Measures an attack on mining over many runs. */
import type { SimApi } from '#shared/api'
import { ATTACK_LIMITS } from '#shared/lab/longestChainAttacks'
import type { Attack, Tally } from '#shared/lab/longestChainAttacks'
import { valueOf } from '../experiments.ts'

/** The seed that the attack screens start with. */
export const SEED = 1
/** How many runs measure a rate. A selfish miner wins in streaks, so its share needs the most to settle. */
const RUNS = { doubleSpend: 500, selfishMining: 1500, sybil: 30 }

export async function repeatAttack(api: SimApi, attack: Attack): Promise<Tally[]> {
  const tallies: Tally[] = []
  while (tallies.length < RUNS[attack.kind]) {
    const count = Math.min(ATTACK_LIMITS.batch.max, RUNS[attack.kind] - tallies.length)
    tallies.push(...valueOf(await api.runAttacks({ attack, seed: SEED, first: tallies.length + 1, count })))
  }
  return tallies
}
