/**
 * Interprets a signed opinion: what the validator holds against the block, how long it delays its
 * vote, and what made a difference to that delay.
 *
 * The points of a reason are relative to the validator's threshold, so they do not say what the
 * block would have scored without its meme or without the relationship. That takes the validator's
 * weights, which are not signed and may differ from those of its declared personality. A difference
 * is therefore reported only if the declared weights reproduce the signed points exactly.
 */
import type { Objection, Sway } from '#shared/social/persuasion'
import { evaluateBlock, NEUTRAL_FACTS, REASON_CODES, reasonName } from '#core/opinions/blockEvaluation'
import type { EvaluationFacts, Reason } from '#core/opinions/blockEvaluation'
import type { DecodedOpinion } from '#core/opinions/opinion'
import type { Personality } from '#core/opinions/personalities'

/** The step of the vote delay in `evaluateBlock`. A test checks that the two agree. */
const POINTS_PER_SLOT = 100
/** A personality without chaos has no whim, so any seed serves. */
const ANY_SEED = { judge: new Uint8Array(0), block: new Uint8Array(0) }

/** What the chain says about a block, and about one validator's ties to its proposer. */
export interface StanceFacts {
  readonly personality: Personality
  /** The block's meme input to `evaluateBlock`, and what it would be if the block had no meme. */
  readonly meme: number | null
  readonly withoutMeme: number | null
  /** The validator's trust in the proposer, and the part of it that their alliance brought. */
  readonly trust: number
  readonly allianceTrust: number
}

/** @param maxSlots the room's limit on the delay */
export const delaySlots = (score: number, maxSlots: number): number =>
  score >= 0 ? 0 : Math.min(maxSlots, 1 + Math.floor(-score / POINTS_PER_SLOT))

/**
 * @param facts null if this node no longer has the state in which the block was judged
 * @returns null if the validator approves
 */
export function objectionOf({ verdict, reasons }: DecodedOpinion, facts: StanceFacts | null): Objection | null {
  if (verdict === 'approve') return null
  const [worst] = reasons.filter(({ points }) => points < 0).sort((a, b) => a.points - b.points)
  const name = worst === undefined ? null : reasonName(worst.code)
  if (name === 'social') return facts !== null && facts.trust < 0 ? 'distrust' : 'lowTrust'
  if (name === 'meme') return facts === null ? 'other' : facts.meme === facts.withoutMeme ? 'noMeme' : 'weakMeme'
  return name === null || name === 'ally' || name === 'own' ? 'other' : name
}

const pointsFor = (reasons: readonly Reason[], code: number): number =>
  reasons.find(reason => reason.code === code)?.points ?? 0

/**
 * Returns the points that a block owes to its meme, to the alliance with the validator, to the
 * validator's trust, and to the alliance and all trust together (`ties`).
 */
export function gainsOf({ reasons }: DecodedOpinion, facts: StanceFacts): Record<Sway | 'ties', number> {
  const { personality, meme, withoutMeme, trust, allianceTrust } = facts
  // A neutral validator near its threshold follows the majority, whatever the block offers.
  if (personality.type === 'neutral') return { meme: 0, ally: 0, trust: 0, ties: 0 }
  const pointsWith = (code: number, change: Partial<EvaluationFacts>): number =>
    pointsFor(evaluateBlock({ ...personality, chaos: 0 }, { ...NEUTRAL_FACTS, ...change }, ANY_SEED).reasons, code)
  const gain = (code: number, actual: Partial<EvaluationFacts>, without: Partial<EvaluationFacts>): number => {
    const signed = pointsFor(reasons, code)
    return pointsWith(code, actual) === signed ? signed - pointsWith(code, without) : 0
  }
  const socialOf = (value: number) => ({ social: NEUTRAL_FACTS.social + Math.trunc(value / 2) })
  const trustGain = (part: number): number =>
    part > 0 ? gain(REASON_CODES.social, socialOf(trust), socialOf(trust - part)) : 0
  const allied = pointsFor(reasons, REASON_CODES.ally)
  return {
    meme: meme === withoutMeme ? 0 : gain(REASON_CODES.meme, { meme }, { meme: withoutMeme }),
    ally: allied + trustGain(allianceTrust),
    trust: trustGain(trust),
    ties: allied + trustGain(trust)
  }
}

/** Lists what shortened the validator's delay or removed it, each with all else being equal. */
export function swayOf(opinion: DecodedOpinion, facts: StanceFacts, maxSlots: number): Sway[] {
  const gains = gainsOf(opinion, facts)
  const mattered = (sway: Sway): boolean =>
    delaySlots(opinion.score - gains[sway], maxSlots) > delaySlots(opinion.score, maxSlots)
  return [...(['meme'] as const).filter(mattered), ...(['ally', 'trust'] as const).filter(mattered).slice(0, 1)]
}
