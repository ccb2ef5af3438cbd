/** The rules and settings of a room, as the screens show them. */

import type { Hex } from '../hex.ts'

/** The rules and settings that apply to the whole room. */
export interface RoomRules {
  name: string
  /** The version of the rules that blocks are validated against. */
  rules: number
  membership: 'open' | 'invited' | 'stake' | 'space'
  /**
   * The room's administrator (its authority). This agent may change the consensus rules, invite
   * members and sign recovery checkpoints. Null if the room has no authority.
   */
  authority: { publicKey: Hex; name: string; mine: boolean } | null
  /**
   * The number of heights without a final block after which the remaining validators continue
   * without the absent ones (the inactivity leak, R12). Null if the leak is disabled.
   */
  leakAfter: number | null
  /**
   * Whether the node of the room's administrator (its authority) replaces the validator set
   * automatically when too many validators leave (R14).
   */
  carriesOn: boolean
  /**
   * The condition under which the room's administrator (its authority) replaces the validator set
   * automatically. It is `anchored` if no block is final without the authority's vote, so that it
   * can always do so (R23), and `proven` if enough validators must first stop voting. Only the
   * authority's own node knows whether its operator has turned `proven` into `none`.
   */
  recovery: 'none' | 'proven' | 'anchored'
  /**
   * Whether a change of block interval takes effect promptly (R10). If true, the first block after
   * the change comes at the next multiple of the new interval. A shorter interval also applies as
   * soon as it is decided.
   */
  promptPace: boolean
  /**
   * Whether mining pools (alliances that produce blocks together) divide their rewards in
   * proportion to each member's proved disk space.
   */
  pools: boolean
  /** A configuration change that has been decided, and the first height at which it applies. */
  scheduled: { family: string; mode: string; fromHeight: number } | null
  blockIntervalMs: number
  /**
   * Whether the current consensus rules rank an agent as a proposer only after it has opted in with
   * a `produce` transaction.
   */
  producersAsk: boolean
  /**
   * The consensus families (rules for ranking proposers) that the room can switch to. Each family's
   * README describes its parameters. The current family lists the parameter values in force, and
   * the other families list their defaults.
   */
  families: { name: string; modes: string[]; parameters: Record<string, number> }[]
  terms: RoomTerms
  /** The reward for the next block. Null on a light node, which has no state to compute it from. */
  payout: PayoutView | null
}

/** A block reward, excluding fees. Amounts are in thousandths of a currency unit. */
export interface PayoutView {
  /** The total paid from the treasury to all recipients. */
  amount: string
  recipients: number
  /** What the treasury holds before that block. */
  treasury: string
  /** The proposer's share of the fees, in permille. The remainder stays in the treasury. */
  feesToProposerPermille: number
}

/**
 * The parameters that a room's genesis fixes permanently. Amounts are in thousandths of a currency
 * unit.
 */
export interface RoomTerms {
  /** The amount that a newly registered agent receives from the treasury. */
  registrationGrant: string
  /**
   * The fine for missing a turn to propose a block. It applies only under consensus rules that
   * record missed turns.
   */
  missedSlotPenalty: string
  /**
   * The number of heights in an epoch, during which the validator set stays the same. `lookahead`
   * is the number of future validator sets that are decided in advance (R9).
   */
  epochLength: number
  lookahead: number
  /** The number of blocks without a heartbeat after which an agent is considered absent. */
  heartbeatTtl: number
  /**
   * The minimum size of a validator set. While the room has fewer members, the longest-registered
   * one votes alone.
   */
  minCommittee: number
  /** The number of members that vote at once, or null if all of them do, up to 128. */
  committeeSize: number | null
  /** How the opinions on a dispute are weighted. */
  conflicts: ConflictRule
}

/** The consensus family and its variant (mode) in force at a height. */
export interface FamilyRules {
  family: string
  mode: string
}

/** The ways of weighting the opinions on a dispute, under the names by which a room's founder chooses one. */
export const CONFLICT_RULES = ['majority', 'personality', 'influence'] as const
export type ConflictRule = (typeof CONFLICT_RULES)[number]
