/**
 * Flawed rules from the original design of the vision family, which draws a winning proposer and
 * six backups from a pool and runs a producer loop with its own timers.
 */
import { equalBytes, u32le } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import { taggedHash } from '#core/crypto/hash'
import { firstOpenRank, NO_CLAIM, cachePerParent, slotStart } from '#core/families/common'
import type { Family, Turn } from '#core/families/family'
import { fail } from '#core/result'
import type { ChainConfig, Genesis } from '#core/schema'
import type { WorldState } from '#core/state/worldState'
import type { SimPlatform } from '../engine/simulation.ts'
import { defineFlawedRule } from './flawedRule.ts'
import { startTrial, percent } from './trial.ts'
import type { TrialRoom } from './trial.ts'
import { drawUint32, plainFamily, rankSeedOf } from './plainFamily.ts'
import type { RoundsArguments } from './flawedRounds.ts'

/** The number of proposers drawn per height: the winner and six backups. */
const DRAWS = 7
/**
 * The number of repeated proposer draws (rotations) that a node looks ahead to find out when it may
 * propose. With four candidates, a node is drawn much sooner than that.
 */
const MAX_ROTATIONS = 32
/** The sample size for measurements that need no simulated network. */
const SAMPLED_HEIGHTS = 20_000

/**
 * Draws proposers by index from the sorted list of candidates. With `replacement`, as in the flawed
 * rule, the same candidate can be drawn more than once.
 */
function drawWinners(seed: Uint8Array, pool: readonly Uint8Array[], draws: number, replacement: boolean): Uint8Array[] {
  const remaining = [...pool]
  const winners: Uint8Array[] = []
  for (let i = 0; i < draws && remaining.length > 0; i++) {
    const index = drawUint32(seed, i) % remaining.length
    winners.push(remaining[index]!)
    if (!replacement) remaining.splice(index, 1)
  }
  return winners
}

interface SlotRules {
  replacement: boolean
  /**
   * Whether proposers are drawn again once the last backup proposer's slot has passed. Each new
   * draw adds a rotation number to the random seed.
   */
  rotations: boolean
  pool?: (parent: WorldState) => readonly Uint8Array[]
  seed?: (parent: WorldState) => Uint8Array
}

/**
 * Creates a consensus family in which proposers take turns in time slots that count from the
 * parent's timestamp. A proposer's rank is the number of its slot.
 */
function slotFamily(
  config: ChainConfig,
  genesis: Genesis,
  { replacement, rotations, pool, seed: seedOf = rankSeedOf }: SlotRules
): Family {
  const plain = plainFamily(config, genesis)
  const poolOf = pool ?? ((parent: WorldState) => parent.agents().map(({ publicKey }) => publicKey))
  const drawn = cachePerParent(() => new Map<number, Uint8Array[]>())
  const winners = (parent: WorldState, rotation: number): Uint8Array[] => {
    const cache = drawn(parent)
    let list = cache.get(rotation)
    if (list === undefined) {
      const seed = rotation === 0 ? seedOf(parent) : taggedHash('lab-rotation', u32le(rotation), seedOf(parent))
      cache.set(rotation, (list = drawWinners(seed, poolOf(parent), DRAWS, replacement)))
    }
    return list
  }
  return {
    ...plain,
    ranking: parent => winners(parent, 0).map(publicKey => ({ publicKey, ticket: NO_CLAIM })),
    turnOf(parent, self, clock) {
      const first = Math.floor(firstOpenRank(clock) / DRAWS)
      const last = rotations ? first + MAX_ROTATIONS : 0
      for (let rotation = rotations ? first : 0; rotation <= last; rotation++) {
        const slot = winners(parent, rotation).findIndex(winner => equalBytes(winner, self))
        if (slot !== -1) return { rank: rotation * DRAWS + slot, claim: NO_CLAIM }
      }
      return null
    },
    checkTurn(parent, { rank, proposer }) {
      const rotation = Math.floor(rank / DRAWS)
      const winner = winners(parent, rotation)[rank % DRAWS]
      return winner !== undefined && equalBytes(winner, proposer) && (rotations || rotation === 0)
        ? null
        : fail('bad-rank')
    },
    proposalTime: (_parent, turn, _self, clock) => slotStart(turn.rank, clock),
    voteTime: (_parent, header, clock) => slotStart(header.rank, clock)
  }
}

