/** The configurable parameters of the midnight family and their defaults. */
import { decode, encode } from '../../encoding/codec.ts'
import { MAX_PARAMETER_BYTES } from '../../limits.ts'
import { fail } from '../../result.ts'
import type { Failure, Result } from '../../result.ts'
import type { ChainConfig } from '../../schema.ts'
import { ContainerType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'

const U8 = new UintNumberType(1)
const U16 = new UintNumberType(2)
const U32 = new UintNumberType(4)

/**
 * The reward scheme that pays the whole block reward to the proposer. It suits rooms in which
 * paying many recipients in every block would be too expensive.
 */
export const REWARDS_TO_PROPOSER = 0
/**
 * Reward scheme that divides a reward pool among the members according to the size class (tier) of
 * their deposits.
 */
export const REWARDS_BY_TIER = 1

/** Length of a UTC day. POSIX time has no leap seconds, so every multiple of this is a midnight. */
export const DAY_MS = 86_400_000

/** Default time between blocks. */
export const DEFAULT_PERIOD_MS = 10_000
/**
 * The default slot length in ms. A slot is how long each proposer waits for the proposer ranked
 * before it. The value is twice an assumed message delay of 600 ms.
 */
export const DEFAULT_SLOT_MS = 1200
/** Default share of the reward pool that stays in the treasury. */
const DEFAULT_TREASURY_PERMILLE = 100
/** Default share of the fees that the proposer receives. The remainder goes to the treasury. */
const DEFAULT_FEE_PERMILLE = 500
/**
 * The default scale factor of the reward pool, in thousandths of a currency unit. With n agents
 * that may propose, each block's reward pool is scale · ln(1 + n/50).
 */
export const DEFAULT_REWARD_SCALE = 2_000_000
/** Default time after which the UI shows an undecided proposal as timed out. */
const DEFAULT_VOTE_LIMIT_MS = 60_000
/**
 * The minimum for `voteLimitMs`, the time after which the UI shows a round as failed. Users would
 * not notice a shorter time.
 */
const MIN_VOTE_LIMIT_MS = 1000
/**
 * The maximum for `voteLimitMs`, the time after which the UI shows a round as failed. It is one
 * hour, which is long enough even for a room with one block a day.
 */
const MAX_VOTE_LIMIT_MS = 3_600_000

/**
 * The parameters of the midnight family.
 * - `rewards`: REWARDS_TO_PROPOSER or REWARDS_BY_TIER. The next three apply only to
 *   REWARDS_BY_TIER.
 * - `treasuryPermille`: share of the pool that stays in the treasury.
 * - `feeToProposerPermille`: share of the fees that the proposer receives.
 * - `rewardScale`: scale of the reward pool, in milli-units.
 * - `daily`: 1 for blocks at 00:00 UTC, which requires a block interval of one day.
 * - `voteLimitMs`: time after which the UI shows an undecided round as failed. It has no effect on
 *   consensus.
 */
export const MidnightParameters = new ContainerType({
  rewards: U8,
  treasuryPermille: U16,
  feeToProposerPermille: U16,
  rewardScale: U32,
  daily: U8,
  voteLimitMs: U32
})
export type MidnightParameters = ValueOf<typeof MidnightParameters>

export const defaultParameters: MidnightParameters = {
  rewards: REWARDS_BY_TIER,
  treasuryPermille: DEFAULT_TREASURY_PERMILLE,
  feeToProposerPermille: DEFAULT_FEE_PERMILLE,
  rewardScale: DEFAULT_REWARD_SCALE,
  daily: 0,
  voteLimitMs: DEFAULT_VOTE_LIMIT_MS
}

/** Encodes the default parameters, with `changes` applied, for use in a chain configuration. */
export function encodeParameters(changes: Partial<MidnightParameters> = {}): Uint8Array {
  return encode(MidnightParameters, { ...defaultParameters, ...changes })
}

/**
 * Decodes the parameters without checking their ranges, which `checkParameters` does.
 * @returns `too-large`, `malformed` or `not-canonical` if the bytes are not a valid encoding
 */
export function decodeParameters(bytes: Uint8Array): Result<MidnightParameters> {
  return decode(MidnightParameters, bytes, MAX_PARAMETER_BYTES)
}

/** @returns `bad-config` with the first problem found, or null if the parameters are valid */
export function checkParameters(config: ChainConfig): Failure | null {
  const decoded = decodeParameters(config.parameters)
  if (!decoded.ok) return fail('bad-config', `the midnight parameters cannot be decoded: ${decoded.code}`)
  const { rewards, treasuryPermille, feeToProposerPermille, daily, voteLimitMs } = decoded.value
  if (rewards > REWARDS_BY_TIER)
    return fail('bad-config', `rewards must be 0 (to the proposer) or 1 (by tier) (got ${rewards})`)
  if (treasuryPermille > 1000 || feeToProposerPermille > 1000)
    return fail('bad-config', 'treasuryPermille and feeToProposerPermille must each be at most 1000')
  if (daily > 1) return fail('bad-config', `daily must be 0 or 1 (got ${daily})`)
  if (daily === 1 && config.blockIntervalMs !== DAY_MS)
    return fail('bad-config', `daily blocks require a block interval of one day (got ${config.blockIntervalMs} ms)`)
  if (voteLimitMs < MIN_VOTE_LIMIT_MS || voteLimitMs > MAX_VOTE_LIMIT_MS)
    return fail('bad-config', `voteLimitMs must be from one second to one hour (got ${voteLimitMs} ms)`)
  return null
}
