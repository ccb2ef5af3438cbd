/**
 * Computes an agent's subjective reaction to a meme, and the main reason for it. Each personality
 * has a taste that a player can learn. The functions are pure, and the caller decides whether to
 * send the reaction.
 */
import type { MemeFormatName, MemeTaste, ReactionName } from '#shared/social/memes'
import type { Personality, PersonalityType } from '#core/opinions/personalities'

/** What an agent can read about a meme in the state. Scores are in permille. */
export interface MemeFacts {
  readonly quality: number
  readonly creativity: number
  readonly relevance: number
  readonly format: MemeFormatName
  readonly tags: readonly string[]
  /** How many agents the meme is addressed to if this agent is one of them, and otherwise 0. */
  readonly addressees: number
}

export type ReactionReason =
  | keyof MemeTaste
  | 'addressed'
  | 'topical'
  | 'original'
  | 'offTopic'
  | 'unoriginal'
  | 'friend'
  | 'grudge'
  | 'unmoved'

export const MEME_PREFERENCES: Readonly<Record<PersonalityType, MemeTaste>> = {
  lawful: { tag: 'rules', peeveTag: 'chaos', format: 'template', peeveFormat: 'drawing' },
  neutral: { tag: 'calm', peeveTag: 'drama', format: 'text', peeveFormat: 'remix' },
  chaotic: { tag: 'chaos', peeveTag: 'rules', format: 'drawing', peeveFormat: 'text' },
  memetic: { tag: 'meme', peeveTag: 'fees', format: 'remix', peeveFormat: 'text' },
  greedy: { tag: 'fees', peeveTag: 'gift', format: 'text', peeveFormat: 'drawing' },
  dramatic: { tag: 'drama', peeveTag: 'calm', format: 'drawing', peeveFormat: 'ascii' },
  rational: { tag: 'proof', peeveTag: 'drama', format: 'ascii', peeveFormat: 'remix' },
  emotional: { tag: 'friends', peeveTag: 'plan', format: 'template', peeveFormat: 'ascii' },
  strategic: { tag: 'plan', peeveTag: 'chaos', format: 'remix', peeveFormat: 'ascii' }
}

/** What each part of a taste adds to a meme's appeal. A peeve cancels even a top quality. */
const TASTE_POINTS: Readonly<Record<keyof MemeTaste, number>> = {
  tag: 200,
  peeveTag: -250,
  format: 120,
  peeveFormat: -120
}
/** The appeal of being addressed. The addressees share it, so addressing everyone gains little. */
const ADDRESSED_POINTS = 120
/** A meme of this quality neither gains nor loses appeal by it. */
const PLAIN_QUALITY = 500
/** Below this creativity, a low quality is blamed on repetition rather than on the tags. */
const UNORIGINAL_BELOW = 600
/** From this relevance, a high quality is credited to the tags rather than to originality. */
const TOPICAL_FROM = 500
/** The appeal that full trust in the creator adds, and full distrust takes away. */
const TRUST_POINTS = 125
/** The personalities that weigh trust differently from `TRUST_POINTS`. */
const TRUST_POINTS_OF: Partial<Record<Personality['type'], number>> = { rational: 0, emotional: 250, strategic: 200 }
/** The highest trust. Its negative is the lowest. */
const MAX_TRUST = 1000

/** The least appeal that earns each reaction. A meme below all of them gets a dislike. */
const THRESHOLDS: readonly (readonly [ReactionName, number])[] = [
  ['love', 250],
  ['like', 60],
  ['neutral', -79]
]
/** Orders the reactions. The sign says whether a reaction is for or against the meme. */
export const WARMTH: Readonly<Record<ReactionName, number>> = { dislike: -1, neutral: 0, like: 1, love: 2 }

type Factor = readonly [reason: ReactionReason, points: number]

/** The agent's `meme` trait scales the quality, so an agent that cares little reacts mildly. */
function qualityFactor({ traits }: Personality, { quality, creativity, relevance }: MemeFacts): Factor {
  const points = Math.trunc(((quality - PLAIN_QUALITY) * (500 + traits.meme)) / 2000)
  if (points >= 0) return [relevance >= TOPICAL_FROM ? 'topical' : 'original', points]
  return [creativity < UNORIGINAL_BELOW ? 'unoriginal' : 'offTopic', points]
}

/** Returns everything about the meme itself that moves the agent, most appealing first. */
function factorsOf(personality: Personality, meme: MemeFacts): Factor[] {
  const factors = [qualityFactor(personality, meme)]
  if (meme.addressees > 0) factors.push(['addressed', Math.floor(ADDRESSED_POINTS / meme.addressees)])
  if (personality.type !== 'custom') {
    const taste = MEME_PREFERENCES[personality.type]
    for (const part of ['tag', 'peeveTag'] as const)
      if (meme.tags.includes(taste[part])) factors.push([part, TASTE_POINTS[part]])
    for (const part of ['format', 'peeveFormat'] as const)
      if (meme.format === taste[part]) factors.push([part, TASTE_POINTS[part]])
  }
  return factors.sort(([, a], [, b]) => b - a)
}

/** `trust` is the agent's trust in the meme's creator, from −1000 to 1000. */
export function memeAppeal(personality: Personality, facts: MemeFacts & { readonly trust: number }): number {
  const trustPoints = Math.trunc((facts.trust * (TRUST_POINTS_OF[personality.type] ?? TRUST_POINTS)) / MAX_TRUST)
  return factorsOf(personality, facts).reduce((sum, [, points]) => sum + points, trustPoints)
}

export function reactionTo(personality: Personality, facts: MemeFacts & { readonly trust: number }): ReactionName {
  const appeal = memeAppeal(personality, facts)
  return THRESHOLDS.find(([, least]) => appeal >= least)?.[0] ?? 'dislike'
}

/**
 * Returns the main reason for a reaction. It does not need the trust that the agent had then, which
 * the state forgets: trust is the reason if a stranger would have had a different kind of answer.
 * @returns null if the rule gives this reaction at no level of trust
 */
export function reasonFor(personality: Personality, meme: MemeFacts, reaction: ReactionName): ReactionReason | null {
  const warmthAt = (trust: number): number => WARMTH[reactionTo(personality, { ...meme, trust })]
  const warmth = WARMTH[reaction]
  if (warmth < warmthAt(-MAX_TRUST) || warmth > warmthAt(MAX_TRUST)) return null
  const shift = Math.sign(warmth) - Math.sign(warmthAt(0))
  if (shift !== 0) return shift > 0 ? 'friend' : 'grudge'
  const factors = factorsOf(personality, meme)
  if (warmth > 0) return factors[0]![0]
  const [worst, points] = factors.at(-1)!
  return points < 0 ? worst : 'unmoved'
}
