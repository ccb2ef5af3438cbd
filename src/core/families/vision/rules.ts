/**
 * Vision: a public lottery among those whom the chain has heard from lately. Each height has a list of a winner and its backups, drawn from the seed of two
 * heights ago; each place has its slot, counted from the parent's timestamp, and after the last one the next list (rotation) begins.
 *
 * "Proof of sync" has two halves that must not be confused. The one that decides is on the chain: a heartbeat names a recent block, so all nodes come to the same
 * pool. The other is a node's opinion of itself, `gate` below: peers, lag and streak say whether it should use its turn, and nobody else can check them.
 */
import { compareBytes, equalBytes } from '../../bytes'
import { decode, decodeChecked, encode } from '../../codec'
import { memo } from '../../memo'
import { assert, fail } from '../../result'
import type { AgentRecord, ChainConfig, Genesis, Header } from '../../schema'
import { networkIdOf } from '../../signing'
import { ContainerType, UintNumberType } from '../../ssz'
import type { ValueOf } from '../../ssz'
import { isAlive } from '../../state/worldState'
import type { WorldState } from '../../state/worldState'
import { eligibleAgents, familyDefaults, firstOpenRank, lineOn, lowestTicketFirst, perParent, rankIn, slotAfterAnchor } from '../common'
import type { Family, FamilyModule, PlacedHeader, RankedProposer, RoundClock, Turn } from '../family'
import { backupsByAvailability, jitterByPool, timeoutAfterBlock } from './adaptive'
import { drawList, epochSalt, jitterOf, placeOfRank, rankOfPlace, rotationSeed } from './lottery'
import type { Place } from './lottery'
import { checkParameters, DEFAULT_INTERVAL_MS, DEFAULT_SLOT_MS, encodeParameters, Parameters, parametersOf } from './parameters'
import type { VisionParameters } from './parameters'

/** The family's number in a configuration. */
const FAMILY_VISION = 4

const MODES = ['fixed', 'adaptive'] as const

/** The jitter takes at most this part of a slot: the rest is for the block to arrive and be voted for. */
const JITTER_PART = 3

const U8 = new UintNumberType(1)
const U32 = new UintNumberType(4)

/** The claim in a header: where on which list its proposer stands. */
export const VisionClaim = new ContainerType({ rotation: U32, slot: U8 })

/** So many lists are drawn. When they have passed, most of the pool is gone or the room has slept: from then on everybody who was not penalised has a turn (`lineOn`). */
const DRAWN_ROTATIONS = 8

/** What vision remembers: the height of the state in which it began to rule, and the claim timeout now in force. */
export const VisionMemory = new ContainerType({ began: U32, timeoutMs: U32 })
export type VisionMemory = ValueOf<typeof VisionMemory>

/** All that a parent state says about the turns on it. */
interface Draw {
  /** Those who may be drawn, by ascending public key. */
  readonly pool: readonly AgentRecord[]
  /** Places in one list. */
  readonly size: number
  /** Length of a slot, ms. */
  readonly timeoutMs: number
  /** Seed of rotation 0. */
  readonly baseSeed: Uint8Array
  /** @param rotation below DRAWN_ROTATIONS */
  listOf(rotation: number): readonly RankedProposer[]
}

/**
 * The pool: registered, active, and heard from within `within` blocks. A proposer may leave heartbeats out, and whoever makes eight blocks in a row could leave all
 * others out for ever; therefore the short window counts only while it holds two thirds of the members by the room's own, longer lifetime. While fewer
 * than a third lie, their part of the pool stays below one half.
 */
function syncedAgents(parent: WorldState, within: number, lifetime: number): readonly AgentRecord[] {
  const members = eligibleAgents(parent, Math.max(within, lifetime))
  const synced = members.filter(agent => isAlive(agent, parent.height + 1, within))
  return 3 * synced.length >= 2 * members.length ? synced : members
}

/** Whom a list is drawn from, each at a place that nobody can choose. */
interface Roll {
  /** Those who may be drawn, by ascending key. */
  readonly pool: readonly AgentRecord[]
  /** Places without a key belong to those who are passed over. */
  readonly keys: readonly Uint8Array[]
}

const byKey = (a: AgentRecord, b: AgentRecord): number => compareBytes(a.publicKey, b.publicKey)

/** Whether a registration is older than any seed that could still be chosen for it. */
const settledOn =
  (parent: WorldState, settlingBlocks: number) =>
  ({ registeredAt }: AgentRecord): boolean =>
    registeredAt === 0 || registeredAt + settlingBlocks <= parent.height + 1

/** In the order of the registry, the newest last: of those who are not in the pool no record is read, but of the newest. */
function rollByPlace(parent: WorldState, synced: readonly AgentRecord[], isSettled: (agent: AgentRecord) => boolean): Roll {
  let settled = parent.agentCount
  while (settled > 0 && !isSettled(parent.agentAt(settled - 1))) settled--
  const placed = synced.map(agent => ({ agent, place: parent.place(agent.publicKey)! }))
  const old = placed.filter(({ place }) => place < settled)
  // Nobody settled is left: newcomers must be able to go on.
  const drawn = old.length > 0 ? old : placed
  const keys = Array.from<Uint8Array>({ length: old.length > 0 ? settled : parent.agentCount })
  for (const { agent, place } of drawn) keys[place] = agent.publicKey
  return { pool: drawn.map(({ agent }) => agent).sort(byKey), keys }
}

/** By ascending key. */
function rollByKey(parent: WorldState, synced: readonly AgentRecord[], isSettled: (agent: AgentRecord) => boolean): Roll {
  const members = new Set(synced)
  const settled = parent.agents().filter(isSettled).sort(byKey)
  const roll = settled.some(agent => members.has(agent)) ? settled : [...synced].sort(byKey)
  const keys = Array.from<Uint8Array>({ length: roll.length })
  roll.forEach((agent, place) => members.has(agent) && (keys[place] = agent.publicKey))
  return { pool: roll.filter(agent => members.has(agent)), keys }
}

