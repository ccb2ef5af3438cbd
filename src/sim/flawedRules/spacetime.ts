/**
 * Flawed rules from the original design of the spacetime family: how proof-of-space challenges are
 * derived, and how a plot is bound to its owner.
 */
import { compareBytes, concat, equalBytes, u32le } from '../../core/encoding/bytes'
import { encode } from '../../core/encoding/codec'
import { taggedHash } from '../../core/crypto/hash'
import { byTicket, firstOpenRank, NO_CLAIM, cachePerParent, rankIn } from '../../core/families/common'
import type { Family, PendingHeader, RankedProposer } from '../../core/families/family'
import { checkGridTimestamp } from '../../core/families/grid'
import { fail } from '../../core/result'
import { Header } from '../../core/schema'
import type { ChainConfig, Genesis } from '../../core/schema'
import type { WorldState } from '../../core/state/worldState'
import { defineFlawedRule } from './flawedRule'
import { grindingRounds } from './grinding'
import { startTrial } from './trial'
import type { TrialRoom } from './trial'
import { parallelFamily, plainFamily, rankSeedOf } from './plainFamily'

/** Leaves per plot. Plots are tiny because every verifier here computes all their leaves. */
const LEAVES = 8

function leafOf(owner: Uint8Array, index: number): Uint8Array {
  return taggedHash('lab-leaf', u32le(index), owner)
}

function scoreOf(challenge: Uint8Array, leaf: Uint8Array): Uint8Array {
  return taggedHash('lab-score', challenge, leaf)
}

/** Returns the best leaf of an honest plot. The lowest score wins. */
function bestLeaf(challenge: Uint8Array, owner: Uint8Array): { score: Uint8Array; index: number } {
  const scores = Array.from({ length: LEAVES }, (_, index) => ({
    score: scoreOf(challenge, leafOf(owner, index)),
    index
  }))
  return scores.reduce((best, next) => (compareBytes(next.score, best.score) < 0 ? next : best))
}

function rankByScore(challenge: Uint8Array, agents: readonly { publicKey: Uint8Array }[]): RankedProposer[] {
  return agents.map(({ publicKey }) => ({ publicKey, ticket: bestLeaf(challenge, publicKey).score })).sort(byTicket)
}

// -------------------------------------------------------------------------------------- challenges

/** The miner that grinds its blocks. It tries `VARIANTS` variants of each. */
const GRINDER = 0
const VARIANTS = 100

/**
 * Derives the next challenge from a hash of the block header, as the flawed rule does. The state
 * root is zeroed because it is not yet known when the family updates its memory.
 */
function challengeAfter(header: PendingHeader): Uint8Array {
  return taggedHash('lab-challenge', encode(Header, { ...header, stateRoot: new Uint8Array(32) }))
}

/**
 * Creates a consensus family that accepts any value in a header's `claim` field. The field models
 * the block contents that a miner is free to choose.
 */
function challengeFamily(config: ChainConfig, genesis: Genesis, fromBlock: boolean): Family {
  const challengeOf = (parent: WorldState): Uint8Array => {
    const { memory } = parent
    return fromBlock && memory.length > 0 ? memory : rankSeedOf(parent)
  }
  const plain = plainFamily(config, genesis, parent => rankByScore(challengeOf(parent), parent.agents()))
  return {
    ...plain,
    checkTurn: (parent, header) =>
      rankIn(plain.ranking(parent), header.proposer) === header.rank
        ? checkGridTimestamp(genesis.time, config.blockIntervalMs, parent, header)
        : fail('bad-rank'),
    advance: (_parent, header) => challengeAfter(header)
  }
}

/**
 * Scores a block variant by how well the grinder's plot does in the challenge that follows it:
 * first by rank, then by plot score. Lower is better.
 */
function nextChallengeScore(room: TrialRoom): (header: Header) => Uint8Array {
  const agents = room.signers
  return header => {
    const ranking = rankByScore(challengeAfter(header), agents)
    const rank = ranking.findIndex(({ publicKey }) => equalBytes(publicKey, agents[GRINDER]!.publicKey))
    return concat(Uint8Array.of(rank), ranking[rank]!.ticket)
  }
}

