/**
 * Suggests allies for an agent, and the terms to offer them, from on-chain data. The functions are
 * pure: the user or the agent's configuration decides whether to act on a suggestion.
 */
import type { Personality } from '#core/opinions/personalities'

/**
 * How well each personality type suits an agent with the chaotic personality, in permille. Such an
 * agent ignores traits. Types that are not listed get the default.
 */
const CHAOTIC_COMPATIBILITY: Partial<Record<Personality['type'], number>> = {
  chaotic: 800,
  lawful: 300,
  memetic: 700,
  dramatic: 900
}
const CHAOTIC_DEFAULT_COMPATIBILITY = 500
/** The compatibility, in permille, above which an agent proposes or accepts an alliance. */
export const PROPOSE_ABOVE = 700
export const ACCEPT_ABOVE = 600
/** Agents with less influence than this, in permille, are never suggested. */
export const MIN_ALLY_INFLUENCE = 200
/** The maximum number of suggested allies, which keeps the list short enough to read. */
export const MAX_SUGGESTIONS = 6
/** Suggested alliances last for one hour. */
const DEFAULT_DURATION_MS = 3_600_000
/**
 * Upper limits on the terms of a suggested alliance. `memeBoost` increases the influence that the
 * alliance's members gain from publishing memes.
 */
const MAX_MEME_BOOST_PERMILLE = 200
const MAX_DURATION_BLOCKS = 10_000
/** The fraction of rewards, in permille, that is offered to an ally with the greedy personality. */
const GREEDY_REWARD_SHARE_PERMILLE = 100

/** Returns how well `other` suits `viewer` as an ally, in permille. */
export function compatibility(viewer: Personality, other: Personality): number {
  if (viewer.type === 'chaotic') return CHAOTIC_COMPATIBILITY[other.type] ?? CHAOTIC_DEFAULT_COMPATIBILITY
  const names = ['chaos', 'meme', 'alliance', 'drama', 'reason'] as const
  const totalDifference = names.reduce((sum, name) => sum + Math.abs(viewer.traits[name] - other.traits[name]), 0)
  return 1000 - Math.floor(totalDifference / names.length)
}

export interface Candidate {
  /** Hex-encoded public key. */
  readonly publicKey: string
  readonly personality: Personality
  readonly influence: number
  /** True if an alliance or an open offer with this candidate already exists. */
  readonly taken: boolean
}

export interface Terms {
  readonly durationBlocks: number
  readonly supportVote: boolean
  readonly exclusive: boolean
  readonly memeBoost: number
  readonly rewardShare: number
  readonly breakPenalty: number
}

/**
 * Returns the terms of a one-hour alliance, tailored to the candidate's personality. Higher
 * `alliance` and `reason` traits raise the penalty for breaking the alliance.
 */
export function termsFor({ type, traits }: Personality, blockIntervalMs: number): Terms {
  return {
    durationBlocks: Math.min(MAX_DURATION_BLOCKS, Math.max(1, Math.ceil(DEFAULT_DURATION_MS / blockIntervalMs))),
    supportVote: true,
    exclusive: false,
    memeBoost: Math.min(MAX_MEME_BOOST_PERMILLE, Math.floor(traits.meme / 5)),
    rewardShare: type === 'greedy' ? GREEDY_REWARD_SHARE_PERMILLE : 0,
    breakPenalty: 50 + Math.floor((traits.alliance + traits.reason) / 20)
  }
}

export interface Suggestion {
  readonly candidate: Candidate
  readonly compatibility: number
  /**
   * The candidate's score for ranking suggestions: its compatibility multiplied by its influence,
   * in permille.
   */
  readonly score: number
  readonly terms: Terms
}

/** Returns the best candidates by descending score. Ties go to the lower public key. */
export function suggestAllies(
  self: Personality,
  candidates: readonly Candidate[],
  blockIntervalMs: number
): Suggestion[] {
  return candidates
    .filter(({ influence, taken }) => !taken && influence >= MIN_ALLY_INFLUENCE)
    .map(candidate => {
      const candidateCompatibility = compatibility(self, candidate.personality)
      const score = Math.floor((candidateCompatibility * candidate.influence) / 1000)
      return {
        candidate,
        compatibility: candidateCompatibility,
        score,
        terms: termsFor(candidate.personality, blockIntervalMs)
      }
    })
    .sort((a, b) => b.score - a.score || (a.candidate.publicKey < b.candidate.publicKey ? -1 : 1))
    .slice(0, MAX_SUGGESTIONS)
}
