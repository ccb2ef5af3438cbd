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
import type { Schema } from '../encoding/codec.ts'
import type { Failure } from '../result.ts'
import type { ChainConfig, Genesis, Header } from '../schema.ts'
import type { UintNumberType } from '../encoding/ssz.ts'
import type { WorldState } from '../state/worldState.ts'

export interface RankedProposer {
  publicKey: Uint8Array
  /**
   * The lottery ticket or other value that determined this proposer's rank. It is used only for
   * display.
   */
  ticket: Uint8Array
  /** The public key of the member that lent this ticket (R22). It is absent for the proposer's own. */
  lender?: Uint8Array
}

/** A proposer's right to propose in a round, as recorded in the block header. */
export interface Turn {
  rank: number
  /**
   * Evidence that the proposer holds this rank, such as a proof of disk space. With backing (R22), it is
   * the key of the member whose ticket gave the rank. Otherwise it is empty.
   */
  claim: Uint8Array
}

/** One node's timing of the round that builds on a given parent. All values are in milliseconds. */
export interface RoundClock {
  /**
   * When the round starts for this node: the later of `dueAt` and the time at which it entered the
   * round (R2).
   */
  start: number
  /**
   * The earliest time at which the round's block is due, `dueAt(parent)`. It is the same on every
   * node.
   */
  dueAt: number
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
   * `arrival`, it treats the i-th valid block that it received as having rank i.
   */
  readonly voting: 'rank' | 'arrival'
  /**
   * True if all proposers propose simultaneously and only the top-ranked one sends its block body.
   * The others announce only a header and Merkle root. A node fetches such a block's body when the
   * time to vote for the block approaches and no better block has arrived.
   */
  readonly compact: boolean
  /**
   * The number of blocks without a heartbeat after which an agent is dropped from the proposer
   * ranking.
   */
  readonly heartbeatTtl: number
  /** True if an agent must register as a producer (`producer` in its record) to be ranked. */
  readonly producersAsk: boolean
  /**
   * The number of slots that may pass in a healthy round before the first vote is possible. A node
   * waits this many extra slots before it treats a round as stalled.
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
   * Returns the proposers of the block after `parent`, best-ranked first (R1). The list is empty if
   * ranks cannot be computed from the state because each proposer must first present evidence for
   * its rank.
   */
  ranking(parent: WorldState): readonly RankedProposer[]
  /**
   * Returns this agent's earliest right to propose (turn) on `parent`, or null if it has none.
   * Turns that expired before `clock.start` are skipped.
   */
  turnOf(parent: WorldState, self: Uint8Array, clock: RoundClock): Turn | null
  /**
   * Returns a turn for the room's anchor (R23) that starts `waitSlots` into the round. Only a family
   * that dates blocks by their rank needs this. In any other, the anchor can use its own turn early.
   */
  standbyTurn?(parent: WorldState, clock: RoundClock, waitSlots: number): Turn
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
   * Returns the earliest time to vote for this block, in local milliseconds (R3). This excludes any
   * extra delay that a validator adds because it dislikes the block.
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
  /** Returns the public keys of the agents that missed their turn to propose before this block. */
  missed(parent: WorldState, header: PendingHeader): readonly Uint8Array[]
  /**
   * Returns the initial value of the data that this consensus family keeps from block to block. It
   * is called when the family takes effect.
   */
  initialMemory(state: WorldState): Uint8Array
  /**
   * Returns the updated data that this consensus family keeps for the next block. Returns null if
   * this block leaves the data unchanged.
   */
  advance(parent: WorldState, header: PendingHeader): Uint8Array | null
  /**
   * Returns the public keys of all agents that may get a turn to propose on `parent`, for display.
   * If omitted, all live agents are shown.
   */
  pool?(parent: WorldState): readonly Uint8Array[]
  /** Returns the leaves that count for the next block, by their owner's public key in hex, for display. */
  space?(parent: WorldState): ReadonlyMap<string, number>
  /** Conditions that a node checks locally before it proposes. If omitted, there are none. */
  readonly gate?: GateRules
}

/**
 * Conditions under which a node considers itself in sync enough to propose. They do not affect
 * block validity.
 */
export interface GateRules {
  /** The minimum number of responsive peers that a node needs before it proposes. */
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

/**
 * Describes one consensus family (rule for ranking proposers) to the registry of families. Each
 * family's folder exports one such module.
 */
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