function syntheticSeed(number: number): Uint8Array {
  return taggedHash('lab-height', u32le(number))
}

function sampledHeights(): number[] {
  return Array.from({ length: SAMPLED_HEIGHTS }, (_, height) => height)
}

function syntheticPool(size: number): Uint8Array[] {
  return Array.from({ length: size }, (_, i) => Uint8Array.of(i))
}

// ---------------------------------------------------------------------------------------- the pool

/**
 * Gives each node its own family instance, to model a node that knows only the peers it is
 * connected to.
 */
function roundsWithLocalPools(room: TrialRoom, family: (node: number) => Family): typeof RankedRounds {
  return class extends RankedRounds {
    constructor(...args: RoundsArguments) {
      const [tree, options] = args
      const own = family(room.indexOf(options.self))
      // Execution results now differ between nodes, so they must not be shared.
      Object.assign(tree.rules, { familyOf: () => own, executions: undefined })
      super(...args)
    }
  }
}

/** The two nodes that have no link to each other. */
const UNLINKED: readonly [number, number] = [0, 1]

/** Returns the indices of the members that a node considers as candidates in its proposer draw. */
function localPoolOf(node: number, members: readonly number[]): number[] {
  const [left, right] = UNLINKED
  return members.filter(member => !((node === left && member === right) || (node === right && member === left)))
}

export const localPool = defineFlawedRule({
  id: 'local-pool',
  family: 'vision',
  flawedRule: 'Each node draws the winner from its own pool: itself and the peers it is connected to.',
  soundRule: 'The pool is the list of registered agents in the parent block’s state, which is the same on every node.',
  symptom:
    'One of the 28 links between 8 nodes is missing. The two affected nodes draw from 7 names instead of 8, get different winners, and reject the other nodes’ blocks.',
  // The lesson shows the first six draws, so the full list must give no unlinked node in them.
  storedSeed: 54,
  measures: {
    agree: { label: 'heights (of 20,000) where an affected node draws the same winner', unit: '%', expected: '12 %' },
    heights: { label: 'final blocks in 60 s on most nodes', unit: '' },
    behind: { label: 'blocks that an affected node is behind', unit: '', expected: 'nearly all' }
  },
  run(isSound, seed, platform) {
    /** The number that chooses the leader of each block. */
    const draws: number[] = []
    const seedOf = (parent: WorldState): Uint8Array => {
      draws[parent.height] ??= drawUint32(rankSeedOf(parent), 0)
      return rankSeedOf(parent)
    }
    const base = { replacement: false, rotations: true, seed: seedOf }
    const family = (config: ChainConfig, genesis: Genesis): Family => slotFamily(config, genesis, base)
    const trial = startTrial(
      {
        seed,
        nodes: 8,
        family,
        ...(isSound
          ? {}
          : {
              rounds: room => {
                const allNodes = room.signers.map((_, i) => i)
                const poolOf = (node: number) =>
                  localPoolOf(node, allNodes).map(member => room.signers[member]!.publicKey)
                return roundsWithLocalPools(room, node =>
                  slotFamily(room.genesis.config, room.genesis, { ...base, pool: () => poolOf(node) })
                )
              }
            })
      },
      platform
    ).runUntil(60_000)
    const heights = trial.heights()
    const result = trial.result({
      agree: agreement(isSound),
      heights: Math.max(...heights),
      behind: Math.max(...heights) - heights[UNLINKED[0]]!
    })
    return { ...result, samples: { draws } }
  },
  failed: ({ agree, behind }) => agree < 50 && behind > 5
})

/**
 * Returns the percentage of heights at which a node with the missing link draws the same winner as
 * the other nodes.
 */
