/** What an agent sees of the next draw in a room with backing (R22), and the questions that it asks about it. */
import type { ReactionName } from '#shared/social/memes'
import type { BackingReason } from '#core/families/midnight/backing'

/** Keys are hex, and ratios are in permille. */
export interface SeenProposer {
  readonly key: string
  readonly name: string
  /** Its chance of the first rank. */
  readonly chance: number
}

export interface SeenLender {
  readonly key: string
  readonly name: string
  /** The proposers among which its ticket is divided. One that it backs for two reasons is listed twice. */
  readonly backs: readonly { readonly key: string; readonly reason: BackingReason; readonly share: number }[]
}

/** A love or a like that still directs the agent's ticket to the meme's author. */
export interface SeenEndorsement {
  readonly key: string
  readonly height: number
}

export interface SeenBacking {
  /** The number of tickets in the draw. */
  readonly tickets: number
  readonly proposers: readonly SeenProposer[]
  readonly lenders: readonly SeenLender[]
  /** This agent's own endorsements, oldest first. One too many replaces the first. */
  readonly endorsed: readonly SeenEndorsement[]
  /** Whether one of its reactions is waiting for a block, so that `endorsed` may be about to change. */
  readonly isReacting: boolean
}

/** A reaction that is sent to move the agent's ticket. */
export interface Favour {
  readonly meme: string
  readonly reaction: ReactionName
}

/** Returns the share of a member's ticket that goes to a proposer, in permille. */
export function shareLent({ lenders }: SeenBacking, from: string, to: string): number {
  const backs = lenders.find(({ key }) => key === from)?.backs ?? []
  return backs.reduce((sum, { key, share }) => sum + (key === to ? share : 0), 0)
}

/** @returns null if the member is not a proposer, so that a ticket is of no use to it */
export const chanceOf = ({ proposers }: Pick<SeenBacking, 'proposers'>, member: string): number | null =>
  proposers.find(({ key }) => key === member)?.chance ?? null