const memoryOf = (parent: WorldState): VisionMemory => decodeChecked(VisionMemory, parent.memory)

function drawOn(parent: WorldState, parameters: VisionParameters, genesis: Genesis, chainId: Uint8Array, adaptive: boolean): Draw {
  const synced = syncedAgents(parent, parameters.heartbeatWithin, genesis.heartbeatTtl)
  const { pool, keys } = (parent.knowsAttendance ? rollByPlace : rollByKey)(parent, synced, settledOn(parent, parameters.settlingBlocks))
  const doubtful = pool.filter(({ missed }) => missed > 0).length
  const backups = adaptive ? backupsByAvailability(pool.length, doubtful, parameters.backups) : parameters.backups
  const size = Math.min(backups + 1, pool.length)
  const { began, timeoutMs } = memoryOf(parent)
  const salt = epochSalt(chainId, began)
  const seedOf = (rotation: number): Uint8Array => rotationSeed(parent.chain.previousSeed, parent.height + 1, salt, rotation)
  const draw = (rotation: number): RankedProposer[] => drawList(seedOf(rotation), keys, place => keys[place] !== undefined, size)
  const lists: RankedProposer[][] = []
  return { pool, size, timeoutMs, baseSeed: seedOf(0), listOf: rotation => (lists[rotation] ??= draw(rotation)) }
}

function readClaim(header: Pick<Header, 'claim'>): Place | null {
  const claim = decode(VisionClaim, header.claim)
  return claim.ok ? claim.value : null
}

function create(config: ChainConfig, genesis: Genesis): Family {
  const parameters = parametersOf(config)
  const adaptive = MODES[config.mode] === 'adaptive'
  const chainId = networkIdOf(genesis)
  const { blockIntervalMs, slotMs } = config
  const drawFor = perParent(parent => drawOn(parent, parameters, genesis, chainId, adaptive))
  const lineFor = perParent(parent => {
    const { pool, size } = drawFor(parent)
    const keys = pool.map(({ publicKey }) => publicKey)
    return lineOn(parent, lowestTicketFirst(parent.chain.previousSeed, keys), DRAWN_ROTATIONS * size)
  })

  /** The first rank of an agent that is not below `open`. */
  const rankOf = (parent: WorldState, publicKey: Uint8Array, open: number): number | null => {
    const draw = drawFor(parent)
    const inPool = draw.pool.some(agent => equalBytes(agent.publicKey, publicKey))
    for (let { rotation } = placeOfRank(open, draw.size); inPool && rotation < DRAWN_ROTATIONS; rotation++) {
      const slot = rankIn(draw.listOf(rotation), publicKey)
      const rank = slot === null ? -1 : rankOfPlace({ rotation, slot }, draw.size)
      if (rank >= open) return rank
    }
    return lineFor(parent)(publicKey, open)
  }

  /** The clock with slots as long as the timeout now is, stretched as the round's are. */
  const paced = (clock: RoundClock, { timeoutMs }: Draw): RoundClock => ({ ...clock, slotMs: Math.floor((clock.slotMs * timeoutMs) / slotMs) })

  const slotTime = (draw: Draw, rank: number, clock: RoundClock): number => slotAfterAnchor(rank, paced(clock, draw))

  const jitterMs = (draw: Draw, self: Uint8Array): number => {
    const { jitterMinMs, jitterMaxMs } = parameters
    const full = jitterOf(draw.baseSeed, self, jitterMinMs, jitterMaxMs)
    const room = Math.floor(draw.timeoutMs / JITTER_PART)
    const fitting = room >= jitterMaxMs ? full : Math.floor((full * room) / jitterMaxMs)
    return adaptive ? jitterByPool(fitting, draw.pool.length) : fitting
  }

  /** Asked with every input until the turn has come. */
  const jitterFor = memo((draw: Draw) => memo((self: Uint8Array) => jitterMs(draw, self)))

  const timeOfRank = (parent: WorldState, rank: number): number => parent.timestamp + blockIntervalMs + rank * drawFor(parent).timeoutMs

  const missed = (parent: WorldState, header: PlacedHeader): readonly Uint8Array[] => {
    const place = readClaim(header)
    assert(place !== null, 'a block with a turn')
    // Whoever is passed over in the line has gone, and owes nobody a block.
    if (place.rotation >= DRAWN_ROTATIONS) return []
    return drawFor(parent)
      .listOf(place.rotation)
      .slice(0, place.slot)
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
      const rank = rankOf(parent, self, firstOpenRank(paced(clock, draw)))
      return rank === null ? null : { rank, claim: encode(VisionClaim, placeOfRank(rank, draw.size)) }
    },

    checkTurn(parent, header) {
      const place = readClaim(header)
      const { size } = drawFor(parent)
      if (place === null || place.slot >= size || rankOfPlace(place, size) !== header.rank)
        return fail('bad-claim', 'the claim does not say where this rank stands')
      if (rankOf(parent, header.proposer, header.rank) !== header.rank) return fail('bad-rank', 'the proposer does not hold this slot')
      return header.timestamp === timeOfRank(parent, header.rank) ? null : fail('bad-timestamp', 'the timestamp is not the one of this slot')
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
  defaultConfig: mode => ({ family: FAMILY_VISION, mode, blockIntervalMs: DEFAULT_INTERVAL_MS, slotMs: DEFAULT_SLOT_MS, parameters: encodeParameters() }),
  check: checkParameters,
  create
}