function agreement(isSound: boolean): number {
  const allNodes = syntheticPool(8)
  const members = allNodes.map((_, i) => i)
  const own = (isSound ? members : localPoolOf(UNLINKED[0], members)).map(member => allNodes[member]!)
  const winner = (height: number, pool: readonly Uint8Array[]): number =>
    drawWinners(syntheticSeed(height), pool, 1, true)[0]![0]!
  return percent(
    sampledHeights().filter(height => winner(height, own) === winner(height, allNodes)).length,
    SAMPLED_HEIGHTS
  )
}

// --------------------------------------------------------------------------------- drawing backups

/** The node that is switched off for the whole run. */
const OFFLINE_NODE = 3

export const rerollsWithReplacement = defineFlawedRule({
  id: 'rerolls-with-replacement',
  family: 'vision',
  flawedRule: 'Each of the six backups is drawn from the whole pool, including nodes that were already drawn.',
  soundRule: 'The winner and its backups are all different nodes.',
  symptom:
    'With n nodes, the first backup is the winner itself at one height in n. If the winner is offline, the backup’s slot is wasted too.',
  storedSeed: 1,
  measures: {
    again: { label: 'heights (of 20,000) where the first backup is the winner, 3 nodes', unit: '%', expected: '33 %' },
    distinct: { label: 'distinct nodes in 7 draws from 8 nodes, mean × 100', unit: '', expected: '486' },
    allSame: { label: 'heights where all 7 draws pick the same node, 2 nodes', unit: '%', expected: '1.5 %' },
    longest: { label: 'most slots lost to an offline winner in 120 s, 4 nodes', unit: '', expected: '> 1' }
  },
  run(isSound, seed, platform) {
    const draw = (height: number, size: number): number[] =>
      drawWinners(syntheticSeed(height), syntheticPool(size), DRAWS, !isSound).map(winner => winner[0]!)
    const heights = sampledHeights()
    const again = heights.filter(height => draw(height, 3)[0] === draw(height, 3)[1]).length
    const allSame = heights.filter(height => new Set(draw(height, 2)).size === 1).length
    const names = heights.reduce((sum, height) => sum + new Set(draw(height, 8)).size, 0)
    const trial = startTrial(
      {
        seed,
        nodes: 4,
        family: (config, genesis) => slotFamily(config, genesis, { replacement: !isSound, rotations: true })
      },
      platform
    )
    trial.simulation.crash(OFFLINE_NODE, null)
    trial.runUntil(120_000)
    const longest = Math.max(...trial.finals.map(({ rank }) => rank))
    return trial.result({
      again: percent(again, SAMPLED_HEIGHTS),
      distinct: Math.round((100 * names) / SAMPLED_HEIGHTS),
      allSame: percent(allSame, SAMPLED_HEIGHTS),
      longest
    })
  },
  failed: ({ again }) => again > 20
})

/** The height at which the salt from `findUnluckySalt` makes every draw pick the offline node. */
const UNLUCKY_HEIGHT = 10
/**
 * Maximum number of genesis salts that `findUnluckySalt` tries. All seven draws must pick the same
 * one of four nodes, so one salt in 4⁷ = 16,384 qualifies.
 */
const MAX_ROOMS = 1_000_000

function saltedSeed(salt: Uint8Array, height: number): Uint8Array {
  return taggedHash('lab-salted', u32le(height), salt)
}

/**
 * Searches for a genesis salt under which every draw at UNLUCKY_HEIGHT picks the offline node.
 * Waiting for that to happen by chance would take too long.
 */
function findUnluckySalt(seed: number): Uint8Array {
  for (let room = 0; room < MAX_ROOMS; room++) {
    const salt = taggedHash('lab-salt', u32le(seed), u32le(room))
    const drawn = saltedSeed(salt, UNLUCKY_HEIGHT)
    let lost = 0
    while (lost < DRAWS && drawUint32(drawn, lost) % 4 === OFFLINE_NODE) lost++
    if (lost === DRAWS) return salt
  }
  throw new Error('assertion failed: no salt makes all draws pick the offline node')
}

