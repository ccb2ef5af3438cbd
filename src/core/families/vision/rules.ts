/**
 * The vision consensus family, which picks proposers by a public lottery among the agents with a
 * recent heartbeat. Each height has a proposer list, made of a winner and its backups. The list is
 * drawn from the random beacon of two heights earlier. Each listed proposer gets one time slot,
 * counted from the parent's timestamp. After the last slot, the next list (rotation) starts.
 * A proposer must also be in sync with the chain, which is checked in two ways:
 * - On chain: its heartbeat must refer to a recent block. All nodes verify this.
 * - Locally (`gate` below): a node proposes only if it has enough responsive peers and its height
 *   has matched theirs in several consecutive checks. Other nodes cannot verify this.
 */
import { holdsStandbyRank } from '../../consensus/anchor.ts'
import { compareBytes, equalBytes } from '../../encoding/bytes.ts'
import { decode, decodeTrusted, encode } from '../../encoding/codec.ts'
import { memo } from '../../memo.ts'
import { rosterByKey } from '../../oldRules/registryScans.ts'
import { assert, fail } from '../../result.ts'
import type { AgentRecord, ChainConfig, Genesis, Header } from '../../schema.ts'
import { networkIdOf } from '../../crypto/signing.ts'
import { ContainerType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'
import { isAlive } from '../../state/worldState.ts'
import type { WorldState } from '../../state/worldState.ts'
import {
  eligibleAgents,
  familyDefaults,
  firstOpenRank,
  createRankLookup,
  lowestTicketFirst,
  cachePerParent,
  rankIn,
  slotStart
} from '../common.ts'
import type { Family, FamilyModule, PendingHeader, RankedProposer, RoundClock, Turn } from '../family.ts'
import { backupsByAvailability, jitterByPool, timeoutAfterBlock } from './adaptive.ts'
import { drawList, epochSalt, jitterOf, positionOfRank, rankOfPosition, rotationSeed } from './lottery.ts'
import type { ListPosition } from './lottery.ts'
import {
  checkParameters,
  DEFAULT_INTERVAL_MS,
  DEFAULT_SLOT_MS,
  encodeParameters,
  Parameters,
  parametersOf
} from './parameters.ts'
import type { VisionParameters } from './parameters.ts'

/** The number that identifies this family in a chain configuration. */
const FAMILY_VISION = 4

const MODES = ['fixed', 'adaptive'] as const

/**
 * The slot length is divided by this number to get the longest random delay (jitter) before a
 * proposal. The rest of the slot leaves time for the block to arrive and be voted for.
 */
const JITTER_SLOT_DIVISOR = 3

const U8 = new UintNumberType(1)
const U32 = new UintNumberType(4)

/**
 * The contents of a header's `claim` field in the vision family: the number of the proposer's list
 * (`rotation`) and its position in that list (`slot`).
 */
export const VisionClaim = new ContainerType({ rotation: U32, slot: U8 })

/**
 * The number of proposer lists drawn per height. If none of these lists produces a block, most
 * eligible agents are offline or the room has been idle. Every unpenalised agent then gets a turn
 * to propose (see `createRankLookup`).
 */
const DRAWN_ROTATIONS = 8

/**
 * The state that the vision family carries from block to block. It holds the height at which the
 * family took effect, and the current length of each proposer's time slot.
 */
export const VisionMemory = new ContainerType({ began: U32, timeoutMs: U32 })
export type VisionMemory = ValueOf<typeof VisionMemory>

/** The lottery that selects the proposers of the block after a given parent state. */
interface Draw {
  /** The agents that the lottery can select as proposers, sorted by public key. */
  readonly pool: readonly AgentRecord[]
  /** The number of proposers in a list, each of which gets one slot. */
  readonly size: number
  /** The length of each proposer's time slot, in milliseconds. */
  readonly timeoutMs: number
  /** The seed from which the height's first proposer list is drawn. */
  readonly baseSeed: Uint8Array
  /**
   * Returns the proposer list with this number.
   * @param rotation must be below DRAWN_ROTATIONS
   */
  listOf(rotation: number): readonly RankedProposer[]
}

/**
 * Returns the active agents with a heartbeat in the last `within` blocks. If they are fewer than
 * two thirds of the agents with a heartbeat in the longer `lifetime`, it returns that larger group.
 * Without this fallback, an agent that proposed `within` blocks in a row could censor all other
 * heartbeats and exclude their senders permanently. With it, Byzantine agents that are under a
 * third of the larger group make up under half of the result.
 */
function syncedAgents(parent: WorldState, within: number, lifetime: number): readonly AgentRecord[] {
  const members = eligibleAgents(parent, Math.max(within, lifetime))
  const synced = members.filter(agent => isAlive(agent, parent.height + 1, within))
  return 3 * synced.length >= 2 * members.length ? synced : members
}

/**
 * The agents from which proposer lists are drawn. Each has a fixed position that no proposer can
 * influence.
 */
interface Roster {
  /** The agents that the lottery can select as proposers, sorted by public key. */
  readonly pool: readonly AgentRecord[]
  /**
   * Public keys by roster position. The positions of agents that are not eligible (not in `pool`)
   * are empty.
   */
  readonly keys: readonly Uint8Array[]
}

const byKey = (a: AgentRecord, b: AgentRecord): number => compareBytes(a.publicKey, b.publicKey)

/**
 * Returns a predicate for whether an agent registered long enough ago to enter the lottery. A newer
 * agent could have chosen its key to suit a known value of the random beacon.
 */
const settledOn =
  (parent: WorldState, settlingBlocks: number) =>
  ({ registeredAt }: AgentRecord): boolean =>
    registeredAt === 0 || registeredAt + settlingBlocks <= parent.height + 1

/**
 * Builds the lottery's roster in registration order. It reads the records of the eligible agents
 * and of the newest agents only. The newest records show which registrations are too recent for the
 * lottery.
 */
function rosterOf(
  parent: WorldState,
  synced: readonly AgentRecord[],
  isSettled: (agent: AgentRecord) => boolean
): Roster {
  if (!parent.features.attendanceList) return rosterByKey(parent, synced, isSettled)
  let settled = parent.agentCount
  while (settled > 0 && !isSettled(parent.agentAt(settled - 1))) settled--
  const placed = synced.map(agent => ({ agent, place: parent.positionOf(agent.publicKey)! }))
  const old = placed.filter(({ place: position }) => position < settled)
  // If no agent that registered long enough ago has a recent heartbeat, draw from the newcomers so
  // that the chain can continue.
  const drawn = old.length > 0 ? old : placed
  const keys = Array.from<Uint8Array>({ length: old.length > 0 ? settled : parent.agentCount })
  for (const { agent, place: position } of drawn) keys[position] = agent.publicKey
  return { pool: drawn.map(({ agent }) => agent).sort(byKey), keys }
}

const memoryOf = (parent: WorldState): VisionMemory => decodeTrusted(VisionMemory, parent.memory)

function drawOn(
  parent: WorldState,
  parameters: VisionParameters,
  genesis: Genesis,
  chainId: Uint8Array,
  adaptive: boolean
): Draw {
  const synced = syncedAgents(parent, parameters.heartbeatWithin, genesis.heartbeatTtl)
  const { pool, keys } = rosterOf(parent, synced, settledOn(parent, parameters.settlingBlocks))
  const unreliable = pool.filter(({ missed }) => missed > 0).length
  const backups = adaptive ? backupsByAvailability(pool.length, unreliable, parameters.backups) : parameters.backups
  const size = Math.min(backups + 1, pool.length)
  const { began, timeoutMs } = memoryOf(parent)
  const salt = epochSalt(chainId, began)
  const seedOf = (rotation: number): Uint8Array =>
    rotationSeed(parent.chain.previousSeed, parent.height + 1, salt, rotation)
  const draw = (rotation: number): RankedProposer[] =>
    drawList(seedOf(rotation), keys, position => keys[position] !== undefined, size)
  const lists: RankedProposer[][] = []
  return { pool, size, timeoutMs, baseSeed: seedOf(0), listOf: rotation => (lists[rotation] ??= draw(rotation)) }
}

const turnAt = ({ size }: Draw, rank: number): Turn => ({
  rank,
  claim: encode(VisionClaim, positionOfRank(rank, size))
})

function readClaim(header: Pick<Header, 'claim'>): ListPosition | null {
  const claim = decode(VisionClaim, header.claim)
  return claim.ok ? claim.value : null
}

function create(config: ChainConfig, genesis: Genesis): Family {
  const parameters = parametersOf(config)
  const adaptive = MODES[config.mode] === 'adaptive'
  const chainId = networkIdOf(genesis)
  const { blockIntervalMs, slotMs } = config
  const drawFor = cachePerParent(parent => drawOn(parent, parameters, genesis, chainId, adaptive))
  const rankLookupFor = cachePerParent(parent => {
    const { pool, size } = drawFor(parent)
    const keys = pool.map(({ publicKey }) => publicKey)
    return createRankLookup(parent, lowestTicketFirst(parent.chain.previousSeed, keys), DRAWN_ROTATIONS * size)
  })

  /** Returns the best proposer rank that an agent holds, ignoring rank numbers below `minRank`. */
  const rankOf = (parent: WorldState, publicKey: Uint8Array, minRank: number): number | null => {
    const draw = drawFor(parent)
    const inPool = draw.pool.some(agent => equalBytes(agent.publicKey, publicKey))
    for (let { rotation } = positionOfRank(minRank, draw.size); inPool && rotation < DRAWN_ROTATIONS; rotation++) {
      const slot = rankIn(draw.listOf(rotation), publicKey)
      const rank = slot === null ? -1 : rankOfPosition({ rotation, slot }, draw.size)
      if (rank >= minRank) return rank
    }
    return rankLookupFor(parent)(publicKey, minRank)
  }

  /**
   * Returns the round's clock with this draw's slot length (`timeoutMs`) in place of the configured
   * one. While finality lags, the consensus rules lengthen slots, and the same factor applies here.
   */
  const scaledClock = (clock: RoundClock, { timeoutMs }: Draw): RoundClock => ({
    ...clock,
    slotMs: Math.floor((clock.slotMs * timeoutMs) / slotMs)
  })

  const slotTime = (draw: Draw, rank: number, clock: RoundClock): number => slotStart(rank, scaledClock(clock, draw))

  const jitterMs = (draw: Draw, self: Uint8Array): number => {
    const { jitterMinMs, jitterMaxMs } = parameters
    const full = jitterOf(draw.baseSeed, self, jitterMinMs, jitterMaxMs)
    const maxFittingMs = Math.floor(draw.timeoutMs / JITTER_SLOT_DIVISOR)
    const fitting = maxFittingMs >= jitterMaxMs ? full : Math.floor((full * maxFittingMs) / jitterMaxMs)
    return adaptive ? jitterByPool(fitting, draw.pool.length) : fitting
  }

  /**
   * Caches each agent's random proposal delay (jitter). Until its turn to propose starts, a node
   * recomputes its proposal time on every input.
   */
  const jitterFor = memo((draw: Draw) => memo((self: Uint8Array) => jitterMs(draw, self)))

  const timeOfRank = (parent: WorldState, rank: number): number =>
    parent.timestamp + blockIntervalMs + rank * drawFor(parent).timeoutMs

  const missed = (parent: WorldState, header: PendingHeader): readonly Uint8Array[] => {
    const position = readClaim(header)
    assert(position !== null, 'the block must have a valid vision claim')
    // Once all drawn proposer lists have passed, skipped agents are presumed offline and are not
    // penalised for a missed turn.
    if (position.rotation >= DRAWN_ROTATIONS) return []
    return drawFor(parent)
      .listOf(position.rotation)
      .slice(0, position.slot)
      .map(({ publicKey }) => publicKey)
  }

  return {
    ...familyDefaults(config, genesis),
    name: 'vision',
    heartbeatTtl: parameters.heartbeatWithin,
    gate: parameters,
    pool: parent => drawFor(parent).pool.map(({ publicKey }) => publicKey),
    ranking: parent => drawFor(parent).listOf(0),

    turnOf(parent, self, clock): Turn | null {
      const draw = drawFor(parent)
      const rank = rankOf(parent, self, firstOpenRank(scaledClock(clock, draw)))
      return rank === null ? null : turnAt(draw, rank)
    },

    standbyTurn(parent, clock, waitSlots) {
      const draw = drawFor(parent)
      return turnAt(draw, firstOpenRank(scaledClock(clock, draw)) + waitSlots)
    },

    checkTurn(parent, header) {
      const position = readClaim(header)
      const { size } = drawFor(parent)
      if (position === null || position.slot >= size || rankOfPosition(position, size) !== header.rank)
        return fail('bad-claim', 'the claim is malformed or does not match the block’s rank')
      if (!holdsStandbyRank(genesis, header) && rankOf(parent, header.proposer, header.rank) !== header.rank)
        return fail('bad-rank', 'the proposer does not hold this slot')
      return header.timestamp === timeOfRank(parent, header.rank)
        ? null
        : fail('bad-timestamp', 'the block’s timestamp is not the start of its slot')
    },

    proposalTime(parent, turn, self, clock) {
      const draw = drawFor(parent)
      return slotTime(draw, turn.rank, clock) + jitterFor(draw)(self)
    },
    voteTime: (parent, header, clock) => slotTime(drawFor(parent), header.rank, clock),
    timestamp: (parent, turn) => timeOfRank(parent, turn.rank),
    missed,

    initialMemory: state => encode(VisionMemory, { began: state.height, timeoutMs: slotMs }),
    advance(parent, header) {
      if (!adaptive) return null
      const memory = memoryOf(parent)
      const late = missed(parent, header).some(publicKey => parent.agent(publicKey)?.missed === 0)
      const timeoutMs = timeoutAfterBlock(memory.timeoutMs, slotMs, late)
      return timeoutMs === memory.timeoutMs ? null : encode(VisionMemory, { ...memory, timeoutMs })
    }
  }
}

export const vision: FamilyModule = {
  id: FAMILY_VISION,
  name: 'vision',
  modes: MODES,
  parameters: Parameters,
  defaultConfig: mode => ({
    family: FAMILY_VISION,
    mode,
    blockIntervalMs: DEFAULT_INTERVAL_MS,
    slotMs: DEFAULT_SLOT_MS,
    parameters: encodeParameters()
  }),
  check: checkParameters,
  create
}
