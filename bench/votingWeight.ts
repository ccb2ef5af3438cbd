/**
 * Measures how closely an owner's voting weight tracks its disk space
 * (src/core/state/provedSpace.ts). It feeds the chain's own accounting with a random number of
 * proofs of disk space (shares) per owner, over many rooms of 400 blocks. The results are
 * deterministic.
 */
import { MAX_BLOCK_SHARES, MAX_SHARES } from '../src/core/limits'
import { PAGE_PARTS } from '../src/core/plots/leafFunctions'
import { ledgerAfterBlock, EMPTY_SPACE_LEDGER, pagesByAgent, withShares } from '../src/core/state/provedSpace'
import { Random } from '../src/sim/engine/random'
import type { Report } from './report'

const ROOMS = 500
const BLOCKS = 400
/** The total disk space of all owners, 64 MiB, counted in plot pages. */
const PAGES = 1 << 18
/**
 * The cases to simulate. Each gives the measured owner's fraction of the disk space, the number of
 * other owners, and whether the measured owner censors their proofs. Censoring a proof requires
 * proposing both of the blocks that could include it.
 */
const OWNERS: readonly [part: number, others: number, censors: boolean][] = [
  [0.02, 9, false],
  [0.1, 9, false],
  [0.25, 9, false],
  [2 / 7, 5, false],
  [0.3, 9, false],
  [0.25, 9, true],
  [0.3, 9, true]
]

/** Returns a uniform random number in the open interval (0, 1). */
const uniform = (random: Random): number => (random.uint32() + 0.5) / 2 ** 32

/** Samples a Poisson distribution. */
function poisson(mean: number, random: Random): number {
  // Use the normal approximation for a large mean.
  if (mean > 60)
    return Math.max(
      0,
      Math.round(mean + Math.sqrt(-2 * mean * Math.log(uniform(random))) * Math.cos(2 * Math.PI * uniform(random)))
    )
  let count = 0
  for (let left = uniform(random), end = Math.exp(-mean); left > end; left *= uniform(random)) count++
  return count
}

interface WeightStats {
  mean: number
  /**
   * The relative error of the owner's voting weight: its standard deviation divided by its mean.
   */
  error: number
  /** The number of rooms in which the owner ever held a third of the voting weight. */
  third: number
}

function simulateOwner(fraction: number, others: number, censors: boolean): WeightStats {
  const random = new Random(1)
  const pages = [PAGES * fraction, ...Array<number>(others).fill((PAGES * (1 - fraction)) / others)]
  const samples = { count: 0, sum: 0, squares: 0 }
  let third = 0
  for (let room = 0; room < ROOMS; room++) {
    let ledger = EMPTY_SPACE_LEDGER
    let reachedThird = false
    for (let height = 1; height <= BLOCKS; height++) {
      const { difficulty } = ledger
      for (const [agent, own] of pages.entries()) {
        if (censors && agent > 0 && uniform(random) < fraction ** 2) continue
        const found = Math.min(MAX_SHARES, poisson((own * PAGE_PARTS) / difficulty, random))
        if (found > 0 && ledger.counted + found <= MAX_BLOCK_SHARES)
          ledger = withShares(ledger, agent, height, found, difficulty)
      }
      ledger = ledgerAfterBlock(ledger, height)
      if (ledger.decides === 0) continue
      const weights = pagesByAgent(ledger)
      const votes = (weights.get(0) ?? 0) / [...weights.values()].reduce((sum, weight) => sum + weight, 0)
      samples.count++
      samples.sum += votes
      samples.squares += votes ** 2
      reachedThird ||= 3 * votes >= 1
    }
    if (reachedThird) third++
  }
  const mean = samples.sum / samples.count
  return { mean, error: Math.sqrt(samples.squares / samples.count - mean ** 2) / mean, third }
}

const percent = (value: number): string => `${(100 * value).toFixed(1)} %`

export function votingWeight(): Report {
  return {
    title: `Voting weight of one owner in ${ROOMS} rooms of ${BLOCKS} blocks`,
    ratioOf: 'rooms where it reached a third',
    rows: OWNERS.map(([fraction, others, censors]) => {
      const { mean, error, third } = simulateOwner(fraction, others, censors)
      return {
        what: `${percent(fraction)} of the space${censors ? ', censors the shares of others' : ''}`,
        absolute: `${percent(mean)} of the weight ± ${percent(error)} (relative)`,
        ratio: `${third}`
      }
    })
  }
}
