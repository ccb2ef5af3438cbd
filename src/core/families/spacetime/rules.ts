/**
 * The spacetime family, which selects proposers by proof of disk space. Each owner searches its
 * stored data (plots) for the entry (leaf) that scores best against a random challenge. An owner
 * with a better score may propose earlier. README.md explains the design and its numbers.
 * The time after the parent block is divided into windows of `windowSlots` slots. Each window has
 * its own challenge. If no proof meets the target in one window, the next window follows. A block's
 * rank is window · slots + the score's slot within the window.
 * Several owners may have a proof for the same slot. They propose before the slot starts, and
 * voting starts with the slot. Every validator has therefore seen the best block when it votes.
 */
import { holdsStandbyRank } from '../../consensus/anchor.ts'
import { equalBytes, toHex } from '../../encoding/bytes.ts'
import { decode, decodeTrusted, encode } from '../../encoding/codec.ts'
import { rootFromPath } from '../../encoding/merkle.ts'
import { fail } from '../../result.ts'
import type { Failure } from '../../result.ts'
import type { ChainConfig, Genesis, Header, Plot } from '../../schema.ts'
import { ContainerType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'
import { provedPages } from '../../state/provedSpace.ts'
import type { WorldState } from '../../state/worldState.ts'
import {
  eligibleAgents,
  familyDefaults,
  firstOpenRank,
  createRankLookup,
  lowestTicketFirst,
  MAX_RANK,
  NO_CLAIM,
  cachePerParent,
  settledAgents,
  slotStart
} from '../common.ts'
import type { Family, FamilyModule, PendingHeader, RoundClock, Turn } from '../family.ts'
import { decodeSpaceClaim, claimedScore, SpaceClaim } from './claim.ts'
import {
  effectiveDifficulty,
  expectedLeaves,
  expectedPeriod,
  scorePositionPermille,
  initialDifficulty,
  PERMILLE,
  RETARGET_BLOCKS,
  retarget,
  scoreNumber,
  SpaceMemory,
  targetOf
} from './difficulty.ts'
import { MAX_SCANNED_LEAVES, createInMemoryProofSource } from './proofSource.ts'
import type { NumberedPlot, ProofSource } from './proofSource.ts'
import { PAGE_LEAVES } from '../../plots/leafFunctions.ts'
import { challengeOf, columnOf, leavesPerValue, scoreOf, leafWithTreeValue } from '../../plots/challenge.ts'

/** The number that identifies this family in a chain configuration. */
export const FAMILY_SPACETIME = 3

/**
 * The default time between blocks, in ms. Each proof-of-space challenge also lasts this long.
 * Playground rooms set their own block interval.
 */
const DEFAULT_INTERVAL_MS = 10_000
/** Default slot length. It is twice the assumed message delay, as in the other families. */
const DEFAULT_SLOT_MS = 1200
/**
 * How early a proposer with the best possible proof sends its block, in thousandths of a slot
 * before its slot starts. This must not exceed one slot, because nodes hold back blocks dated
 * further ahead (R10).
 */
const PROPOSAL_LEAD_PERMILLE = 750
/**
 * The length of the period in which the proposals for one slot are sent, in thousandths of a slot.
 * Proposers with better proofs send earlier, and a proposer that has seen a better block sends
 * nothing. The period ends before the slot starts, so that the last proposal has time to propagate.
 */
const PROPOSAL_SPREAD_PERMILLE = 600
/**
 * The default number of blocks from the registration of a plot (proof-of-space data) until its
 * proofs are accepted. The wait ensures that the plot's contents are fixed long before the
 * challenges are known.
 */
const DEFAULT_MATURITY = 32
/**
 * The default limit on the disk space that counts for one owner, in 32-byte plot entries (leaves).
 * That is 64 MiB. From rules version 6, only the one leaf in eight that a challenge scores counts
 * against the limit, so it allows 512 MiB. In both cases this is the size of the largest plot.
 */
const DEFAULT_LEAVES_PER_OWNER = 1 << 21
/**
 * The minimum number of blocks from the registration of a plot (proof-of-space data) until its
 * proofs are accepted. It must exceed two, because a challenge is known two blocks in advance.
 */
const MIN_MATURITY = 3
/**
 * The maximum number of blocks from the registration of a plot (proof-of-space data) until its
 * proofs are accepted. This is about a day at the default block interval.
 */
const MAX_MATURITY = 10_000

/**
 * The total number of plot entries (leaves) that a node may read in one search for a proof, across
 * all challenges. Once this budget is spent, the node reads only a small sample for each further
 * challenge. The budget covers two full scans of the largest plots that an owner can hold in
 * memory.
 */
const SCAN_BUDGET_LEAVES = 2 * MAX_SCANNED_LEAVES
/**
 * The number of plot entries (leaves) that a node reads per challenge once SCAN_BUDGET_LEAVES is
 * used up. The small plots that nodes create automatically are still read in full.
 */
const MIN_SAMPLE_LEAVES = 256
/**
 * The maximum number of consecutive challenges for which an agent searches for a proof of space. If
 * it finds none, the agent proposes by lottery without a proof or waits for the next round.
 */
const MAX_WINDOWS_SCANNED = 64
/**
 * Caps `firstTicketRank`, so that it fits in a header's 32-bit rank however large `heartbeatTtl`
 * is. This many slots last about eighty years at the default slot length.
 */
const MAX_TICKET_DELAY_SLOTS = 0x8000_0000

/**
 * The parameters of the spacetime family.
 * - `maturity`: blocks between a plot's registration and its first proof.
 * - `leavesPerOwner`: the maximum number of leaves that count for one owner. Its plots count in the
 *   order of `plotsByPriority` while they fit within this limit.
 */
export const SpaceParameters = new ContainerType({
  maturity: new UintNumberType(4),
  leavesPerOwner: new UintNumberType(4)
})
export type SpaceParameters = ValueOf<typeof SpaceParameters>

/** The registered disk space (plots) that may supply the proof for the next block. */
interface CountedSpace {
  /**
   * The total disk space against which proofs are scored. It is the number of plot entries (leaves)
   * that one challenge scores.
   */
  readonly leaves: bigint
  readonly byNumber: ReadonlyMap<number, Plot>
  /** Each owner's plots, keyed by the owner's public key in hex. */
  readonly byOwner: ReadonlyMap<string, readonly NumberedPlot[]>
}

/**
 * Returns the number of slots for which each proof-of-space challenge lasts. These slots cover one
 * block interval.
 */
export function windowSlots(config: Pick<ChainConfig, 'blockIntervalMs' | 'slotMs'>): number {
  return Math.max(1, Math.ceil(config.blockIntervalMs / config.slotMs))
}

/**
 * Returns whether a plot (registered disk space) is old enough to supply a proof for the block at
 * `height`. Plots in the genesis always are.
 */
function isMature(plot: Plot, height: number, maturity: number): boolean {
  return plot.registeredAt === 0 || plot.registeredAt + maturity <= height
}

const memoryOf = (parent: WorldState): SpaceMemory => decodeTrusted(SpaceMemory, parent.memory)

/**
 * Returns the registered plots in the order in which they count towards their owner's disk space
 * limit. The largest come first, so that a small plot cannot crowd out a large one.
 */
function plotsByPriority(parent: WorldState): [number, Plot][] {
  const plots = [...parent.plots().entries()]
  if (!parent.features.pagedPlots) return plots
  return plots.sort(([, a], [, b]) => b.leaves - a.leaves)
}

/**
 * Returns the total disk space against which proofs are scored, in plot entries (leaves). It uses
 * proved disk space instead of registered disk space where possible. Disk space that is registered
 * but not stored would otherwise slow down every proposer.
 */
function measuredLeaves(parent: WorldState, registered: ReadonlyMap<string, number>): bigint {
  const proved = provedPages(parent)
  const provedLeaves =
    proved === null
      ? 0n
      : expectedLeaves([...registered].map(([owner, leaves]) => Math.min(leaves, proved.get(owner) ?? 0)))
  return provedLeaves === 0n ? expectedLeaves(registered.values()) : provedLeaves
}

/**
 * Returns the maximum disk space per owner that counts towards proposing blocks, in plot entries
 * (leaves).
 */
export const maxCountedLeaves = ({ leavesPerOwner }: SpaceParameters, { features }: WorldState): number =>
  leavesPerOwner * (features.largePlots ? PAGE_LEAVES : 1)

/**
 * Collects the plots (registered disk space) that count for the next block. A plot must be old
 * enough, belong to an eligible agent (see `eligibleAgents`) and fit within its owner's limit.
 */
function measureSpace(parent: WorldState, ttl: number, parameters: SpaceParameters): CountedSpace {
  const owners = new Set(eligibleAgents(parent, ttl).map(agent => toHex(agent.publicKey)))
  const perAnswer = parent.features.pagedPlots ? PAGE_LEAVES : 1
  const maxLeaves = maxCountedLeaves(parameters, parent)
  const counted = new Map<string, number>()
  const byNumber = new Map<number, Plot>()
  const byOwner = new Map<string, NumberedPlot[]>()
  for (const [number, plot] of plotsByPriority(parent)) {
    const owner = toHex(plot.owner)
    const sum = (counted.get(owner) ?? 0) + plot.leaves
    if (
      plot.leaves < perAnswer ||
      sum > maxLeaves ||
      !isMature(plot, parent.height + 1, parameters.maturity) ||
      !owners.has(owner)
    )
      continue
    counted.set(owner, sum)
    byNumber.set(number, plot)
    const own = byOwner.get(owner)
    if (own === undefined) byOwner.set(owner, [{ number, plot }])
    else own.push({ number, plot })
  }
  const registered = new Map([...counted].map(([owner, leaves]) => [owner, Math.floor(leaves / perAnswer)]))
  return { leaves: measuredLeaves(parent, registered), byNumber, byOwner }
}

/** Returns the owner's plots from which a proof for the next block is accepted. */
export function countedPlotsOf(parent: WorldState, heartbeatTtl: number, owner: Uint8Array): Plot[] {
  const { byOwner } = measureSpace(parent, heartbeatTtl, decodeTrusted(SpaceParameters, parent.config.parameters))
  return (byOwner.get(toHex(owner)) ?? []).map(({ plot }) => plot)
}

const leavesOf = (plots: readonly NumberedPlot[]): number => plots.reduce((sum, { plot }) => sum + plot.leaves, 0)

function permilleOf(ms: number, permille: number): number {
  return Math.floor((ms * permille) / PERMILLE)
}

function createSpacetime(config: ChainConfig, genesis: Genesis, proofs: ProofSource): Family {
  const { heartbeatTtl } = genesis
  const { blockIntervalMs, slotMs } = config
  const parameters = decodeTrusted(SpaceParameters, config.parameters)
  const slots = windowSlots(config)
  const lastWindow = Math.floor(MAX_RANK / slots) - 1
  const spaceOf = cachePerParent(parent => measureSpace(parent, heartbeatTtl, parameters))
  /**
   * The agents that may propose by lottery ticket, without a proof of space (see
   * `firstTicketRank`), best first.
   */
  const ticketsOf = cachePerParent(parent => {
    const keys = settledAgents(parent, heartbeatTtl).map(({ publicKey }) => publicKey)
    return lowestTicketFirst(parent.chain.previousSeed, keys)
  })
  const rankLookupFor = cachePerParent(parent => createRankLookup(parent, ticketsOf(parent), firstTicketRank(parent)))
  const difficultyOf = cachePerParent(parent =>
    effectiveDifficulty(memoryOf(parent).difficulty, spaceOf(parent).leaves)
  )
  const turnsOf = cachePerParent(() => new Map<string, Turn | null>())

  /**
   * Returns the first rank at which an agent may propose by lottery ticket, without a proof of
   * space. The rank is 0 while no disk space counts. Otherwise it is reached after `heartbeatTtl`
   * challenges have expired without a block. The owners of disk space are then presumed offline.
   * Waiting for their heartbeats to expire would not work, because heartbeats expire only as new
   * blocks are added.
   */
  function firstTicketRank(parent: WorldState): number {
    return spaceOf(parent).leaves === 0n ? 0 : Math.min(heartbeatTtl * slots, MAX_TICKET_DELAY_SLOTS)
  }

  function checkTicket(parent: WorldState, header: Pick<Header, 'proposer' | 'rank'>): Failure | null {
    if (holdsStandbyRank(genesis, header)) return null
    const from = firstTicketRank(parent)
    if (header.rank < from)
      return fail(
        'no-proof',
        `a block of rank ${header.rank} needs a proof of space; tickets are accepted only from rank ${from}`
      )
    return rankLookupFor(parent)(header.proposer, header.rank) === header.rank
      ? null
      : fail('bad-rank', 'the proposer does not hold this rank')
  }

  function checkPlot(parent: WorldState, proposer: Uint8Array, number: number): Failure | null {
    const plot = parent.plots()[number]
    if (plot === undefined) return fail('unknown-plot', `plot ${number} does not exist`)
    if (!equalBytes(plot.owner, proposer)) return fail('foreign-plot', `plot ${number} does not belong to the proposer`)
    if (!isMature(plot, parent.height + 1, parameters.maturity))
      return fail(
        'immature-plot',
        `plot ${number} is too new; a plot counts only ${parameters.maturity} blocks after its registration`
      )
    if (spaceOf(parent).byNumber.has(number)) return null
    const known =
      spaceOf(parent).byOwner.has(toHex(proposer)) ||
      eligibleAgents(parent, heartbeatTtl).some(agent => equalBytes(agent.publicKey, proposer))
    return known
      ? fail('uncounted-plot', `plot ${number} exceeds its owner’s limit of counted leaves`)
      : fail('owner-gone', `the owner of plot ${number} is not active`)
  }

  function positionOf(parent: WorldState, score: Uint8Array, window: number): number {
    return scorePositionPermille(scoreNumber(score), spaceOf(parent).leaves, window)
  }

  /** Verifies a proof of space. Each kind of failure has its own code. */
  function checkProof(parent: WorldState, proposer: Uint8Array, rank: number, claim: SpaceClaim): Failure | null {
    const bad = checkPlot(parent, proposer, claim.plot)
    if (bad !== null) return bad
    const plot = parent.plots()[claim.plot]!
    if (claim.leaf >= plot.leaves)
      return fail('wrong-leaf', `leaf ${claim.leaf} is out of range for a plot of ${plot.leaves} leaves`)
    const perValue = leavesPerValue(plot.leafFunction)
    if (2 ** claim.siblings.length * perValue !== plot.leaves)
      return fail('wrong-path', 'the length of the Merkle path does not match the size of the plot')
    if (Math.floor(rank / slots) !== claim.window)
      return fail('wrong-challenge', 'the proof’s window does not match the block’s rank')
    const challenge = challengeOf(parent.chain.previousSeed, parent.height + 1, claim.window)
    if (parent.features.pagedPlots && claim.leaf % PAGE_LEAVES !== columnOf(challenge, plot.root))
      return fail('wrong-column', 'the leaf is not in the column that the challenge selects')
    const { value, leaf } = leafWithTreeValue(plot, claim.leaf)
    if (!equalBytes(rootFromPath(value, Math.floor(claim.leaf / perValue), claim.siblings), plot.root))
      return fail('wrong-root', 'the Merkle path does not lead to the registered root')
    const score = scoreOf(challenge, leaf)
    if (!equalBytes(score, claim.score))
      return fail('wrong-score', 'the claimed score does not match the leaf’s score for this challenge')
    if (scoreNumber(score) >= targetOf(difficultyOf(parent), claim.window))
      return fail('above-target', 'the score is not below the target')
    const slot = Math.floor(positionOf(parent, score, claim.window) / PERMILLE)
    if (slot >= slots) return fail('outside-window', 'the score’s slot is past the end of the window')
    return rank % slots === slot
      ? null
      : fail('wrong-rank', `the block’s rank does not match the score, which belongs in slot ${slot} of its window`)
  }

  /**
   * Returns this agent's right to propose (its turn) based on its best known proof for this
   * window's challenge. Returns null if there is no valid proof. Proofs from an external miner are
   * verified too, so this node never proposes an invalid block.
   */
  function proofTurn(parent: WorldState, self: Uint8Array, window: number, leaves: number): Turn | null {
    const space = spaceOf(parent)
    const challenge = challengeOf(parent.chain.previousSeed, parent.height + 1, window)
    const found = proofs(
      space.byOwner.get(toHex(self)) ?? [],
      { bytes: challenge, columns: parent.features.pagedPlots },
      leaves
    )
    const plot = found === null ? undefined : space.byNumber.get(found.plot)
    if (found === null || plot === undefined) return null
    const score = scoreOf(challenge, leafWithTreeValue(plot, found.leaf).leaf)
    const rank = window * slots + Math.floor(positionOf(parent, score, window) / PERMILLE)
    const claim = { ...found, window, score }
    return checkProof(parent, self, rank, claim) === null ? { rank, claim: encode(SpaceClaim, claim) } : null
  }

  function findTurn(parent: WorldState, self: Uint8Array, clock: RoundClock): Turn | null {
    const openRank = firstOpenRank(clock)
    const rank = rankLookupFor(parent)(self, openRank)
    const ticket = rank === null ? null : { rank, claim: NO_CLAIM }
    const own = spaceOf(parent).byOwner.get(toHex(self))
    if (own === undefined) return ticket
    const size = leavesOf(own) / (parent.features.pagedPlots ? PAGE_LEAVES : 1)
    const first = Math.min(Math.floor(openRank / slots), lastWindow)
    const end = ticket === null ? lastWindow : Math.min(lastWindow, Math.floor(ticket.rank / slots))
    let left = SCAN_BUDGET_LEAVES
    for (let window = first; window <= end && window < first + MAX_WINDOWS_SCANNED; window++) {
      const turn = proofTurn(parent, self, window, Math.max(MIN_SAMPLE_LEAVES, left))
      // Skip proofs of space whose time slot has already passed. Several owners may hold such a
      // proof, and they would all propose simultaneously.
      if (turn !== null && (turn.rank >= openRank || window === lastWindow)) return turn
      left -= size
    }
    return ticket
  }

  /**
   * Returns when voting starts for blocks of a given rank (R3). If the node entered the round late,
   * voting is delayed so that the proposals can arrive first.
   */
  function voteTime({ rank }: Pick<Turn, 'rank'>, clock: RoundClock): number {
    const late = clock.start > clock.dueAt ? permilleOf(clock.slotMs, PROPOSAL_LEAD_PERMILLE) : 0
    return slotStart(rank, clock) + late
  }

  /**
   * Returns when this node proposes (R2). A proposal is sent before its slot starts. The better the
   * score of its proof of space, the earlier it is sent.
   */
  function proposalTime(parent: WorldState, { rank, claim }: Turn, clock: RoundClock): number {
    const proof = decodeSpaceClaim(claim)
    const position = proof === null ? 0 : positionOf(parent, proof.score, proof.window) % PERMILLE
    return (
      voteTime({ rank }, clock) -
      permilleOf(clock.slotMs, PROPOSAL_LEAD_PERMILLE - Math.floor((position * PROPOSAL_SPREAD_PERMILLE) / PERMILLE))
    )
  }

  function advance(parent: WorldState, header: PendingHeader): Uint8Array | null {
    const { difficulty, periodStart, periodStartHeight } = memoryOf(parent)
    const newPeriod = { periodStart: BigInt(header.timestamp), periodStartHeight: header.height }
    const { leaves } = spaceOf(parent)
    // Set the initial difficulty at the first block for which any registered disk space counts.
    if (difficulty === 0n)
      return leaves === 0n ? null : encode(SpaceMemory, { difficulty: initialDifficulty(leaves), ...newPeriod })
    if (header.height - periodStartHeight < RETARGET_BLOCKS) return null
    const expected = expectedPeriod(blockIntervalMs, slotMs)
    return encode(SpaceMemory, {
      difficulty: retarget(difficulty, expected, newPeriod.periodStart - periodStart),
      ...newPeriod
    })
  }

  return {
    ...familyDefaults(config, genesis),
    name: 'spacetime',
    // Allow the length of two challenges before a round counts as stalled. Even in a healthy round,
    // the first challenge may yield no proof, and the best proof for the second must wait for its
    // slot.
    graceSlots: 2 * slots,
    ranking: parent => (spaceOf(parent).leaves === 0n ? ticketsOf(parent) : []),
    space: parent => new Map([...spaceOf(parent).byOwner].map(([owner, plots]) => [owner, leavesOf(plots)])),
    turnOf(parent, self, clock) {
      const turns = turnsOf(parent)
      const key = `${toHex(self)}/${firstOpenRank(clock)}/${proofs.version}`
      let turn = turns.get(key)
      if (turn === undefined) turns.set(key, (turn = findTurn(parent, self, clock)))
      return turn
    },
    standbyTurn: (_parent, clock, waitSlots) => ({ rank: firstOpenRank(clock) + waitSlots, claim: NO_CLAIM }),
    checkTurn(parent, header) {
      if (header.timestamp !== parent.timestamp + blockIntervalMs + header.rank * slotMs)
        return fail('off-slot', 'the block’s timestamp is not the start of its rank’s slot')
      if (header.claim.length === 0) return checkTicket(parent, header)
      const claim = decodeSpaceClaim(header.claim)
      return claim === null
        ? fail('bad-claim', 'the claim cannot be decoded as a proof of space')
        : checkProof(parent, header.proposer, header.rank, claim)
    },
    compare(a, b) {
      if (a.rank !== b.rank) return a.rank - b.rank
      const mine = claimedScore(a)
      const other = claimedScore(b)
      if (mine === null || other === null) return Number(mine === null) - Number(other === null)
      const difference = scoreNumber(mine) - scoreNumber(other)
      return difference < 0n ? -1 : Number(difference > 0n)
    },
    proposalTime: (parent, turn, _self, clock) => proposalTime(parent, turn, clock),
    voteTime: (_parent, header, clock) => voteTime(header, clock),
    timestamp: (parent, turn) => parent.timestamp + blockIntervalMs + turn.rank * slotMs,
    initialMemory: ({ timestamp, height }) =>
      encode(SpaceMemory, { difficulty: 0n, periodStart: BigInt(timestamp), periodStartHeight: height }),
    advance
  }
}

function check(config: ChainConfig): Failure | null {
  const parameters = decode(SpaceParameters, config.parameters)
  if (!parameters.ok) return fail('bad-config', `the spacetime parameters cannot be decoded: ${parameters.code}`)
  const { maturity, leavesPerOwner } = parameters.value
  if (maturity < MIN_MATURITY || maturity > MAX_MATURITY)
    return fail('bad-config', `maturity must be from ${MIN_MATURITY} to ${MAX_MATURITY} blocks (got ${maturity})`)
  return leavesPerOwner < 2 ? fail('bad-config', `leavesPerOwner must be at least 2 (got ${leavesPerOwner})`) : null
}

/**
 * Returns the spacetime family with a custom proof source, such as a miner for plots that do not
 * fit in memory.
 * @param source called once per family instance
 */
export function spacetimeWith(source: () => ProofSource): FamilyModule {
  return {
    id: FAMILY_SPACETIME,
    name: 'spacetime',
    modes: ['proofOfSpace'],
    parameters: SpaceParameters,
    defaultConfig: mode => ({
      family: FAMILY_SPACETIME,
      mode,
      blockIntervalMs: DEFAULT_INTERVAL_MS,
      slotMs: DEFAULT_SLOT_MS,
      parameters: encode(SpaceParameters, { maturity: DEFAULT_MATURITY, leavesPerOwner: DEFAULT_LEAVES_PER_OWNER })
    }),
    check: config =>
      config.mode === 0 ? check(config) : fail('bad-config', `spacetime has only mode 0 (got ${config.mode})`),
    create: (config, genesis) => createSpacetime(config, genesis, source())
  }
}

/** The default spacetime family, which finds its proofs of space in small in-memory plots. */
export const spacetime: FamilyModule = spacetimeWith(createInMemoryProofSource)
