/**
 * Defines the interface of a family, the pluggable strategy that selects block proposers. Validity,
 * votes, finality, state and evidence belong to the fixed core, so no family can break them.
 *
 * A family answers three questions about the block after `parent`:
 * - Who may propose it? (`ranking`, `turnOf`, `checkTurn`)
 * - When may it be proposed and voted for? (`proposalTime`, `voteTime`, `timestamp`)
 * - What effects does it have? (`payouts`, `missed`, `advance`)
 *
 * Every answer is a pure function of the parent state and the arguments.
 */
import type { Schema } from '../encoding/codec'
import type { Failure } from '../result'
import type { ChainConfig, Genesis, Header } from '../schema'
import type { UintNumberType } from '../encoding/ssz'
import type { WorldState } from '../state/worldState'

export interface RankedProposer {
  publicKey: Uint8Array
  /** The value that determined this proposer's rank, for display. */
  ticket: Uint8Array
}

/** A proposer's right to propose in a round, as recorded in the block header. */
export interface Turn {
  rank: number
  /**
   * Family-specific evidence for the rank. Empty if the rank can be recomputed without evidence.
   */
  claim: Uint8Array
}

/** One node's timing of the round that builds on a given parent. All values are in milliseconds. */
export interface RoundClock {
  /**
   * When the round starts for this node: the later of `anchor` and the time at which it entered the
   * round (R2).
   */
  start: number
  /** The round's base time, `dueAt(parent)`. It is the same on every node. */
  anchor: number
  /**
   * The current slot length, which is twice the assumed message delay. It exceeds the configured
   * length while finality lags.
   */
  slotMs: number
}

export interface Payout {
  to: Uint8Array
  amount: bigint
}

/** A header whose state root is still being computed. */
export type PendingHeader = Omit<Header, 'stateRoot'>

export interface Family {
  readonly name: string
  readonly config: ChainConfig
  /**
   * How a validator orders blocks for voting. With `rank`, it uses the proposers' ranks (R3). With
   * `arrival`, it treats the i-th valid block that it received as rank i, as in the midnight
   * family's `firstToQuorum` mode.
   */
  readonly voting: 'rank' | 'arrival'
  /**
   * True if all proposers propose simultaneously and only the top-ranked one sends its block body.
   * The others announce a header and Merkle root. Nodes fetch such a body when its slot approaches
   * and no better block has arrived.
   */
  readonly compact: boolean
  /** Blocks without a heartbeat after which an agent is no longer ranked. */
  readonly heartbeatTtl: number
  /** True if an agent must register as a producer (`producer` in its record) to be ranked. */
  readonly producersAsk: boolean
  /**
   * The number of slots that a healthy round may take before its first block can be voted for. A
   * node waits this much longer before it treats a round as stalled.
   */
  readonly graceSlots: number
  /**
   * Time after which the UI shows an undecided proposal as timed out. It has no effect on
   * consensus.
   */
  readonly deadlineMs: number
  /**
   * The maximum number of slots by which a validator may delay its vote for a block that its
   * personality dislikes (R8). With 0, personalities have no effect.
   */
  readonly tasteSlots: number
  /**
   * Returns the ranked proposers, best first, as far as the parent state determines them (R1).
   * Empty if a rank becomes known only when its proposer presents evidence for it.
   */
  ranking(parent: WorldState): readonly RankedProposer[]
  /**
   * Returns this agent's first turn to propose on `parent` that has not expired at `clock.start`,
   * or null if it has none.
   */
  turnOf(parent: WorldState, self: Uint8Array, clock: RoundClock): Turn | null
  /**
   * Checks that the evidence in `header.claim` entitles the proposer to `header.rank`, and that the
   * timestamp matches that rank (R1).
   */
  checkTurn(parent: WorldState, header: Header): Failure | null
  /**
   * Orders two blocks of the same height that passed `checkTurn` (R3). Returns a negative number if
   * `a` is better.
   */
  compare(a: Header, b: Header): number
  /**
   * Returns when this agent proposes, in local milliseconds (R2). If the node entered the round on
   * time, this may be up to one slot before `clock.start`.
   */
  proposalTime(parent: WorldState, turn: Turn, self: Uint8Array, clock: RoundClock): number
  /**
   * Returns the earliest time to vote for this block, in local milliseconds, before any taste delay
   * (R3).
   */
  voteTime(parent: WorldState, header: Header, clock: RoundClock): number
  /**
   * Returns the earliest timestamp that a child of `parent` may have, in milliseconds. No node
   * starts the round before then (R2).
   */
  dueAt(parent: WorldState): number
  /** Returns the timestamp for a block proposed at `now` (R10). */
  timestamp(parent: WorldState, turn: Turn, now: number): number
  /**
   * Returns the block's payouts in order, funded by the treasury and the fees. Their sum is at most
   * `treasury + fees`. Fees that are not paid out go to the treasury.
   */
  payouts(parent: WorldState, proposer: Uint8Array, fees: bigint, treasury: bigint): readonly Payout[]
  /** Returns the public keys of the agents that missed their turn before this block. */
  missed(parent: WorldState, header: PendingHeader): readonly Uint8Array[]
  /**
   * Returns the family's memory (the state it carries from block to block) when the family takes
   * effect.
   */
  initialMemory(state: WorldState): Uint8Array
  /**
   * Returns the state that the family carries to the next block (its memory), or null if this block
   * leaves it unchanged.
   */
  advance(parent: WorldState, header: PendingHeader): Uint8Array | null
  /**
   * Returns the public keys of all agents that may get a turn to propose on `parent`, for display.
   * If omitted, all live agents are shown.
   */
  pool?(parent: WorldState): readonly Uint8Array[]
  /** Conditions that a node checks locally before it proposes. If omitted, there are none. */
  readonly gate?: GateRules
}

/**
 * Conditions under which a node considers itself in sync enough to propose. They do not affect
 * block validity.
 */
export interface GateRules {
  /** Minimum number of responsive peers. */
  readonly minReadyPeers: number
  /**
   * Maximum distance in blocks between the node's height and the network's, in either direction.
   */
  readonly maxDesyncBlocks: number
  /**
   * The number of consecutive sync checks in which the node's height must be within
   * `maxDesyncBlocks` of the network's.
   */
  readonly eligibleStreak: number
  /** The interval between two checks of whether the node is in sync. */
  readonly snapshotMs: number
}

/** The entry that each family's folder exports to the registry. */
export interface FamilyModule {
  /** The number that identifies the family in a chain configuration. */
  readonly id: number
  readonly name: string
  /** The names of the family's variants (modes), indexed by mode number. */
  readonly modes: readonly string[]
  /**
   * Schema of the family's configurable parameters, which are all integers. The family's README
   * describes them.
   */
  readonly parameters: Schema<Record<string, number>> & { readonly fields: Readonly<Record<string, UintNumberType>> }
  /** Returns the default configuration for a mode, with the parameters encoded. */
  defaultConfig(mode: number): ChainConfig
  /** @returns a failure if the mode or the parameters are invalid, otherwise null */
  check(config: ChainConfig): Failure | null
  create(config: ChainConfig, genesis: Genesis): Family
}
