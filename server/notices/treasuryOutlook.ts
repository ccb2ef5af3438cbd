/** Works out how long a room's treasury lasts, and which rewards it can afford. */
import type { RoomRules } from '#shared/views/room'
import { MAX_REWARD_RECIPIENTS, rewardPool } from '#core/families/midnight/rewards'
import { YEAR_MS } from './roughDuration.ts'

/** A treasury should last this long. The operator hears of any that does not. */
export const TREASURY_HORIZON_MS = 10 * YEAR_MS
/** One unit, in thousandths. Less than this is what rounding leaves in a treasury that has run out. */
const UNIT = 1000n
/** The pool is proportional to `rewardScale`. This scale is large enough to measure the ratio despite rounding. */
const SAMPLE_SCALE = 1_000_000

export interface TreasuryOutlook {
  /** In thousandths of a unit. */
  balance: bigint
  /** Whether it cannot pay a newcomer's whole grant, or any reward to speak of. */
  isEmpty: boolean
  /** The time until the present rewards have emptied it. It is infinite if blocks pay none. */
  remainingMs: number
  /** It is infinite in a room that pays no grants. */
  remainingGrants: number
}

/** @returns null if the node has no state */
export function treasuryOutlook({ payout, terms, blockIntervalMs }: RoomRules): TreasuryOutlook | null {
  if (payout === null) return null
  const balance = BigInt(payout.treasury)
  const grant = BigInt(terms.registrationGrant)
  const reward = BigInt(payout.amount)
  const isEmpty = balance < grant || balance < UNIT
  const timesPaid = (amount: bigint): number => (amount === 0n ? Infinity : Number(balance / amount))
  return {
    balance,
    isEmpty,
    remainingMs: isEmpty ? 0 : timesPaid(reward) * blockIntervalMs,
    remainingGrants: timesPaid(grant)
  }
}

/**
 * Returns a round `rewardScale` at which midnight's rewards take at most half of the balance within
 * the horizon, even if the room fills up. The other half is left for grants.
 * @param members the number of agents that may propose now
 */
export function affordableRewardScale(balance: bigint, members: number, blockIntervalMs: number): number {
  const blocks = TREASURY_HORIZON_MS / blockIntervalMs
  const affordablePool = Number(balance) / 2 / blocks
  const poolPerScale = Number(rewardPool(Math.max(members, MAX_REWARD_RECIPIENTS), SAMPLE_SCALE)) / SAMPLE_SCALE
  const scale = Math.floor(affordablePool / poolPerScale)
  const leadingPlace = 10 ** (String(scale).length - 1)
  return scale - (scale % leadingPlace)
}
