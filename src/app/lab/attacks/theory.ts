/**
 * Closed forms for attacks on a longest-chain protocol. All of them assume that blocks arrive
 * instantly. `q` and `alpha` are the attacker's share of the hash power, from 0 to 1.
 */

/**
 * The approximation in section 11 of the Bitcoin paper. It assumes that the honest blocks take
 * exactly their expected time, which makes the attacker's progress Poisson distributed, and it
 * counts drawing level as success.
 */
export function nakamotoSuccess(q: number, confirmations: number): number {
  if (q >= 0.5) return 1
  const odds = q / (1 - q)
  const expectedBlocks = confirmations * odds
  let chanceOfBlocks = Math.exp(-expectedBlocks)
  let failure = 0
  for (let blocks = 0; blocks < confirmations; blocks++) {
    failure += chanceOfBlocks * (1 - odds ** (confirmations - blocks))
    chanceOfBlocks *= expectedBlocks / (blocks + 1)
  }
  return 1 - failure
}

/**
 * Rosenfeld's exact probability, in which the attacker's progress has a negative binomial
 * distribution. The attacker mines one block before it pays and must get strictly ahead. That is
 * the same race as drawing level without the head start, so both formulas answer one question.
 * @param giveUpDeficit the attacker stops when the payment is confirmed and it is this many blocks
 *   behind. Rosenfeld's attacker never stops.
 */
export function exactSuccess(q: number, confirmations: number, giveUpDeficit = Infinity): number {
  let chanceOfBlocks = (1 - q) ** confirmations
  let failure = 0
  for (let blocks = 0; blocks < confirmations; blocks++) {
    failure += chanceOfBlocks * (1 - chanceToGain(q, confirmations - blocks, giveUpDeficit + 1))
    chanceOfBlocks *= (q * (confirmations + blocks)) / (blocks + 1)
  }
  return 1 - failure
}

/** The gambler's ruin: the chance that the blocks `needed` fall to 0 before they rise to `limit`. */
function chanceToGain(q: number, needed: number, limit: number): number {
  if (needed >= limit) return 0
  if (q === 0.5) return 1 - needed / limit
  const odds = q / (1 - q)
  if (q > 0.5) return (1 - odds ** (needed - limit)) / (1 - odds ** -limit)
  return (odds ** needed - odds ** limit) / (1 - odds ** limit)
}

/**
 * Eyal and Sirer's long-run share of the main chain for a selfish miner with `alpha` up to 1/2.
 * @param gamma the share of the honest hash power that mines on the selfish miner's block in a tie
 */
export function selfishShare(alpha: number, gamma: number): number {
  const revenue = alpha * (1 - alpha) ** 2 * (4 * alpha + gamma * (1 - 2 * alpha)) - alpha ** 3
  return revenue / (1 - alpha * (1 + (2 - alpha) * alpha))
}

/** The hash power above which selfish mining yields a larger share than honest mining. */
export const selfishThreshold = (gamma: number): number => (1 - gamma) / (3 - 2 * gamma)
