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
 * One of the two contradicting items. For an alliance that is still in the state, `label` is its
 * label or else its members' names. Otherwise it is null.
 */
export interface DisputedView {
  id: Hex
  label: string | null
}

export interface OpinionOnConflict extends NamedAgent {
  choice: ConflictChoice
  /** The weight of the vote, or null if the state that determined it is no longer available. */
  weight: number | null
  /** The weight before capping if the cap reduced it, otherwise null. */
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
  /** The number of blocks that can still include a vote. */
  blocksLeft: number
  /**
   * The reputation, out of 1000, that the subject may lose. Null if the penalty is the cost of
   * breaking the alliance.
   */
  stake: number | null
  first: DisputedView
  second: DisputedView
  opinions: OpinionOnConflict[]
  /** The total weight for each choice, or null if the weights are no longer known. */
  tally: Record<ConflictChoice, number> | null
  /**
   * The number of validators now or, for a decided conflict, at the decision. `voicesNeeded` is the
   * number of votes required. Both are null if no longer known.
   */
  validators: number | null
  voicesNeeded: number | null
  /** The outcome if the conflict is decided, otherwise the outcome if voting closed now. */
  standing: ConflictChoice
  decided: boolean
  /**
   * `yes` if this agent may vote. Otherwise the reason: it is the subject, it has already voted
   * (`said`), voting is closed, or it is not registered (`stranger`).
   */
  mayJudge: 'yes' | 'subject' | 'said' | 'closed' | 'stranger'
}

/** A contradiction that this node has found and that no agent has disputed yet. */
export type DisputableView = { subject: NamedAgent; first: DisputedView; second: DisputedView } & (
  | { kind: 'clash' }
  | {
      kind: 'divergent'
      /** Both transactions, hex-encoded. */ evidence: [Hex, Hex]
      /** The height of the final block that contains one of them. */ height: number
    }
)
