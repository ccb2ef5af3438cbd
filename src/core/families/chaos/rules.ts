/**
 * The chaos family, in which agents that have opted in as block producers take turns, and every
 * validator has a personality that likes or dislikes blocks.
 *
 * A rotation (rotation.ts) determines who may propose each block. Personalities do not affect
 * validity or ranks. A personality may only delay its validator's own vote by a few slots and give
 * its reasons in a signed opinion, which is counted and displayed (R8).
 * docs/reference/flawed-rules.md shows what fails if personalities may approve invalid blocks or
 * reject valid ones indefinitely.
 */
import { decodeTrusted, encode } from '../../encoding/codec.ts'
import type { AgentRecord, ChainConfig, Genesis } from '../../schema.ts'
import type { WorldState } from '../../state/worldState.ts'
import { SETTLING_BLOCKS } from '../../limits.ts'
import {
  checkKnownRank,
  eligibleAgents,
  familyDefaults,
  createRankLookup,
  NO_CLAIM,
  cachePerParent,
  slotAfterStart
} from '../common.ts'
import type { Family, FamilyModule, RankedProposer, RoundClock } from '../family.ts'
import { checkGridTimestamp, firstGridTimestamp } from '../grid.ts'
import {
  checkParameters,
  DEFAULT_INTERVAL_MS,
  DEFAULT_SLOT_MS,
  encodeParameters,
  Parameters,
  parametersOf
} from './parameters.ts'
import { Cycle, CYCLE_START_POINTER, rankProducers } from './rotation.ts'

/** The number that identifies this family in a chain configuration. */
const FAMILY_CHAOS = 1

const MODES = ['rotation'] as const

/**
 * A block records a missed turn for at most this many of the proposers ranked ahead of its own.
 * Each missed turn costs a state write.
 */
const MAX_MISSED_TURNS = 7

/**
 * Returns a new proposer cycle that starts with the block after this state. If that block has
 * height h, the cycle's seed is the beacon value of height h − 2.
 */
function cycleAfter({ chain }: Pick<WorldState, 'chain'>): Cycle {
  return { start: chain.height + 1, seed: chain.previousSeed, last: CYCLE_START_POINTER }
}

const storedCycle = (parent: WorldState): Cycle => decodeTrusted(Cycle, parent.memory)

/**
 * The round-robin cycle that the next block belongs to, and the proposer ranking for that block,
 * best first.
 */
interface Rotation {
  cycle: Cycle
  turns: readonly RankedProposer[]
}

function create(config: ChainConfig, genesis: Genesis): Family {
  const { deadlineMs, tasteSlots } = parametersOf(config)

  /**
   * Returns the eligible agents that have registered as block producers. If there are none, it
   * returns all eligible agents, so that the room does not halt.
   */
  const producers = cachePerParent(parent => {
    const eligible = eligibleAgents(parent, genesis.heartbeatTtl)
    const registered = eligible.filter(({ producer }) => producer === 1)
    return registered.length > 0 ? registered : eligible
  })

  /**
   * Returns the producers that take part in this round-robin cycle. A producer that registered
   * after the cycle's seed was known must wait for the next cycle. Its key could have been chosen
   * to get a good position.
   */
  function membersOf({ start }: Cycle, parent: WorldState): readonly AgentRecord[] {
    const settled = producers(parent).filter(
      ({ registeredAt }) => registeredAt === 0 || registeredAt + SETTLING_BLOCKS <= start
    )
    return settled.length > 0 ? settled : producers(parent)
  }

  const rotation = cachePerParent((parent): Rotation => {
    for (const cycle of [storedCycle(parent), cycleAfter(parent)]) {
      const members = membersOf(cycle, parent)
      const turns = rankProducers(
        cycle,
        members.map(({ publicKey }) => publicKey)
      )
      if (turns !== null) return { cycle, turns }
    }
    return { cycle: cycleAfter(parent), turns: [] }
  })
  const rankLookupFor = cachePerParent(parent => createRankLookup(parent, rotation(parent).turns))

  /**
   * Returns when the time slot of a proposer rank starts. Agents outside the round-robin order wait
   * extra slots, equal to the longest delay that a validator may add to a vote. Delayed votes alone
   * therefore never let such an agent win.
   */
  const slotStartTime = (parent: WorldState, rank: number, clock: RoundClock): number =>
    slotAfterStart(rank < rotation(parent).turns.length ? rank : rank + tasteSlots, clock)

  return {
    ...familyDefaults(config, genesis),
    name: 'chaos',
    producersAsk: true,
    deadlineMs,
    tasteSlots,
    graceSlots: tasteSlots,
    ranking: parent => rotation(parent).turns,
    turnOf(parent, self) {
      const rank = rankLookupFor(parent)(self)
      return rank === null ? null : { rank, claim: NO_CLAIM }
    },
    checkTurn: (parent, header) =>
      checkKnownRank(rankLookupFor(parent)(header.proposer), header) ??
      checkGridTimestamp(genesis.time, config.blockIntervalMs, parent, header),
    dueAt: parent => firstGridTimestamp(genesis.time, config.blockIntervalMs, parent),
    proposalTime: (parent, turn, _self, clock) => slotStartTime(parent, turn.rank, clock),
    voteTime: (parent, header, clock) => slotStartTime(parent, header.rank, clock),
    // Only registered producers are penalised for missing their turn to propose.
    missed: (parent, header) =>
      rotation(parent)
        .turns.slice(0, Math.min(header.rank, MAX_MISSED_TURNS))
        .map(({ publicKey }) => publicKey)
        .filter(publicKey => parent.agent(publicKey)?.producer === 1),
    initialMemory: state => encode(Cycle, cycleAfter(state)),
    advance(parent) {
      const { cycle, turns } = rotation(parent)
      return encode(Cycle, { ...cycle, last: turns[0]?.ticket ?? cycle.last })
    }
  }
}

export const chaos: FamilyModule = {
  id: FAMILY_CHAOS,
  name: 'chaos',
  modes: MODES,
  parameters: Parameters,
  defaultConfig: mode => ({
    family: FAMILY_CHAOS,
    mode,
    blockIntervalMs: DEFAULT_INTERVAL_MS,
    slotMs: DEFAULT_SLOT_MS,
    parameters: encodeParameters()
  }),
  check: checkParameters,
  create
}
