/**
 * The bots that keep a visitor company in a small room, and make up the numbers there. The HTTP API
 * calls them practice nodes. This file alone says who they are and which names are theirs.
 */
import type { Personality, PersonalityType } from '../core/social/personalities'

/** The response of `POST /api/practice-nodes`. */
export interface PracticeNodesView {
  /** The number of practice nodes that the server runs now, including those that are starting. */
  running: number
}

export interface CastMember {
  readonly name: string
  /** One sentence that tells a player how to win the bot over. */
  readonly likes: string
  /**
   * The special rules of a built-in type, which the chain lists, with stricter weights. Each bot
   * delays a stranger's plain block by two slots, which lets the next proposer compete (R8).
   */
  readonly personality: Personality & { readonly type: PersonalityType }
  readonly habits: {
    /** The mean number of blocks between two of its memes. */
    readonly memeInterval: number
    /** The mean number of blocks between two gestures (supporting or opposing an agent). */
    readonly gestureInterval: number
    /** The number of blocks for which it resents a broken alliance. */
    readonly grudgeBlocks: number
    /** How far below zero an agent's trust in it may fall before it returns the distrust. */
    readonly tolerance: number
    /** Whether it comes to trust people who trust it or ally with it. */
    readonly returnsKindness: boolean
    /** Whether it allies only with agents that have paid it or gained influence. */
    readonly isChoosy: boolean
  }
}

/** A server runs the first two, and a tab all three. */
export const CAST: readonly CastMember[] = [
  {
    name: 'GiggleBot',
    likes: 'Wants a good meme in every block.',
    personality: {
      type: 'memetic',
      weights: { technical: 50, social: 450, meme: 500, extra: 0 },
      extra: 'none',
      threshold: 495,
      chaos: 20,
      traits: { chaos: 500, meme: 1000, alliance: 500, drama: 500, reason: 300 }
    },
    habits: {
      memeInterval: 12,
      gestureInterval: 2,
      grudgeBlocks: 30,
      tolerance: 100,
      returnsKindness: false,
      isChoosy: false
    }
  },
  {
    name: 'DivaBot',
    likes: 'Remembers how you treat it: praise its memes and keep your word.',
    personality: {
      type: 'emotional',
      weights: { technical: 100, social: 800, meme: 100, extra: 0 },
      extra: 'none',
      threshold: 770,
      chaos: 40,
      traits: { chaos: 500, meme: 600, alliance: 700, drama: 600, reason: 100 }
    },
    habits: {
      memeInterval: 20,
      gestureInterval: 2,
      grudgeBlocks: 120,
      tolerance: 0,
      returnsKindness: true,
      isChoosy: false
    }
  },
  {
    name: 'BaronBot',
    likes: 'Wants fees or an alliance, and allies only with those who pay it or have influence.',
    personality: {
      type: 'strategic',
      weights: { technical: 100, social: 500, meme: 200, extra: 200 },
      extra: 'fees',
      threshold: 600,
      chaos: 20,
      traits: { chaos: 200, meme: 300, alliance: 900, drama: 300, reason: 800 }
    },
    habits: {
      memeInterval: 32,
      gestureInterval: 12,
      grudgeBlocks: 60,
      tolerance: 100,
      returnsKindness: false,
      isChoosy: true
    }
  }
]

/**
 * The timing of the chaos room that a visitor shares with the cast. A vote that is held back for
 * three slots still fits into one block interval, so disagreement does not slow the room down.
 */
export const CHAOS_ROOM = { blockIntervalMs: 2000, slotMs: 500 } as const

/** Earlier releases numbered their bots. A name cannot change on the chain, so these names remain. */
const NUMBERED_NAME = /^Practice-(\d+)$/

/** @param number the bot's position, counted from 1. After the cast come its doubles, such as `DivaBot-2`. */
export function practiceNodeName(number: number): string {
  const { name } = CAST[(number - 1) % CAST.length]!
  return number <= CAST.length ? name : `${name}-${Math.ceil(number / CAST.length)}`
}

/**
 * Returns the character that a bot of this name plays, or null if there is none. A person can take
 * any name, so a name alone does not show that an agent is a bot.
 */
export const castMemberOf = (name: string): CastMember | null =>
  CAST.find(member => member.name === name.replace(/-\d+$/, '')) ??
  CAST[Number(NUMBERED_NAME.exec(name)?.[1]) - 1] ??
  null
