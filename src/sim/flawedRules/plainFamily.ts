/**
 * A minimal consensus family (a rule for ranking proposers) on which flawed rules are tested, so
 * that two runs differ only in the rule under test.
 */
import { u32le } from '#core/encoding/bytes'
import { taggedHash } from '#core/crypto/hash'
import {
  byTicket,
  checkKnownRank,
  familyDefaults,
  NO_CLAIM,
  cachePerParent,
  rankIn,
  slotAfterStart
} from '#core/families/common'
import type { Family, RankedProposer } from '#core/families/family'
import { checkGridTimestamp } from '#core/families/grid'
import type { ChainConfig, Genesis } from '#core/schema'
import type { WorldState } from '#core/state/worldState'

/**
 * Ranks agents by lottery tickets that depend only on the random beacon and their keys, so a
 * proposer cannot influence the order.
 */
export function rankByTicket(seed: Uint8Array, agents: readonly { publicKey: Uint8Array }[]): RankedProposer[] {
  return agents
    .map(({ publicKey }) => ({ publicKey, ticket: taggedHash('lab-ticket', seed, publicKey) }))
    .sort(byTicket)
}

/**
 * Returns the random beacon value from which the proposer ranking of the height after `parent` is
 * derived (R1).
 */
export function rankSeedOf(parent: WorldState): Uint8Array {
  return parent.chain.previousSeed
}

/**
 * Creates a consensus family that ranks every registered agent. The agent at rank r proposes r
 * slots after the round starts, and voting on its block starts at the same time.
 * @param ranking Returns the proposers, best first. Defaults to ranking by lottery tickets derived
 *   from the random beacon.
 */
export function plainFamily(
  config: ChainConfig,
  genesis: Genesis,
  ranking: (parent: WorldState) => RankedProposer[] = parent => rankByTicket(rankSeedOf(parent), parent.agents())
): Family {
  const ranked = cachePerParent(ranking)
  return {
    ...familyDefaults(config, genesis),
    name: 'lab',
    ranking: ranked,
    turnOf(parent, self) {
      const rank = rankIn(ranked(parent), self)
      return rank === null ? null : { rank, claim: NO_CLAIM }
    },
    checkTurn: (parent, header) =>
      checkKnownRank(rankIn(ranked(parent), header.proposer), header) ??
      checkGridTimestamp(genesis.time, config.blockIntervalMs, parent, header),
    proposalTime: (_parent, turn, _self, clock) => slotAfterStart(turn.rank, clock)
  }
}

/**
 * Like `plainFamily`, but all agents propose at the start of the round. Ranks only order the votes.
 */
export function parallelFamily(config: ChainConfig, genesis: Genesis): Family {
  return { ...plainFamily(config, genesis), proposalTime: (_parent, _turn, _self, clock) => clock.start }
}

/** Draws a 32-bit number from the first four bytes of a hash. */
export function drawUint32(seed: Uint8Array, index: number): number {
  const hash = taggedHash('lab-draw', u32le(index), seed)
  return ((hash[0]! << 24) | (hash[1]! << 16) | (hash[2]! << 8) | hash[3]!) >>> 0
}