export const challengeIsBlockHash = defineFlawedRule({
  id: 'challenge-is-block-hash',
  family: 'spacetime',
  flawedRule: 'The next challenge is derived from the hash of the accepted block.',
  soundRule:
    'The challenge is derived from the chain’s random beacon, which does not depend on the contents of any block.',
  symptom: `Five miners have equal plots. One tries ${VARIANTS} variants of each block it proposes and picks the one whose next challenge favours its own plot. It almost never loses again.`,
  storedSeed: 1,
  measures: {
    share: { label: 'blocks won by that miner (of 5) after its first block', unit: '%', expected: '99 %' },
    heights: { label: 'final blocks in 120 s', unit: '' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      {
        seed,
        nodes: 5,
        family: (config, genesis) => challengeFamily(config, genesis, !isSound),
        rounds: room => grindingRounds(room.signers[GRINDER]!, VARIANTS, nextChallengeScore(room))
      },
      platform
    ).runUntil(120_000)
    return {
      measurements: { share: trial.shareAfterFirst(GRINDER), heights: trial.topHeight() },
      violation: trial.violation()
    }
  },
  failed: ({ share }) => share > 75
})

/**
 * The winning threshold: a miner wins a challenge if the first byte of its draw is below this. At
 * 102 of 256, about one challenge in eight has no winner among four miners.
 */
const TARGET = 102
/**
 * How many future challenges a miner searches for one that it wins. Four miners practically never
 * miss this many in a row.
 */
const MAX_EPOCHS = 64
/** Ranks per epoch, which must be at least the number of miners. */
const RANKS_PER_EPOCH = 256

/**
 * Creates a family that ranks the miners who meet the target of each epoch's challenge, lowest
 * score first. A miner's rank is epoch · 256 + its position.
 */
function targetFamily(config: ChainConfig, genesis: Genesis, epochs: number): Family {
  const winners = cachePerParent(parent => {
    const cache = new Map<number, RankedProposer[]>()
    return (epoch: number): RankedProposer[] => {
      let list = cache.get(epoch)
      if (list === undefined) {
        const scores = rankByScore(taggedHash('lab-epoch', u32le(epoch), rankSeedOf(parent)), parent.agents())
        cache.set(epoch, (list = scores.filter(({ ticket }) => taggedHash('lab-draw-score', ticket)[0]! < TARGET)))
      }
      return list
    }
  })
  const plain = plainFamily(config, genesis)
  const epochOf = (rank: number): number => Math.floor(rank / RANKS_PER_EPOCH)
  const slotOf = (rank: number): number => epochOf(rank) + (rank % RANKS_PER_EPOCH)
  return {
    ...plain,
    ranking: parent => winners(parent)(0),
    turnOf(parent, self, clock) {
      const first = epochs === 1 ? 0 : firstOpenRank(clock)
      for (let epoch = first; epoch < first + epochs; epoch++) {
        const position = rankIn(winners(parent)(epoch), self)
        if (position !== null) return { rank: epoch * RANKS_PER_EPOCH + position, claim: NO_CLAIM }
      }
      return null
    },
    checkTurn(parent, header) {
      const epoch = epochOf(header.rank)
      if (epochs === 1 && epoch > 0) return fail('bad-rank', 'there is one challenge per block')
      if (rankIn(winners(parent)(epoch), header.proposer) !== header.rank % RANKS_PER_EPOCH) return fail('bad-rank')
      return checkGridTimestamp(genesis.time, config.blockIntervalMs, parent, header)
    },
    proposalTime: (_parent, turn, _self, clock) =>
      clock.start + Math.max(0, slotOf(turn.rank) - firstOpenRank(clock)) * clock.slotMs,
    voteTime: (_parent, header, clock) =>
      clock.start + Math.max(0, slotOf(header.rank) - firstOpenRank(clock)) * clock.slotMs
  }
}

export const challengeOnlyFromBlocks = defineFlawedRule({
  id: 'challenge-only-from-blocks',
  family: 'spacetime',
  flawedRule: 'A new challenge is issued only when a block is accepted.',
  soundRule: 'A new challenge is issued at fixed time intervals, whether or not a block was accepted.',
  symptom:
    'Eventually no plot meets the target. Without a block there is no new challenge, so the chain halts permanently.',
  storedSeed: 1,
  measures: {
    heights: { label: 'final blocks in 120 s', unit: '' },
    silent: { label: 'time since the last final block', unit: 's', expected: 'until the end of the run' }
  },
  run(isSound, seed, platform) {
    const family = (config: ChainConfig, genesis: Genesis): Family =>
      targetFamily(config, genesis, isSound ? MAX_EPOCHS : 1)
    const trial = startTrial({ seed, nodes: 4, family }, platform).runUntil(120_000)
    return {
      measurements: { heights: trial.topHeight(), silent: trial.stalledSeconds() },
      violation: trial.violation()
    }
  },
  failed: ({ silent }) => silent > 40
})

// ---------------------------------------------------------------------------------- plot ownership

