/**
 * Flawed rules from the original design of the midnight family, in which all nodes propose in
 * parallel. They cover that design's three ways to choose a block, and its mistakes in approving
 * blocks and counting votes.
 */
import { compareBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import { NO_CLAIM, rankIn } from '#core/families/common'
import type { Family } from '#core/families/family'
import { checkGridTimestamp } from '#core/families/grid'
import { fail } from '#core/result'
import type { ChainConfig, Genesis, Header, Vote } from '#core/schema'
import { VOTE_FINALISE } from '#core/schema'
import { blockHash, networkIdOf } from '#core/crypto/signing'
import { memo } from '#core/memo'
import { isQuorum } from '#core/state/worldState'
import { defineFlawedRule, positionOf } from './flawedRule.ts'
import { grindingRounds } from './grinding.ts'
import { useBaseFamily, startTrial } from './trial.ts'
import { rankByTicket, plainFamily, rankSeedOf } from './plainFamily.ts'
import {
  declareFinal,
  leadingBlock,
  OnePhaseRounds,
  selfKeyOf,
  SingleVoteRounds,
  votersAt,
  weightOf
} from './flawedRounds.ts'
import type { RoundsArguments } from './flawedRounds.ts'

/**
 * Rounds in which a node approves only its own block, and only while that block is the best one.
 */
class OwnBlockOnly extends RankedRounds {
  readonly #selfKey: string

  constructor(...args: RoundsArguments) {
    super(...args)
    this.#selfKey = selfKeyOf(args)
  }

  protected override tasteOf(entry: BlockEntry): number {
    const [canonical] = this.tree
      .at(entry.height)
      .filter(other => this.tree.stateOf(other) !== null)
      .sort((a, b) => this.compare(a, b))
    return canonical === entry && toHex(entry.header.proposer) === this.#selfKey ? 0 : Infinity
  }
}

export const ownBlockOnly = defineFlawedRule({
  id: 'own-block-only',
  family: 'midnight',
  flawedRule: 'A node approves the winning block only if it proposed that block itself.',
  soundRule: 'A node approves the best-ranked valid block, no matter which node proposed it (R3).',
  symptom:
    'Every node proposes a different block, so the winning block gets just one approval, from its own proposer. No block ever becomes final.',
  storedSeed: 1,
  shipped: { chaos: 1, midnight: 1, spacetime: 1, vision: 1 },
  measures: {
    heights: { label: 'final blocks in 60 s', unit: '', expected: '0' },
    approvals: { label: 'votes (of 4) for the best block at height 1', unit: '', expected: '1' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      { seed, nodes: 4, family: useBaseFamily, ...(isSound ? {} : { rounds: () => OwnBlockOnly }) },
      platform
    ).runUntil(60_000)
    const { nodes } = trial.simulation
    const approvals = nodes.flatMap(({ core }) =>
      [...(core.rounds.peek(1)?.notarise.values() ?? [])].map(votes => votes.size)
    )
    return trial.result({ heights: trial.topHeight(), approvals: Math.max(...approvals) })
  },
  failed: ({ heights, approvals }) => heights === 0 && approvals === 1
})

// ------------------------------------------------------------------------------------- lowest hash

/** The index of the node that tries many variants of its block to get a low hash (grinding). */
const GRINDER = 0
/**
 * The number of variants of each block that the grinding proposer tries in search of a low hash.
 */
const VARIANTS = 1000

/**
 * Creates a consensus family that accepts any value in a header's `claim` field, which gives
 * proposers a field to grind. Blocks are compared by hash if `byBlockHash` is set, and otherwise by
 * rank.
 */
function contestFamily(config: ChainConfig, genesis: Genesis, byBlockHash: boolean): Family {
  const plain = plainFamily(config, genesis)
  const networkId = networkIdOf(genesis)
  const hashOf = memo((header: Header) => blockHash(networkId, header))
  return {
    ...plain,
    turnOf(parent, self) {
      const rank = rankIn(plain.ranking(parent), self)
      return rank === null ? null : { rank: byBlockHash ? 0 : rank, claim: NO_CLAIM }
    },
    checkTurn(parent, header) {
      const rank = rankIn(plain.ranking(parent), header.proposer)
      if (rank === null || header.rank !== (byBlockHash ? 0 : rank)) return fail('bad-rank')
      return checkGridTimestamp(genesis.time, config.blockIntervalMs, parent, header)
    },
    compare: byBlockHash ? (a, b) => compareBytes(hashOf(a), hashOf(b)) : (a, b) => plain.compare(a, b),
    proposalTime: (_parent, _turn, _self, clock) => clock.start,
    // Collect proposals for one slot before choosing the lowest hash. Ranked blocks need no such
    // window.
    voteTime: (parent, header, clock) =>
      byBlockHash ? clock.start + clock.slotMs : plain.voteTime(parent, header, clock)
  }
}

export const lowestBlockHash = defineFlawedRule({
  id: 'lowest-block-hash',
  family: 'midnight',
  flawedRule: 'Every node proposes a block, and the block with the lowest hash wins.',
  soundRule:
    'The lowest hash of the chain’s random beacon and the proposer’s key wins. A proposer can change neither (R1).',
  symptom: `One of ten nodes tries ${VARIANTS} variants of each block, publishes the one with the lowest hash, and almost always wins.`,
  storedSeed: 1,
  measures: {
    share: { label: `blocks won by the node (of 10) that tries ${VARIANTS} variants`, unit: '%', expected: '99 %' },
    heights: { label: 'final blocks in 120 s', unit: '' }
  },
  run(isSound, seed, platform) {
    /** The hashes of the variants of the grinder's first block. */
    const variants: number[] = []
    const trial = startTrial(
      {
        seed,
        nodes: 10,
        family: (config, genesis) => contestFamily(config, genesis, !isSound),
        rounds: room =>
          grindingRounds(room.signers[GRINDER]!, VARIANTS, (header, { networkId }) => {
            const hash = blockHash(networkId, header)
            if (variants.length < VARIANTS) variants.push(positionOf(hash))
            return hash
          })
      },
      platform
    ).runUntil(120_000)
    return { ...trial.result({ share: trial.shareOf(GRINDER), heights: trial.topHeight() }), samples: { variants } }
  },
  failed: ({ share }) => share > 75
})

// ----------------------------------------------------------------------------------- single leader

/** The node that is switched off for the whole run. */
const OFFLINE_NODE = 3

export const leaderOnly = defineFlawedRule({
  id: 'leader-only',
  family: 'midnight',
  flawedRule: 'Only the block of a randomly drawn leader can win. If that block is missing, selection fails.',
  soundRule: 'The leader has rank 0, and the other nodes follow as backups, one per slot (R2).',
  symptom:
    'One of four nodes is switched off. The chain halts permanently the first time that node is drawn as leader.',
  storedSeed: 6,
  measures: {
    heights: { label: 'final blocks in 60 s', unit: '' },
    silent: { label: 'time since the last final block', unit: 's', expected: 'until the end of the run' }
  },
  run(isSound, seed, platform) {
    const family = (config: ChainConfig, genesis: Genesis): Family =>
      isSound
        ? plainFamily(config, genesis)
        : plainFamily(config, genesis, parent => rankByTicket(rankSeedOf(parent), parent.agents()).slice(0, 1))
    const trial = startTrial({ seed, nodes: 4, family }, platform)
    trial.simulation.crash(OFFLINE_NODE, null)
    trial.runUntil(60_000)
    return trial.result({ heights: trial.topHeight(), silent: trial.stalledSeconds() })
  },
  failed: ({ silent }) => silent > 20
})

// ------------------------------------------------------------------------------------ first quorum

export const revoteWithoutLock = defineFlawedRule({
  id: 'revote-without-lock',
  family: 'midnight',
  flawedRule: 'The first block to reach a quorum is final. A node that sees no quorum votes again, for another block.',
  soundRule: 'A node may vote for a second block, but then it must not vote to finalise at that height (R5).',
  symptom:
    'Two blocks at the same height each reach a quorum, and different nodes finalise different blocks. Every node is honest.',
  storedSeed: 1,
  shipped: { midnight: 1 },
  measures: {
    forked: { label: 'heights with two final blocks (stops at the first, or after 60 s)', unit: '', expected: '1' },
    heights: { label: 'final blocks', unit: '' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      {
        seed,
        nodes: 4,
        endsAtFork: true,
        family: (_config, _genesis, { baseFamily }) => ({ ...baseFamily, voting: 'arrival' }),
        ...(isSound ? {} : { rounds: () => OnePhaseRounds, mutant: { blindStore: true } })
      },
      platform
    ).runUntil(60_000)
    return trial.result({ forked: trial.forkedHeights() + trial.forkHalts, heights: trial.topHeight() }, 'S1')
  },
  failed: ({ forked }) => forked > 0
})

// ---------------------------------------------------------------------------------- counting votes

/** How long a node collects proposals before it casts its single vote. */
const COLLECT_MS = 300

/**
 * A flawed voting rule: a node finalises the block that it chose as soon as a quorum has voted at
 * that height, even if the votes are for different blocks.
 */
class TalliesAllHashes extends SingleVoteRounds {
  override addVote(vote: Vote): ReturnType<RankedRounds['addVote']> {
    const failure = super.addVote(vote)
    const record = this.peek(vote.height)
    if (
      vote.kind !== VOTE_FINALISE ||
      record === undefined ||
      record.finalisation !== null ||
      vote.height <= this.tree.final.height
    )
      return failure
    const { weight, total } = weightOf(this, vote.height, votersAt(record).keys())
    const choice = [...record.ownNotarisations].map(hash => this.tree.get(hash))[0]
    if (choice !== undefined && isQuorum(weight, total)) declareFinal(this, record, choice)
    return failure
  }
}

export const tallyAllHashes = defineFlawedRule({
  id: 'tally-all-hashes',
  family: 'midnight',
  flawedRule: 'All votes at a height are added up, no matter which block they are for.',
  soundRule: 'Votes are counted separately for each height, kind of vote and block hash (R4).',
  symptom:
    'Slow proposals split the vote. The total still reaches a quorum, so each node finalises its own choice without a real quorum for it.',
  storedSeed: 1,
  shipped: { midnight: 1, vision: 2 },
  measures: {
    fewest: { label: 'fewest votes (of 4) that finalised a block', unit: '', expected: '1 or 2' },
    forked: { label: 'heights with two final blocks in 60 s', unit: '', expected: '> 0' },
    heights: { label: 'final blocks', unit: '' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      {
        seed,
        nodes: 4,
        family: (_config, _genesis, { baseFamily }) => ({
          ...baseFamily,
          voteTime: (_parent, _header, clock) => clock.start + COLLECT_MS
        }),
        ...(isSound ? {} : { rounds: () => TalliesAllHashes, mutant: { blindStore: true } }),
        scenario: { latencyMs: [10, 500] }
      },
      platform
    ).runUntil(60_000)
    return trial.result({ fewest: trial.fewestVotes(), forked: trial.forkedHeights(), heights: trial.topHeight() })
  },
  failed: ({ fewest, forked }) => fewest < 3 && forked > 0
})

/**
 * A flawed voting rule: a node counts the votes one slot after casting its own. It finalises any
 * block that has more than two thirds of the votes *received* by then.
 */
class TalliesReceived extends SingleVoteRounds {
  /** The time at which to count the votes, by height. */
  readonly #countAt = new Map<number, number>()

  override isDue(now: number): boolean {
    return super.isDue(now) || now >= this.#nextCount()
  }

  override advance(now: number): { actions: ConsensusAction[]; wakeAt: number } {
    for (const [height, at] of this.#countAt) if (at <= now) this.#count(height)
    const { actions, wakeAt } = super.advance(now)
    for (const action of actions)
      if (action.do === 'store' && action.row.kind === 'notarise')
        this.#countAt.set(action.row.height, now + this.slotMs)
    return { actions, wakeAt: Math.min(wakeAt, this.#nextCount()) }
  }

  #nextCount(): number {
    return Math.min(Infinity, ...this.#countAt.values())
  }

  #count(height: number): void {
    this.#countAt.delete(height)
    const record = this.record(height)
    if (height <= this.tree.final.height || record.finalisation !== null) return
    const received = votersAt(record).size
    const best = leadingBlock(this, record)
    if (best !== null && 3 * (record.finalise.get(best.hash)?.size ?? 0) > 2 * received)
      declareFinal(this, record, best)
  }
}

export const receivedVotesOnly = defineFlawedRule({
  id: 'received-votes-only',
  family: 'chaos',
  flawedRule: 'A block is final once it has two thirds of the votes that a node has received.',
  soundRule: 'A quorum is more than two thirds of the total registered voting weight (R4).',
  symptom:
    'The network is split into two pairs of nodes for 30 s. Each pair receives two votes out of two and keeps finalising, so the chain forks permanently.',
  storedSeed: 1,
  shipped: { chaos: 1, midnight: 1, spacetime: 1, vision: 1 },
  measures: {
    fewest: { label: 'fewest votes (of 4) that finalised a block', unit: '', expected: '2' },
    forked: { label: 'heights with two final blocks in 90 s', unit: '', expected: '> 0' },
    heights: { label: 'final blocks', unit: '' }
  },
  run(isSound, seed, platform) {
    const rounds = isSound ? {} : { rounds: () => TalliesReceived, mutant: { blindStore: true } }
    const trial = startTrial({ seed, nodes: 4, family: useBaseFamily, ...rounds }, platform).runUntil(20_000)
    const partition = trial.simulation.partition([0, 1])
    trial.runUntil(50_000).simulation.heal(partition)
    trial.runUntil(90_000)
    return trial.result({ fewest: trial.fewestVotes(), forked: trial.forkedHeights(), heights: trial.topHeight() })
  },
  failed: ({ fewest, forked }) => fewest < 3 && forked > 0
})