export const heightTriedOnce = defineFlawedRule({
  id: 'height-tried-once',
  family: 'vision',
  flawedRule: 'Each height gets one attempt. If all seven slots of its draw pass without a block, no node tries again.',
  soundRule: 'After seven slots the draw is repeated, with a rotation number added to its seed.',
  symptom: `All seven draws at height ${UNLUCKY_HEIGHT} pick the offline node, and the chain halts permanently. This happens once in 4⁷ heights; the room was set up to hit it early.`,
  storedSeed: 1,
  measures: {
    heights: { label: 'final blocks in 120 s', unit: '', expected: String(UNLUCKY_HEIGHT - 1) },
    silent: { label: 'time since the last final block', unit: 's', expected: 'until the end of the run' }
  },
  run(isSound, seed, platform) {
    const salt = findUnluckySalt(seed)
    const trial = startTrial(
      {
        seed,
        nodes: 4,
        family: (config, genesis) =>
          slotFamily(config, genesis, {
            replacement: true,
            rotations: isSound,
            seed: parent => saltedSeed(genesis.salt, parent.height + 1)
          }),
        scenario: { genesis: () => ({ salt }) }
      },
      platform
    )
    trial.simulation.crash(OFFLINE_NODE, null)
    trial.runUntil(120_000)
    return trial.result({ heights: trial.topHeight(), silent: trial.stalledSeconds() })
  },
  failed: ({ heights, silent }) => heights < UNLUCKY_HEIGHT && silent > 60
})

// ------------------------------------------------------------------------------- the producer loop

/**
 * The tick interval of the original design's producer loop. The next three constants are its other
 * timers, all in ms.
 */
const TICK_MS = 250
const SNAPSHOT_MS = 1000
const JITTER_MIN_MS = 50
const JITTER_SPAN_MS = 350

function jitterOf(parent: WorldState, self: Uint8Array): number {
  return JITTER_MIN_MS + (drawUint32(taggedHash('lab-jitter', rankSeedOf(parent), self), 0) % JITTER_SPAN_MS)
}

/**
 * The block production loop of the original design. The loop samples the chain tip once a second
 * and ticks four times a second. A proposer's slot is timed from the tick that noticed a new tip,
 * plus jitter. Before proposing, the node checks only the last sample of the tip, which may be a
 * second old.
 */
class PollingRounds extends RankedRounds {
  readonly #self: Uint8Array
  #tickAt: number
  #snapshotAt: number
  #tip: BlockEntry
  #attempted = 0
  #pendingProposal: { parent: BlockEntry; turn: Turn; at: number } | null = null

  constructor(...args: RoundsArguments) {
    super(...args)
    const [tree, options, now] = args
    this.#self = options.self
    // Give each node a different timer phase, because nodes do not start simultaneously.
    const phase = taggedHash('lab-phase', options.self)
    this.#tickAt = now + (drawUint32(phase, 0) % TICK_MS)
    this.#snapshotAt = now + (drawUint32(phase, 1) % SNAPSHOT_MS)
    this.#tip = tree.final
  }

  override isDue(now: number): boolean {
    return super.isDue(now) || now >= this.#nextAt
  }

