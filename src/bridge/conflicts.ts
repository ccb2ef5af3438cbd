/** View types for conflicts between agents and for contradictions that could be disputed. */
import type { Hex } from './hex'

/**
 * The kinds of conflict:
 * - `divergent`: two transactions have the same sender and nonce.
 * - `inconsistent`: a proof contradicts an agent's signed claim about its own record.
 * - `clash`: a member is in two mutually exclusive alliances.
 */
export type ConflictKind = 'divergent' | 'inconsistent' | 'clash'
export type ConflictChoice = 'keepFirst' | 'keepSecond' | 'void'
/** How votes on a conflict are weighted. The room's genesis selects the strategy. */
export type ConflictStrategy = 'majority' | 'personality' | 'social'

export interface NamedAgent {
  publicKey: Hex
  name: string
}

/**
 * One of the two contradicting items in a conflict. If the item is an alliance that still exists,
 * `label` is the alliance's label, or its members' names if it has none. For any other item,
 * `label` is null.
 */
export interface DisputedView {
  id: Hex
  label: string | null
}

export interface OpinionOnConflict extends NamedAgent {
  choice: ConflictChoice
  /** The weight of the vote, or null if the state that determined it is no longer available. */
  weight: number | null
  /** The vote's weight before it was capped, or null if the cap did not reduce it. */
  uncapped: number | null
}

export interface ConflictView {
  id: Hex
  /**
   * The index of the conflict's record, which can be proved as `state/social/conflicts/<place>`.
   */
  place: number
  kind: ConflictKind
  strategy: ConflictStrategy
  subject: NamedAgent
  openedBy: NamedAgent
  openedAt: number
  /** The conflict is decided at the start of this height. */
  closesAt: number
  /** The number of blocks left in which a vote on this conflict can be included. */
  blocksLeft: number
  /**
   * The reputation, out of 1000, that the accused agent may lose. Null if the penalty is instead
   * the cost of breaking an alliance.
   */
  stake: number | null
  first: DisputedView
  second: DisputedView
  opinions: OpinionOnConflict[]
  /** The total weight for each choice, or null if the weights are no longer known. */
  tally: Record<ConflictChoice, number> | null
  /**
   * The number of validators, counted at the decision if the conflict is decided. `voicesNeeded` is
   * the number of votes required. Both are null if no longer known.
   */
  validators: number | null
  voicesNeeded: number | null
  /** The outcome if the conflict is decided, otherwise the outcome if voting closed now. */
  standing: ConflictChoice
  decided: boolean
  /**
   * `yes` if this node's agent may vote on the conflict. Otherwise the reason: it is the accused
   * (`subject`), it has already voted (`said`), voting is `closed`, or it is not registered
   * (`stranger`).
   */
  mayJudge: 'yes' | 'subject' | 'said' | 'closed' | 'stranger'
}

/** A contradiction that this node has found and that no agent has disputed yet. */
export type DisputableView = { subject: NamedAgent; first: DisputedView; second: DisputedView } & (
  | { kind: 'clash' }
  | {
      kind: 'divergent'
      /** The two conflicting transactions, hex-encoded. */ evidence: [Hex, Hex]
      /** The height of the final block that contains one of the two transactions. */ height: number
    }
)