/** The Byzantine node, which has no plot. */
const FORGER = 3
/**
 * The number of leaves that the forger makes up per block. Each costs one hash and no disk space.
 */
const FORGED_LEAVES = 1000

/** Makes up leaves for a challenge and returns the one with the lowest score. */
function forgeLeaf(challenge: Uint8Array): Uint8Array {
  let best = taggedHash('lab-invented', u32le(0), challenge)
  for (let i = 1; i < FORGED_LEAVES; i++) {
    const leaf = taggedHash('lab-invented', u32le(i), challenge)
    if (compareBytes(scoreOf(challenge, leaf), scoreOf(challenge, best)) < 0) best = leaf
  }
  return best
}

/**
 * Creates a family whose claim is a proof followed by its score.
 *
 * Under the flawed rule, the proof is a leaf and the root of its Merkle tree. A tree may have a
 * single leaf, so any leaf passes. Under the sound rule (`isBound`), the proof is an index into the
 * owner's registered plot, and the verifier computes the leaf. The forger has no registered plot.
 */
function plotFamily(config: ChainConfig, genesis: Genesis, room: TrialRoom, isBound: boolean): Family {
  const forger = room.signers[FORGER]!.publicKey
  const leafIn = (proposer: Uint8Array, proof: Uint8Array): Uint8Array | null => {
    if (!isBound)
      return proof.length === 64 && equalBytes(proof.subarray(32), taggedHash('lab-root', proof.subarray(0, 32)))
        ? proof.subarray(0, 32)
        : null
    const count = equalBytes(proposer, forger) ? 0 : LEAVES
    return proof.length === 1 && proof[0]! < count ? leafOf(proposer, proof[0]!) : null
  }
  const claims = cachePerParent(() => new Map<number, Uint8Array>())
  const claimOf = (parent: WorldState, self: Uint8Array): Uint8Array => {
    const cache = claims(parent)
    const owner = room.indexOf(self)
    let claim = cache.get(owner)
    if (claim === undefined) {
      const challenge = rankSeedOf(parent)
      const { index } = bestLeaf(challenge, self)
      const leaf = owner === FORGER ? forgeLeaf(challenge) : leafOf(self, index)
      const proof = isBound ? Uint8Array.of(index) : concat(leaf, taggedHash('lab-root', leaf))
      cache.set(owner, (claim = concat(proof, scoreOf(challenge, leaf))))
    }
    return claim
  }
  const honestLeaves = (room.signers.length - 1) * LEAVES
  /** Estimates the rank as the expected number of honest leaves with a lower score. */
  const rankOf = (claim: Uint8Array): number => {
    const score = claim.subarray(-32)
    return Math.floor(((score[0]! * 256 + score[1]!) * honestLeaves) / 65_536)
  }
  return {
    ...parallelFamily(config, genesis),
    ranking: () => [],
    turnOf(parent, self) {
      const claim = claimOf(parent, self)
      return { rank: rankOf(claim), claim }
    },
    checkTurn(parent, header) {
      const { claim } = header
      const leaf = leafIn(header.proposer, claim.subarray(0, -32))
      if (leaf === null || !equalBytes(claim.subarray(-32), scoreOf(rankSeedOf(parent), leaf)))
        return fail('bad-proof', 'not a leaf of a registered plot')
      if (header.rank !== rankOf(claim)) return fail('bad-rank')
      return checkGridTimestamp(genesis.time, config.blockIntervalMs, parent, header)
    },
    compare: (a, b) => a.rank - b.rank || compareBytes(a.claim.subarray(-32), b.claim.subarray(-32))
  }
}

export const plotNotBound = defineFlawedRule({
  id: 'plot-not-bound',
  family: 'spacetime',
  flawedRule: 'The verifier trusts the plot root given in the block and does not recompute the leaf.',
  soundRule:
    'Each plot is registered to its owner, and the verifier recomputes the leaf from the owner’s key and the leaf’s index.',
  symptom: `One of four nodes has no plot. It makes up ${FORGED_LEAVES} leaves per challenge, presents the best as a one-leaf plot, and wins nearly every block.`,
  storedSeed: 1,
  measures: {
    share: { label: 'blocks won by the node without a plot', unit: '%', expected: '98 %' },
    heights: { label: 'final blocks in 120 s', unit: '' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      { seed, nodes: 4, family: (config, genesis, room) => plotFamily(config, genesis, room, isSound) },
      platform
    ).runUntil(120_000)
    return { measurements: { share: trial.shareOf(FORGER), heights: trial.topHeight() }, violation: trial.violation() }
  },
  failed: ({ share }) => share > 50
})
