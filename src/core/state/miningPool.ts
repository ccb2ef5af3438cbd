/**
 * Divides the shared part of a block reward among the members of an alliance.
 * A block-production alliance that shares rewards is a mining pool. The shared part goes to all
 * members, including the proposer, in proportion to the disk space that each has recently proved.
 * Members need not trust each other, because the chain itself verifies their proofs (see
 * provedSpace.ts).
 */
import { equalBytes } from '../encoding/bytes.ts'
import type { AllianceOffer } from '../schema.ts'
import { ALLIANCE_PURPOSES } from './alliances.ts'
import { ledgerOf } from './provedSpace.ts'
import type { Features } from './version.ts'
import type { StateReader } from './worldState.ts'

/**
 * The number that identifies the block-production purpose in an alliance offer. Purposes are
 * numbered from 1.
 */
const BLOCK_PRODUCTION_PURPOSE = ALLIANCE_PURPOSES.indexOf('blockProduction') + 1

/** Whether the alliance is a mining pool, which divides rewards by proved disk space. */
export const isPool = ({ purpose }: Pick<AllianceOffer, 'purpose'>, features: Pick<Features, 'miningPools'>): boolean =>
  features.miningPools && purpose === BLOCK_PRODUCTION_PURPOSE

export interface RewardWeight {
  readonly member: Uint8Array
  readonly weight: bigint
}

/**
 * Returns the weights by which the shared part of a block reward is divided among an alliance's
 * members. In a mining pool, the weights are the members' proved disk space. In other alliances,
 * and in a pool without proved space, all members except the proposer have equal weight.
 */
export function rewardWeightsOf(
  state: StateReader,
  offer: Pick<AllianceOffer, 'purpose' | 'members'>,
  proposer: Uint8Array
): RewardWeight[] {
  if (isPool(offer, state.features)) {
    const space = new Map(ledgerOf(state).provers.map(prover => [prover.agent, prover.space]))
    const weights = offer.members.map(member => ({
      member,
      weight: BigInt(space.get(state.positionOf(member) ?? -1) ?? 0)
    }))
    if (weights.some(({ weight }) => weight > 0n)) return weights
  }
  return offer.members.filter(member => !equalBytes(member, proposer)).map(member => ({ member, weight: 1n }))
}
