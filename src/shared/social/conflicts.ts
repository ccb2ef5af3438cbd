/**
 * View types for conflicts. A conflict is an on-chain dispute about an agent that has contradicted
 * itself, and it is decided by votes. The types also cover contradictions that no agent has
 * disputed yet.
 */
import type { Hex } from '../hex.ts'

/**
 * The kinds of contradiction for which an agent can be disputed on the chain:
 * - `divergent`: two transactions have the same sender and nonce.
 * - `inconsistent`: a proof contradicts an agent's signed claim about its own record.
 * - `clash`: a member is in two mutually exclusive alliances.
 */
export type ConflictKind = 'divergent' | 'inconsistent' | 'clash'
export type ConflictChoice = 'keepFirst' | 'keepSecond' | 'void'
/**
 * How the votes in a dispute between agents are weighted. The room's genesis selects the strategy.
 */
export type ConflictStrategy = 'majority' | 'personality' | 'social'

export interface NamedAgent {
  publicKey: Hex
  name: string
}

/**
 * One of the two items that contradict each other in a dispute, such as a transaction or an
 * alliance. `label` is set only for an alliance that still exists. It holds the alliance's label
 * or, failing that, its members' names.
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
   * The index of this dispute's record in the state. The path for a proof of the record is
   * `state/social/conflicts/<place>`.
   */
  place: number
  kind: ConflictKind
  strategy: ConflictStrategy
  subject: NamedAgent
  openedBy: NamedAgent
  openedAt: number
  /**
   * The height at which voting on the dispute closes. The dispute is decided at the start of that
   * block.
   */
  closesAt: number
  /** The number of remaining blocks that can still include a vote on this dispute. */
  blocksLeft: number
  /**
   * The reputation points, out of 1000, that the accused agent may lose. Null if the agent would
   * pay the penalty for breaking an alliance instead.
   */
  stake: number | null
  first: DisputedView
  second: DisputedView
  opinions: OpinionOnConflict[]
  /**
   * The total weight of the votes for each possible outcome of the dispute. Null if the weights are
   * no longer known.
   */
  tally: Record<ConflictChoice, number> | null
  /**
   * The number of validators. For a decided dispute, this is their number at the time of the
   * decision. `voicesNeeded` is the number of votes that a decision requires. Both are null if they
   * are no longer known.
   */
  validators: number | null
  voicesNeeded: number | null
  /**
   * The outcome of the dispute. While voting is open, this is the outcome that the votes so far
   * would give.
   */
  standing: ConflictChoice
  decided: boolean
  /**
   * `yes` if this node's agent may vote on the conflict. Otherwise the reason: it is the accused
   * (`subject`), it has already voted (`said`), voting is `closed`, or it is not registered
   * (`stranger`).
   */
  mayJudge: 'yes' | 'subject' | 'said' | 'closed' | 'stranger'
}

/** An undecided conflict, as an agent or its script sees it. */
export interface SeenConflict {
  readonly id: string
  readonly kind: ConflictKind
  /** The public key of the accused agent. */
  readonly subject: string
  /** The ids of the two transactions or alliances, or the roots of the claimed and the actual record. */
  readonly first: string
  readonly second: string
  /** Which of two clashing alliances was offered earlier. Null for the other kinds. */
  readonly older: 'first' | 'second' | null
  /** The height of the block that decides it. */
  readonly closesAt: number
  /** False if this agent is the accused, has sent its opinion or is too late. */
  readonly mayJudge: boolean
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
