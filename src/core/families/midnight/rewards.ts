/**
 * Computes block rewards in the midnight family. The reward pool grows with the logarithm of the
 * number of masternodes (the agents that may propose). By default a tenth stays in the treasury,
 * and the remainder is divided according to the agents' deposit tiers. The proposer's only
 * advantage is its share of the fees.
 * All amounts are integer milli-units and every division rounds down. Remainders stay in the
 * treasury, so the supply never changes (S6).
 */
import { compareBytes } from '../../encoding/bytes.ts'
import type { AgentRecord } from '../../schema.ts'
import { tierOf } from '../../state/stake.ts'
import type { Payout } from '../family.ts'
import type { MidnightParameters } from './parameters.ts'

/**
 * The maximum number of reward recipients per block. The number is limited because each recipient
 * costs one state write. It equals the size of the largest validator set. The longest-registered
 * agents take priority.
 */
export const MAX_REWARD_RECIPIENTS = 128

/**
 * The divisor in the reward pool formula rewardScale · ln(1 + n/50), where n is the number of
 * agents that may propose.
 */
const POOL_REFERENCE_SIZE = 50n

/** Fractional bits of the fixed-point numbers used here. */
const FRACTION_BITS = 64n

/**
 * Returns 2 · artanh(z) in fixed point, for z = numerator/denominator ≤ 1/3. Sums the series z +
 * z³/3 + z⁵/5 + … until a term rounds to zero.
 */
function doubleArtanh(numerator: bigint, denominator: bigint): bigint {
  const z = (numerator << FRACTION_BITS) / denominator
  const square = (z * z) >> FRACTION_BITS
  let sum = 0n
  for (let power = z, odd = 1n; power > 0n; odd += 2n) {
    sum += power / odd
    power = (power * square) >> FRACTION_BITS
  }
  return 2n * sum
}

const LN_2 = doubleArtanh(1n, 3n)

/**
 * Returns ln(numerator/denominator) · 2⁶⁴ for a ratio of at least 1, rounded down with an error
 * below 2⁻⁵⁵. Halves the ratio x until it is in [1, 2), then applies ln x = 2 · artanh((x − 1) / (x
 * + 1)). It uses only integers, because JavaScript engines may disagree on the last digit of
 * Math.log.
 */
function ln(numerator: bigint, denominator: bigint): bigint {
  let halvings = 0n
  let divisor = denominator
  while (numerator >= 2n * divisor) {
    divisor *= 2n
    halvings++
  }
  return halvings * LN_2 + doubleArtanh(numerator - divisor, numerator + divisor)
}

/**
 * Returns the reward pool in milli-units: scale · ln(1 + masternodes/50), rounded down.
 * @param scale in milli-units
 */
export function rewardPool(masternodes: number, scale: number): bigint {
  return (BigInt(scale) * ln(POOL_REFERENCE_SIZE + BigInt(masternodes), POOL_REFERENCE_SIZE)) >> FRACTION_BITS
}

/** The recipients of the reward pool, sorted by public key. */
export interface RewardList {
  /**
   * The total number of agents that may propose, including those that did not fit into
   * `recipients`.
   */
  masternodes: number
  recipients: readonly { publicKey: Uint8Array; weight: bigint }[]
}

/**
 * Selects and weights the recipients of the reward pool.
 * @param masternodes the agents that may propose, in any order
 */
export function rewardList(masternodes: readonly AgentRecord[]): RewardList {
  const seniors =
    masternodes.length <= MAX_REWARD_RECIPIENTS
      ? masternodes
      : [...masternodes]
          .sort((a, b) => a.registeredAt - b.registeredAt || compareBytes(a.publicKey, b.publicKey))
          .slice(0, MAX_REWARD_RECIPIENTS)
  const recipients = seniors.map(({ publicKey, deposit }) => ({
    publicKey,
    weight: BigInt(tierOf(deposit).rewardWeight)
  }))
  return {
    masternodes: masternodes.length,
    recipients: recipients.sort((a, b) => compareBytes(a.publicKey, b.publicKey))
  }
}

/**
 * The result of dividing a reward pool. The amount in `treasury` and all amounts in `shares` add up
 * to `pool`.
 */
export interface RewardSplit {
  pool: bigint
  treasury: bigint
  shares: readonly Payout[]
}

/** @param available the treasury's balance, which caps the pool */
export function splitPool(list: RewardList, parameters: MidnightParameters, available: bigint): RewardSplit {
  const full = rewardPool(list.masternodes, parameters.rewardScale)
  const pool = full < available ? full : available
  const shared = pool - (pool * BigInt(parameters.treasuryPermille)) / 1000n
  const total = list.recipients.reduce((sum, { weight }) => sum + weight, 0n)
  const shares = list.recipients.map(({ publicKey, weight }) => ({ to: publicKey, amount: (shared * weight) / total }))
  return { pool, treasury: shares.reduce((left, { amount }) => left - amount, pool), shares }
}

/**
 * Returns a block's payouts: each recipient's part of the reward pool, followed by the proposer's
 * part of the fees. Zero amounts are omitted.
 */
export function payByTier(
  list: RewardList,
  parameters: MidnightParameters,
  proposer: Uint8Array,
  fees: bigint,
  treasury: bigint
): readonly Payout[] {
  const { shares } = splitPool(list, parameters, treasury)
  const fee = { to: proposer, amount: (fees * BigInt(parameters.feeToProposerPermille)) / 1000n }
  return [...shares, fee].filter(({ amount }) => amount > 0n)
}
