/**
 * The bots that keep a visitor company in a small room, and make up the numbers there.
 * This file alone says who they are and which names are theirs.
 */
import type { Personality, PersonalityType } from '#core/opinions/personalities'

/** The response of `POST /api/practice-nodes`. */
export interface PracticeNodesView {
  /** The number of bots that the server runs now, including those that are starting. */
  running: number
}

export interface CastMember {
  readonly name: string
  /** One sentence that tells a player how to win the bot over. */
  readonly likes: string
  /**
   * The special rules of a built-in type, which the chain lists, with stricter weights. A turn changes
   * hands only if all three others delay its block by two slots more than the next proposer's (R8).
   * A stranger's plain block therefore waits three or four slots, a fellow bot's one or two, and a
   * trusted ally's none. `npm run presets` measures the result.
   */
  readonly personality: Personality & { readonly type: PersonalityType }
  readonly habits: {
    /** The mean number of blocks between two of its memes. */
    readonly memeInterval: number
    /** The number of blocks for which it resents a broken alliance. */
    readonly grudgeBlocks: number
    /** How far below zero an agent's trust in it may fall before it returns the distrust. */
    readonly tolerance: number
    /** Whether it comes to trust people who trust it or ally with it. */
    readonly returnsKindness: boolean
    /** Whether it allies only with agents that have paid it or gained influence, and supports no bot. */
    readonly isChoosy: boolean
  }
}

/** A server runs the first two, and a tab all three. */
export const CAST: readonly CastMember[] = [
  {
    name: 'GiggleBot',
    likes: 'A good meme wins it over.',
    personality: {
      type: 'memetic',
      weights: { technical: 0, social: 550, meme: 450, extra: 0 },
      extra: 'none',
      threshold: 585,
      chaos: 10,
      traits: { chaos: 500, meme: 1000, alliance: 500, drama: 500, reason: 300 }
    },
    habits: {
      memeInterval: 12,
      grudgeBlocks: 30,
      tolerance: 100,
      returnsKindness: false,
      isChoosy: false
    }
  },
  {
    name: 'DivaBot',
    likes: 'Wants praise for its memes, and loyalty.',
    personality: {
      type: 'emotional',
      weights: { technical: 50, social: 850, meme: 100, extra: 0 },
      extra: 'none',
      threshold: 845,
      chaos: 20,
      traits: { chaos: 500, meme: 600, alliance: 700, drama: 600, reason: 100 }
    },
    habits: {
      memeInterval: 20,
      grudgeBlocks: 120,
      tolerance: 0,
      returnsKindness: true,
      isChoosy: false
    }
  },
  {
    name: 'BaronBot',
    likes: 'Allies with those who pay it or have influence.',
    personality: {
      type: 'strategic',
      weights: { technical: 50, social: 700, meme: 150, extra: 100 },
      extra: 'fees',
      threshold: 800,
      chaos: 10,
      traits: { chaos: 200, meme: 300, alliance: 900, drama: 300, reason: 800 }
    },
    habits: {
      memeInterval: 32,
      grudgeBlocks: 60,
      tolerance: 100,
      returnsKindness: false,
      isChoosy: true
    }
  }
]

/**
 * The timing of a new chaos room, in a browser, on a server and in a contest. A vote that is held back
 * for four slots still fits into one block interval, so disagreement does not slow the room down.
 */
export const CHAOS_ROOM = { blockIntervalMs: 2000, slotMs: 400 } as const

/** Earlier releases numbered their bots. A name cannot change on the chain, so these names remain. */
const NUMBERED_NAME = /^Practice-(\d+)$/

/** @param number the bot's position, counted from 1. After the cast come its doubles, such as `DivaBot-2`. */
export function botName(number: number): string {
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
