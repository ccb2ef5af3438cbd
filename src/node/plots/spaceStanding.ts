/**
 * Computes an agent's standing in a proof-of-space room: its fraction of the total disk space, its
 * expected time between blocks and its reward pool.
 */
import type { SpaceView } from '#shared/space'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import { MEMBERSHIP_SPACE } from '#core/consensus/validatorSet'
import { HASH_BYTES } from '#core/crypto/hash'
import { maxCountedLeaves, SpaceParameters } from '#core/families/spacetime/rules'
import { nameFromBytes } from '#core/names'
import { isPool, rewardWeightsOf } from '#core/state/miningPool'
import { provedPages } from '#core/state/provedSpace'
import { activeAlliances } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'

type SpaceStanding = Pick<SpaceView, 'counts' | 'countedBytes' | 'votes' | 'share' | 'expectedWaitMs' | 'pool'>

export function spaceStandingOf(core: NodeCore): SpaceStanding {
  const { publicKey, genesis, rules } = core
  const { state } = core.head()
  const votes = genesis.membership === MEMBERSHIP_SPACE
  if (state === null) return { counts: false, countedBytes: null, votes, share: null, expectedWaitMs: null, pool: null }
  const counts = rules.familyOf(state).name === 'spacetime'
  const share = counts || votes ? spaceFractionOf(state, publicKey) : null
  return {
    counts,
    countedBytes: counts
      ? maxCountedLeaves(decodeTrusted(SpaceParameters, state.config.parameters), state) * HASH_BYTES
      : null,
    votes,
    share,
    expectedWaitMs: counts && share !== null && share > 0 ? state.config.blockIntervalMs / share : null,
    pool: poolOf(state, publicKey)
  }
}

/**
 * Returns the agent's fraction of the recently proved disk space, or of the registered disk space
 * if none was proved. Returns null if both totals are zero.
 */
function spaceFractionOf(state: WorldState, publicKey: Uint8Array): number | null {
  const proved = provedPages(state)
  const amounts =
    proved === null ? state.plots().map(({ owner, leaves }) => [toHex(owner), leaves] as const) : [...proved]
  const sum = (of: typeof amounts): number => of.reduce((total, [, amount]) => total + amount, 0)
  const all = sum(amounts)
  return all === 0 ? null : sum(amounts.filter(([owner]) => owner === toHex(publicKey))) / all
}

/**
 * Describes the alliance that shares the agent's rewards, selected by the same rule that the chain
 * uses.
 */
function poolOf(state: WorldState, publicKey: Uint8Array): SpaceView['pool'] {
  const record = state.agent(publicKey)
  const [offer] = (record === null ? [] : activeAlliances(state, record))
    .map(({ offer }) => offer)
    .sort((a, b) => b.terms.rewardShare - a.terms.rewardShare)
  if (offer === undefined || offer.terms.rewardShare === 0 || !isPool(offer, state.features)) return null
  const parts = rewardWeightsOf(state, offer, publicKey)
  const all = Number(parts.reduce((sum, { weight }) => sum + weight, 0n))
  const own = parts.find(({ member }) => equalBytes(member, publicKey))
  // No member of the reward pool has proved any disk space yet.
  if (own === undefined) return null
  const others = offer.members.filter(member => !equalBytes(member, publicKey))
  return {
    others: others.map(member => nameFromBytes(state.agent(member)?.name ?? new Uint8Array(0)) ?? '?'),
    shared: offer.terms.rewardShare / 1000,
    part: Number(own.weight) / all
  }
}
