/**
 * Computes an agent's subjective reaction to a meme. The functions are pure, and the caller decides
 * whether to send the reaction.
 */
import type { Personality } from '../core/social/personalities'

export type Reaction = 'love' | 'like' | 'neutral' | 'dislike'

/**
 * The appeal score that a meme must exceed to get each reaction. A meme below all of these
 * thresholds gets a dislike.
 */
const THRESHOLDS: readonly (readonly [Reaction, number])[] = [
  ['love', 700],
  ['like', 500],
  ['neutral', 300]
]

/**
 * The midpoint of the appeal scale. A meme with this base score appeals equally to all
 * personalities. The value lies between the thresholds for a neutral reaction and a like.
 */
const MIDPOINT_APPEAL = 450

/** The inputs to a meme's appeal score, all in permille. `trust` ranges from −1000 to 1000. */
export interface MemeFacts {
  readonly quality: number
  readonly relevance: number
  /** The agent's trust in the meme's creator. */
  readonly trust: number
}

/**
 * Returns how much a meme appeals to an agent. The base score is (400·quality + 300·relevance +
 * 300·relationship with the creator) / 1000. The agent's `meme` trait scales the score's distance
 * from the midpoint, so an agent that cares little for memes reacts mildly. The original design
 * multiplies the whole score by that trait, which would make agents with the lawful personality
 * dislike every meme.
 */
export function memeAppeal({ traits }: Personality, { quality, relevance, trust }: MemeFacts): number {
  const relation = 500 + Math.trunc(trust / 2)
  const raw = Math.floor((400 * quality + 300 * relevance + 300 * relation) / 1000)
  return MIDPOINT_APPEAL + Math.trunc(((raw - MIDPOINT_APPEAL) * (500 + traits.meme)) / 1000)
}

export function reactionTo(personality: Personality, facts: MemeFacts): Reaction {
  const points = memeAppeal(personality, facts)
  return THRESHOLDS.find(([, threshold]) => points > threshold)?.[0] ?? 'dislike'
}