  override advance(now: number): { actions: ConsensusAction[]; wakeAt: number } {
    const { actions, wakeAt } = super.advance(now)
    const own: ConsensusAction[] = actions.filter(action => action.do !== 'propose')
    while (this.#nextAt <= now) own.push(...this.#step())
    return { actions: own, wakeAt: Math.min(wakeAt, this.#nextAt) }
  }

  get #nextAt(): number {
    return Math.min(this.#snapshotAt, this.#pendingProposal?.at ?? this.#tickAt)
  }

  #step(): ConsensusAction[] {
    const at = this.#nextAt
    if (at === this.#snapshotAt) {
      this.#snapshotAt += SNAPSHOT_MS
      this.#tip = this.#newestValidBlock()
      return []
    }
    if (this.#pendingProposal !== null) {
      const { parent, turn } = this.#pendingProposal
      this.#pendingProposal = null
      this.#tickAt = at
      return this.#tip.height === parent.height ? [{ do: 'propose', parent, turn, tentative: false }] : []
    }
    this.#tickAt += TICK_MS
    if (this.#tip.height + 1 > this.#attempted) this.#scheduleProposal(at)
    return []
  }

  #scheduleProposal(now: number): void {
    const parent = this.#tip
    const turn = this.tree.rules
      .familyOf(parent.state!)
      .turnOf(parent.state!, this.#self, { start: now, dueAt: now, slotMs: this.slotMs })
    if (turn === null) return
    this.#attempted = parent.height + 1
    this.#pendingProposal = { parent, turn, at: now + turn.rank * this.slotMs + jitterOf(parent.state!, this.#self) }
  }

  /** Returns the first valid block at the greatest height that this node has. */
  #newestValidBlock(): BlockEntry {
    let tip = this.tree.final
    for (let height = tip.height + 1; ; height++) {
      const next = this.tree.at(height).find(entry => this.tree.stateOf(entry) !== null)
      if (next === undefined) return tip
      tip = next
    }
  }
}

/**
 * The number of simulated rooms whose results are combined. One room is not enough, because the
 * offsets between its nodes' timers never change.
 */
const ROOMS = 4

/**
 * Measures the percentage of heights at which more than one node proposed, for a one-way latency in
 * ms.
 */
function doubleProduction(isSound: boolean, latencyMs: number, seed: number, platform: SimPlatform) {
  const family = (config: ChainConfig, genesis: Genesis): Family => {
    const slots = slotFamily(config, genesis, { replacement: false, rotations: true })
    return {
      ...slots,
      proposalTime: (parent, turn, self, clock) => slotStart(turn.rank, clock) + jitterOf(parent, self),
      timestamp: (parent, _turn, now) => Math.max(parent.timestamp + config.blockIntervalMs, now)
    }
  }
  // Under the flawed rule the loop's timers set the pace. Under the sound rule the block interval
  // does.
  const scenario = { latencyMs: [latencyMs, latencyMs] as const, blockIntervalMs: isSound ? 1000 : 100 }
  let heights = 0
  let duplicated = 0
  let violation: string | null = null
  for (let room = 0; room < ROOMS; room++) {
    const setup = { seed: seed * ROOMS + room, nodes: 4, family, scenario }
    const trial = startTrial(isSound ? setup : { ...setup, rounds: () => PollingRounds }, platform).runUntil(30_000)
    const proposers = new Map<number, Set<number>>()
    for (const { height, node } of trial.proposals)
      proposers.set(height, (proposers.get(height) ?? new Set()).add(node))
    const counted = [...proposers].filter(([height]) => height <= trial.topHeight())
    heights += counted.length
    duplicated += counted.filter(([, nodes]) => nodes.size > 1).length
    violation ??= trial.violation()
  }
  return { twice: percent(duplicated, heights), heights, violation }
}

export const slotFromNotice = defineFlawedRule({
  id: 'slot-from-notice',
  family: 'vision',
  flawedRule:
    'Slots count from the moment a node notices the newest block, and the node checks for that block only once a second.',
  soundRule:
    'Slots count from the parent block’s timestamp, the random delay stays within the slot, and a node notices a new block immediately.',
  symptom:
    'A backup proposes even though the winner already has. This is rarest on the fastest links, and happens at about a quarter of all heights on slow ones.',
  storedSeed: 1,
  measures: {
    at20: { label: 'heights with competing blocks at 20 ms latency', unit: '%', expected: '10.4 %' },
    at100: { label: 'heights with competing blocks at 100 ms latency', unit: '%', expected: '13.5 %' },
    at300: { label: 'heights with competing blocks at 300 ms latency', unit: '%', expected: '23.8 %' },
    heights: { label: 'final blocks at 100 ms latency, in four runs of 30 s', unit: '' }
  },
  run(isSound, seed, platform) {
    // The slowest links come first, because the lab shows the first run and they fail most often.
    const [slow, usual, fast] = [300, 100, 20].map(latency => doubleProduction(isSound, latency, seed, platform))
    return {
      measurements: { at20: fast!.twice, at100: usual!.twice, at300: slow!.twice, heights: usual!.heights },
      violation: usual!.violation
    }
  },
  failed: ({ at100, at300 }) => at100 > 3 && at300 > 3
})
