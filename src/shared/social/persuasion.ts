/**
 * The types that tell the page how validators took a block, in a family where their opinions delay
 * their votes (R8). All of it is derived from signed opinions and votes.
 */
import type { Hex } from '../hex.ts'

/** What a validator holds against a block most. `other` is a reason that this node cannot name. */
export type Objection =
  | 'noMeme'
  | 'weakMeme'
  | 'lowTrust'
  | 'distrust'
  | 'rival'
  | 'slight'
  | 'fees'
  | 'drama'
  | 'technical'
  | 'record'
  | 'equivocation'
  | 'majority'
  | 'mood'
  | 'whim'
  | 'other'

/** Something without which a validator would have delayed its vote, or delayed it for longer. */
export type Sway = 'meme' | 'ally' | 'trust'

/** One validator's opinion of another's block, without the scores. */
export interface StanceView {
  judge: Hex
  /** Null if the validator likes the block. */
  objection: Objection | null
  /** How long the validator holds back its vote, unless the round ends first or finality lags. */
  delayMs: number
  swayedBy: Sway[]
}

export interface JudgedBlockView {
  height: number
  hash: Hex
  proposer: Hex
  /** `heldBack` is a loss in which the votes that were held back would have completed a quorum. */
  outcome: 'open' | 'won' | 'lost' | 'heldBack'
  /** The proposer of the block that won at this height, or null while there is none. */
  winner: Hex | null
  /** Ordered by the length of the delay, longest first. */
  stances: StanceView[]
}

/** A final block of this node that a rival's block would have beaten, but for one meme or one ally's trust. */
export interface DecisiveWin {
  height: number
  /** The ally, or null if the block's own meme decided. */
  ally: Hex | null
  /** The proposer of the block that would have had a quorum first. */
  rival: Hex
}

export interface PersuasionView {
  /** The best-ranked block of the latest height that has opinions. */
  current: JudgedBlockView | null
  /** This node's latest decided block that has opinions, unless a better-ranked block won. */
  own: JudgedBlockView | null
}
