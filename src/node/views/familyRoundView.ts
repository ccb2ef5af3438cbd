/** Derives the parts of the round's view that only one family has: who is in sync, or whose space counts. */
import type { RoundView, SpaceRoundView } from '#shared/views/chain'
import type { BlockEntry } from '#core/chain/blockTree'
import { HASH_BYTES } from '#core/crypto/hash'
import { cachedHex, equalBytes, toHex } from '#core/encoding/bytes'
import { cachePerParent, eligibleAgents } from '#core/families/common'
import { claimedScore } from '#core/families/spacetime/claim'
import { isAlive, type WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'

/** The leading bytes of a score that are shown. They tell apart the best proofs of the largest rooms. */
const SCORE_BYTES = 6

/** A room can hold many plots, and the view is derived several times for each state. */
const registeredBytesOf = cachePerParent(() => new Map<string, number>())

function ownRegisteredBytes({ publicKey }: NodeCore, state: WorldState): number {
  const known = registeredBytesOf(state)
  const key = cachedHex(publicKey)
  if (!known.has(key)) {
    const own = state.plots().filter(({ owner }) => equalBytes(owner, publicKey))
    known.set(key, HASH_BYTES * own.reduce((sum, { leaves }) => sum + leaves, 0))
  }
  return known.get(key)!
}

function proofsAt(core: NodeCore, winner: BlockEntry): SpaceRoundView['proofs'] {
  const rivals = core.tree
    .at(winner.height)
    .filter(({ parent, invalid }) => parent === winner.parent && invalid === null)
  return rivals.flatMap(({ header }) => {
    const score = claimedScore(header)
    return score === null ? [] : { owner: cachedHex(header.proposer), score: toHex(score.subarray(0, SCORE_BYTES)) }
  })
}

export function familyRoundView(
  core: NodeCore,
  parent: BlockEntry,
  state: WorldState
): Pick<RoundView, 'inSync' | 'space'> {
  const family = core.rules.familyOf(state)
  if (family.gate !== undefined) {
    const { heartbeatTtl } = family
    const inSync = eligibleAgents(state, heartbeatTtl).filter(agent => isAlive(agent, parent.height + 1, heartbeatTtl))
    return { inSync: inSync.map(({ publicKey }) => cachedHex(publicKey)) }
  }
  if (family.space === undefined) return {}
  // A leaf is one hash.
  const miners = [...family.space(state)].map(([owner, leaves]) => ({ owner, bytes: HASH_BYTES * leaves }))
  return { space: { miners, ownRegisteredBytes: ownRegisteredBytes(core, state), proofs: proofsAt(core, parent) } }
}
