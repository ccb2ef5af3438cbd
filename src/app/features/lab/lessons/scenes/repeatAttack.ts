/** Measures an attack on mining over many runs. */
import type { SimApi } from '#bridge/api'
import type { Attack, Tally } from '#bridge/lab/longestChainAttacks'
import { valueOf } from '../experiments'

/** The seed that the attack screens start with. */
export const SEED = 1
/** How many runs measure a rate. */
const RUNS = { doubleSpend: 500, selfishMining: 90, sybil: 30 }

export const repeatAttack = async (api: SimApi, attack: Attack): Promise<Tally[]> =>
  valueOf(await api.runAttacks({ attack, seed: SEED, first: 1, count: RUNS[attack.kind] }))
