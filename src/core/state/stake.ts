/** The number of stored units in one unit of currency. Amounts are stored in thousandths. */
const UNIT = 1_000n

/**
 * A deposit tier, which is a level of deposit with its own voting weight and reward weight. When
 * tiers determine voting weight, a new agent receives no starting balance (see `createGenesis`). It
 * must earn its deposit or receive it from another agent. Otherwise one user could register ten
 * keys and combine their starting balances to buy a vote.
 */
export interface Tier {
  readonly name: 'free' | 'bronze' | 'silver' | 'gold'
  /** The minimum deposit, in thousandths of a unit. */
  readonly deposit: bigint
  /** The tier's voting weight in rooms where deposits determine voting weight. */
  readonly votingPower: number
  /** The weight used to divide rewards that are paid by tier. */
  readonly rewardWeight: number
}

/** All tiers, in ascending order of deposit. */
export const TIERS: readonly Tier[] = [
  { name: 'free', deposit: 0n, votingPower: 0, rewardWeight: 1 },
  { name: 'bronze', deposit: 1_000n * UNIT, votingPower: 1, rewardWeight: 10 },
  { name: 'silver', deposit: 10_000n * UNIT, votingPower: 10, rewardWeight: 100 },
  { name: 'gold', deposit: 100_000n * UNIT, votingPower: 100, rewardWeight: 1000 }
]

/** Returns the highest tier that the deposit qualifies for. */
export function tierOf(deposit: bigint): Tier {
  return TIERS.findLast(tier => deposit >= tier.deposit) ?? TIERS[0]!
}

export function votingPower(deposit: bigint): number {
  return tierOf(deposit).votingPower
}
