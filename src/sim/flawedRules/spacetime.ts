/**
 * Flawed rules from the original design of the spacetime family: how proof-of-space challenges are
 * derived, and how a plot is bound to its owner.
 */
import { compareBytes, concat, equalBytes, u32le } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { taggedHash } from '#core/crypto/hash'
import { byTicket, firstOpenRank, NO_CLAIM, cachePerParent, rankIn } from '#core/families/common'
import type { Family, PendingHeader, RankedProposer } from '#core/families/family'
import { checkGridTimestamp } from '#core/families/grid'
import { fail } from '#core/result'
import { Header } from '#core/schema'
import type { ChainConfig, Genesis } from '#core/schema'
import type { WorldState } from '#core/state/worldState'
import { defineFlawedRule, positionOf } from './flawedRule.ts'
import { grindingRounds } from './grinding.ts'
import { startTrial } from './trial.ts'
import type { TrialRoom } from './trial.ts'
import { parallelFamily, plainFamily, rankSeedOf } from './plainFamily.ts'

/**
 * The number of entries (leaves) in each proof-of-space plot. Plots are tiny here, because every
 * verifier recomputes all of a plot's leaves.
 */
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

/**
 * The index of the Byzantine miner, which tries `VARIANTS` variants of each of its blocks
 * (grinding).
 */
const GRINDER = 0
const VARIANTS = 100

/**
 * Derives the next proof-of-space challenge from a hash of the block header, as the flawed rule
 * does. The header's state root is zeroed, because the root is not yet known when the challenge is
 * stored.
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
 * Scores a block variant by how well the grinding miner would do in the proof-of-space challenge
 * derived from that variant. The miner's rank counts first, then the score of its proof. Lower is
 * better.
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
  // The lesson starts with a block by the grinding miner, so it must win the first.
  storedSeed: 5,
  measures: {
    share: { label: 'blocks won by that node (of 5) after its first block', unit: '%', expected: '99 %' },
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
    return trial.result({ share: trial.shareAfterFirst(GRINDER), heights: trial.topHeight() })
  },
  failed: ({ share }) => share > 75
})

/**
 * The winning threshold: a miner wins a proof-of-space challenge if the first byte of its hashed
 * score is below this. At 102 of 256, about one challenge in eight has no winner among four miners.
 */
const TARGET = 102
/**
 * The number of future challenges that a miner searches in order to find one that it wins. With
 * four miners, this many challenges in a row practically never lack a winner.
 */
const MAX_EPOCHS = 64
/**
 * The number of proposer ranks reserved for the winners of each challenge (epoch). It must be at
 * least the number of miners.
 */
const RANKS_PER_EPOCH = 256

/**
 * Creates a consensus family with one proof-of-space challenge per epoch. The miners who meet
 * `TARGET` are ordered by score, lowest first. A miner's rank is the epoch number times 256, plus
 * its position in that order.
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
    return trial.result({ heights: trial.topHeight(), silent: trial.stalledSeconds() })
  },
  failed: ({ silent }) => silent > 40
})

// ---------------------------------------------------------------------------------- plot ownership

/** The index of the Byzantine node, which has no proof-of-space plot and forges its proofs. */
const FORGER = 3
/**
 * The number of fake plot entries (leaves) that the Byzantine node tries per block. Each costs one
 * hash and no disk space.
 */
const FORGED_LEAVES = 1000

/** Makes up leaves for a challenge and returns the one with the lowest score. */
function forgeLeaf(challenge: Uint8Array): Uint8Array {
  let best = inventedLeaf(challenge, 0)
  for (let i = 1; i < FORGED_LEAVES; i++) {
    const leaf = inventedLeaf(challenge, i)
    if (compareBytes(scoreOf(challenge, leaf), scoreOf(challenge, best)) < 0) best = leaf
  }
  return best
}

const inventedLeaf = (challenge: Uint8Array, index: number): Uint8Array =>
  taggedHash('lab-invented', u32le(index), challenge)

/** The block whose challenge a lesson draws. No stored leaf is close to it, which the sound rule must cope with too. */
const SAMPLED_HEIGHT = 2

/** Returns the score of every leaf that a node stores or invents. */
function allScores(challenge: Uint8Array, owner: Uint8Array, isForger: boolean): number[] {
  const leafAt = (index: number) => (isForger ? inventedLeaf(challenge, index) : leafOf(owner, index))
  return Array.from({ length: isForger ? FORGED_LEAVES : LEAVES }, (_, i) => positionOf(scoreOf(challenge, leafAt(i))))
}

/**
 * Creates a consensus family in which a header's `claim` field holds a proof of space followed by
 * its score. Under the flawed rule, the proof is a leaf and the root of its Merkle tree. A tree may
 * have a single leaf, so any leaf passes. Under the sound rule (`isBound`), the proof is an index
 * into the owner's registered plot, and the verifier computes the leaf. The forger has no
 * registered plot.
 * @param samples receives each node's scores at `SAMPLED_HEIGHT`, under its number
 */
function plotFamily(
  config: ChainConfig,
  genesis: Genesis,
  room: TrialRoom,
  isBound: boolean,
  samples: Record<string, number[]>
): Family {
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
      if (parent.height + 1 === SAMPLED_HEIGHT) samples[owner] ??= allScores(challenge, self, owner === FORGER)
      const { index } = bestLeaf(challenge, self)
      const leaf = owner === FORGER ? forgeLeaf(challenge) : leafOf(self, index)
      const proof = isBound ? Uint8Array.of(index) : concat(leaf, taggedHash('lab-root', leaf))
      cache.set(owner, (claim = concat(proof, scoreOf(challenge, leaf))))
    }
    return claim
  }
  const honestLeaves = (room.signers.length - 1) * LEAVES
  /**
   * Estimates a proposer's rank from its proof of space. The rank is the expected number of entries
   * in honest plots that have a lower (better) score.
   */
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
  // The lesson needs a seed in which no stored leaf has rank 0 at `SAMPLED_HEIGHT`.
  storedSeed: 2,
  measures: {
    share: { label: 'blocks won by the node without a plot', unit: '%', expected: '98 %' },
    heights: { label: 'final blocks in 120 s', unit: '' }
  },
  run(isSound, seed, platform) {
    const samples = {}
    const trial = startTrial(
      { seed, nodes: 4, family: (config, genesis, room) => plotFamily(config, genesis, room, isSound, samples) },
      platform
    ).runUntil(120_000)
    return { ...trial.result({ share: trial.shareOf(FORGER), heights: trial.topHeight() }), samples }
  },
  failed: ({ share }) => share > 50
})
