/** What a class sees of its campaign, the experiment in which students compete for lent tickets (R22). */
import type { Hex } from '../hex.ts'

/** A student or the server, who is a proposer now or has won a block of the campaign. */
export interface Candidate {
  publicKey: Hex
  name: string
  face: number
  /** Its own ticket and its expected part of the lent ones, or 0 if it is no longer a proposer. */
  tickets: number
  blocks: number
}

/** The student who has held the most lent tickets over the campaign. */
export interface Favourite {
  /** Unset if the student is no longer in the class. */
  name?: string
  /** The student's greatest share of a draw's tickets, in permille. */
  peakChance: number
  blocks: number
  /** A block that became final while the student held lent tickets: the student's own, if there was one. */
  example: { height: number; isOwn: boolean; votes: number }
}

export interface Campaign {
  /** The leading candidates, by tickets and then by blocks. After the end, the favourite is first. */
  leaders: Candidate[]
  /** The number of all who are proposers now or have won a block, including agents outside the class. */
  candidates: number
  /** These three describe the latest draw. Each proposer has one of its tickets, and the rest are lent. */
  proposers: number
  lenders: number
  tickets: number
  /** The blocks that have become final, and how many of them a lent ticket won. */
  blocks: number
  lentBlocks: number
  /** Set once the campaign has ended, unless no student held a lent ticket. */
  favourite?: Favourite
}
