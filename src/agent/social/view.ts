/**
 * The input to an agent's social behaviour: a plain snapshot of the state at its head block. It
 * contains no text written by the agent's user.
 */
import type { SeenConflict } from '#shared/social/conflicts'
import type { Personality } from '#core/opinions/personalities'
import type { MemeFacts } from '../memeReaction.ts'
import type { SeenBacking } from '../script/backing.ts'

/**
 * Another active agent, or a light node that is present. Keys are hex, ratios are in permille, and trust ranges from −1000 to 1000.
 */
export interface OtherAgent {
  readonly publicKey: string
  readonly name: string
  readonly personality: Personality
  readonly influence: number
  /** `trustsMe` is the other agent's trust in this agent, and `trusted` is the reverse. */
  readonly trustsMe: number
  readonly trusted: number
  /** False if the other agent has gone. */
  readonly online: boolean
  /** True if the other agent is a validator at this height. */
  readonly validator: boolean
  /**
   * How many of this agent's recent blocks the other agent approved of. `rejections` counts the
   * blocks that it rejected.
   */
  readonly approvals: number
  readonly rejections: number
}

/** A meme on the chain. Lists of memes are ordered newest first. */
export interface SeenMeme extends MemeFacts {
  readonly id: string
  readonly creator: string
  readonly mine: boolean
  readonly height: number
  readonly reactions: {
    readonly love: number
    readonly like: number
    readonly dislike: number
    readonly neutral: number
  }
  /** True if this agent has reacted to the meme. */
  readonly answered: boolean
}

export interface SeenAlliance {
  readonly id: string
  /** The public keys of all members except this agent. */
  readonly others: readonly string[]
  readonly proposer: string
  readonly state: 'offered-to-me' | 'offered-by-me' | 'active'
}

/** What a generated meme can be about. `TOPICS` in memeGeneratorTopics.ts describes each. */
export type Topic =
  | 'won'
  | 'iWon'
  | 'lost'
  | 'streak'
  | 'myStreak'
  | 'drought'
  | 'missed'
  | 'iMissed'
  | 'heldBack'
  | 'allied'
  | 'iAllied'
  | 'split'
  | 'iLeft'
  | 'leftMe'
  | 'gift'
  | 'myGift'
  | 'newcomer'
  | 'loved'
  | 'disliked'
  | 'signedTwice'
  | 'stall'
  | 'milestone'
  | 'empty'
  | 'busy'
  | 'reply'
  | 'trend'

/** Something that happened in the room. Its names are valid meme text. */
export interface Happening {
  readonly topic: Topic
  readonly height: number
  /** Who did it, and to whom. */
  readonly who?: string
  readonly whom?: string
  /** A number of blocks or transactions. */
  readonly count?: number
  /** The id of the meme that a reply answers. */
  readonly meme?: string
}

export interface RoomNews {
  readonly happenings: readonly Happening[]
  /** The latest picture memes by anyone, newest first. `text` has no line breaks. */
  readonly published: readonly { readonly template: number; readonly text: string; readonly caption: string }[]
}

export interface SocialMoment {
  /** The height of the head block. */
  readonly height: number
  readonly blockIntervalMs: number
  readonly self: string
  readonly personality: Personality
  readonly influence: number
  /** The other agents' mean trust in this agent, from −1000 to 1000. */
  readonly meanTrust: number
  /** True if this agent may propose the next block. */
  readonly hasTurn: boolean
  /** True if one of this agent's memes, manual or automatic, is waiting for a block. */
  readonly memePending: boolean
  /** The other agents, in ascending order of public key. */
  readonly agents: readonly OtherAgent[]
  readonly alliances: readonly SeenAlliance[]
  /**
   * The public keys of the agents whose alliance or offer the user has recently ended by hand. The
   * agent does not ask them, and leaves their offers to the user.
   */
  readonly refusedByUser: readonly string[]
  readonly memes: readonly SeenMeme[]
  /** Null in a room without backing. */
  readonly backing: SeenBacking | null
  /** The undecided conflicts, oldest first. */
  readonly conflicts: readonly SeenConflict[]
  /**
   * The tags of recent memes and the names of recent social incidents (dramas). They determine
   * which meme topics count as relevant.
   */
  readonly recentTags: readonly string[]
  /** Reads the latest blocks, so call it only to make a meme. */
  readonly news: () => RoomNews
}

/**
 * A deterministic random source that any node can verify: H(agent's public key, head hash, label).
 * @returns an integer from 0 to `bound` − 1
 */
export type SeededRandom = (label: string, bound: number) => number
