/** Who lends a ticket to whom in a room with backing (R22), and what that is worth. Chances are in permille. */
import type { BackingReason } from '#core/families/midnight/backing'
import type { Hex } from '../hex.ts'

/** A member's ticket, as far as it goes to one proposer. */
export interface Loan {
  lender: Hex
  proposer: Hex
  reasons: BackingReason[]
  /** The part of the lender's ticket that this proposer gets, in permille. */
  share: number
}

/** The chances of the next block after a move of this node's agent. Null for an agent that does not propose. */
export interface MoveForecast {
  own: number | null
  /** The chance of the meme's author or of the ally. Null too for an alliance of more than two. */
  other: number | null
}

export interface ProposerChance {
  publicKey: Hex
  chance: number
  /** The number of members that lend to it. */
  lenders: number
  /** What each reaction to one of its memes would do. Null for this node's agent, and until that is registered. */
  ifReacted: Record<'love' | 'like' | 'dislike', MoveForecast> | null
}

/** The draw for the block after this node's head. */
export interface BackingView {
  /** The chance that this node's agent ranks first, or null if it is not a proposer. */
  ownChance: number | null
  /** The proposers, highest chance first. */
  proposers: ProposerChance[]
  /** The number of members that lend. If they outnumber the proposers, they take turns. */
  lenders: number
  /** A bounded selection: this node's own loans, then those that it receives, then the others. */
  loans: Loan[]
  /** What an alliance would do, by the id of an open offer or by the key of an agent that the user may ask. */
  ifAllied: Record<Hex, MoveForecast>
}

/** What a draft meme would do to its author's chance of the next block. */
export interface MemeChanceForecast {
  now: number
  /** After the reactions that the bots are expected to give. */
  expected: number
  /** After those, and a love from a member that lends no ticket yet. */
  withNewFan: number
}

/** A final block that this node's agent won with a lent ticket. */
export interface LentWin {
  height: number
  lender: Hex
  /** Whether the lender was an ally. Otherwise it had loved or liked a meme. */
  isAlly: boolean
}
