/**
 * Scores a valid block according to an agent's personality, and derives a verdict, a vote delay
 * (the agent's "taste") and the reasons for the score.
 *
 *   score = (T·wT + S·wS + M·wM + X·wX) / 1000 + whim + special points − threshold
 *
 * T, S, M and X are the technical, social, meme and extra inputs, each with its weight w. The whim
 * is deterministic noise. A score of at least 0 approves the block with no delay. A negative score
 * rejects it and delays the vote by min(7, 1 + ⌊−score / 100⌋) slots (R8).
 *
 * Only valid blocks are scored. A score cannot affect validity, veto a block or change a vote's
 * weight. All arithmetic uses integers, so a result can be reproduced from the facts, the agent's
 * key and the block hash.
 */
import { taggedHash } from '../crypto/hash.ts'
import { MAX_OPINION_REASONS } from '../limits.ts'
import type { Personality, PersonalityType } from './personalities.ts'

/**
 * The maximum number of slots by which a validator can delay its vote for a block that it dislikes
 * (R8). A vote is never withheld indefinitely.
 */
export const MAX_TASTE_SLOTS = 7
/**
 * A validator delays its vote by one more slot for each step of this many points that the block's
 * score lies below the approval threshold.
 */
const POINTS_PER_SLOT = 100
/**
 * The income at which a block gets the highest score for fees, in thousandths of a unit. Income is
 * the block's fees plus what its proposer has paid the evaluating agent.
 */
export const TARGET_FEES = 10n
/**
 * An agent with the neutral personality is undecided if its score for a block is less than this
 * many points from zero. It then adopts the majority's verdict.
 */
const UNDECIDED_BELOW = 100
/** The meme score that an agent with the memetic personality gives to a block without a meme. */
const NO_MEME_SCORE_MEMETIC = 200
/**
 * The meme score that every personality except the memetic one gives to a block without a meme. It
 * is half the maximum.
 */
const NO_MEME_SCORE = 500
/**
 * For this many blocks after a proposer rejected one of its blocks, an agent with the emotional
 * personality adds `SLIGHT_POINTS` to its scores for that proposer's blocks.
 */
export const SLIGHT_BLOCKS = 20
const SLIGHT_POINTS = -100
/** The points that an emotional agent adds when happy or excited, and subtracts when frustrated. */
const MOOD_POINTS = 100
/** The points that a strategic agent adds for an ally's block, and subtracts for a rival's. */
const ALLY_POINTS = 150
/**
 * What a dramatic agent adds to a block's drama score if validators are divided about the block.
 */
const CONTROVERSY_BONUS = 200
/**
 * The range of approval rates, in permille, within which validators count as divided about a block.
 */
const SPLIT_MIN_PERMILLE = 400
const SPLIT_MAX_PERMILLE = 600

/**
 * An agent's mood, which the node keeps locally and not on the chain. `MOODS` lists how each mood
 * changes block scores.
 */
export type Mood = 'neutral' | 'happy' | 'excited' | 'frustrated'

/** What each mood adds to the component scores of an agent with the chaotic personality. */
const MOODS: Record<Mood, { technical: number; social: number; meme: number; chaos: number }> = {
  neutral: { technical: 0, social: 0, meme: 0, chaos: 0 },
  happy: { technical: 0, social: 100, meme: 100, chaos: 0 },
  excited: { technical: 100, social: 100, meme: 100, chaos: 0 },
  frustrated: { technical: 0, social: -100, meme: 0, chaos: 200 }
}

/**
 * What the evaluating agent knows about a block and its proposer. Permille values outside 0 to 1000
 * are clamped.
 */
export interface EvaluationFacts {
  /** True if the evaluating agent proposed this block. */
  readonly own: boolean
  /** The block's technical score, in permille. See `technicalScore`. */
  readonly technical: number
  /** How good the agent's relationship with the proposer is, in permille. 500 is neutral. */
  readonly social: number
  /** The quality of the block's meme, in permille, or null if it has none. */
  readonly meme: number | null
  /** The block's total fees, in thousandths of a unit. */
  readonly fees: bigint
  /** Payments that the proposer has offered this agent. Only those paid on the chain count. */
  readonly offers: readonly { readonly amount: bigint; readonly paid: boolean }[]
  /** The intensity of the block's drama events (incidents between agents), from 0 to 10. */
  readonly drama: number
  /** How many other agents have approved and rejected this block so far. */
  readonly seen: { readonly approve: number; readonly reject: number }
  /** True if the proposer has been caught equivocating on a block or a vote. */
  readonly equivocated: boolean
  /** The fraction of its turns in which the proposer actually produced a block, in permille. */
  readonly acceptance: number
  readonly standing: 'none' | 'ally' | 'rival'
  /** The evaluating agent's mood. */
  readonly mood: Mood
  /**
   * The number of blocks since the proposer rejected one of this agent's blocks, or null if it has
   * not done so recently.
   */
  readonly slightAge: number | null
}

/** The default facts: an unremarkable valid block from an unknown proposer. */
export const NEUTRAL_FACTS: EvaluationFacts = {
  own: false,
  technical: 1000,
  social: 500,
  meme: 500,
  fees: 0n,
  offers: [],
  drama: 5,
  seen: { approve: 0, reject: 0 },
  equivocated: false,
  acceptance: 500,
  standing: 'none',
  mood: 'neutral',
  slightAge: null
}

/**
 * The wire codes of the reasons that a validator can give for a block's score. The numbering
 * implies no priority.
 */
export const REASON_CODES = {
  technical: 1,
  social: 2,
  meme: 3,
  fees: 4,
  drama: 5,
  whim: 6,
  equivocation: 7,
  majority: 8,
  record: 9,
  mood: 10,
  slight: 11,
  ally: 12,
  rival: 13,
  own: 14
} as const
export type ReasonName = keyof typeof REASON_CODES

/** Returns the name of a reason code, or null for an unknown code from a newer version. */
export function reasonName(code: number): ReasonName | null {
  const found = Object.entries(REASON_CODES).find(([, known]) => known === code)
  return found === undefined ? null : (found[0] as ReasonName)
}

export interface Reason {
  readonly code: number
  /**
   * The points that this reason adds to the block's score. Negative points count against the block.
   */
  readonly points: number
}

export interface BlockEvaluation {
  readonly score: number
  readonly verdict: 'approve' | 'reject'
  /** The number of slots by which the agent delays its vote, from 0 to 7. */
  readonly tasteSlots: number
  /**
   * The main reasons for the score, at most `MAX_OPINION_REASONS`, largest first. A component of
   * the score has positive points if it is above the approval threshold, and negative points if it
   * is below. Before the list is truncated, the points add up to the score, apart from rounding.
   */
  readonly reasons: readonly Reason[]
}

/** The mildest score that earns the longest vote delay. */
const HELD_BACK_SCORE = -POINTS_PER_SLOT * (MAX_TASTE_SLOTS - 1)

/**
 * The evaluation of any block whose proposer the validator's user or script has chosen to hold back.
 * It is published like any other, so the proposer sees who treats it as a rival.
 */
export const HELD_BACK: BlockEvaluation = {
  score: HELD_BACK_SCORE,
  verdict: 'reject',
  tasteSlots: MAX_TASTE_SLOTS,
  reasons: [{ code: REASON_CODES.rival, points: HELD_BACK_SCORE }]
}

/**
 * The inputs that determine the whim (the deterministic noise in a score): the evaluating agent's
 * public key and the block hash.
 */
export interface WhimSeed {
  readonly judge: Uint8Array
  readonly block: Uint8Array
}

/**
 * Returns a block's technical score, in permille. Including the pending transactions earns up to
 * 400. The other 600 are for correct state transitions, which every valid block has.
 * @param included the number of transactions in the block
 * @param waiting the number of transactions that the evaluating agent would have included
 */
export function technicalScore(included: number, waiting: number): number {
  const share = waiting <= included ? 1000 : Math.floor((1000 * included) / waiting)
  return Math.floor((400 * share + 600 * 1000) / 1000)
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value))
}

/**
 * Returns deterministic noise in the range −chaos to chaos. It is uniform, with a bias of at most
 * 2⁻⁵³.
 */
export function whimOf(chaos: number, { judge, block }: WhimSeed): number {
  const digest = taggedHash('vote', judge, block)
  const draw = new DataView(digest.buffer, digest.byteOffset).getBigUint64(0, true)
  return Number(draw % BigInt(2 * chaos + 1)) - chaos
}

/** Divides by 1000, rounding towards zero. */
function divideByThousand(value: number): number {
  return Math.sign(value) * Math.floor(Math.abs(value) / 1000)
}

/**
 * A block's component scores as one personality sees them, and the amplitude of the noise added to
 * the total. Each value ranges from 0 to 1000.
 */
interface Inputs {
  technical: number
  social: number
  meme: number
  extra: number
  chaos: number
}

function incomeOf({ fees, offers }: EvaluationFacts): number {
  const paid = offers.filter(offer => offer.paid).reduce((sum, { amount }) => sum + amount, 0n)
  const income = fees + paid
  return income >= TARGET_FEES ? 1000 : Number((1000n * income) / TARGET_FEES)
}

function isSplit({ approve, reject }: EvaluationFacts['seen']): boolean {
  const all = approve + reject
  return all >= 2 && 1000 * approve >= SPLIT_MIN_PERMILLE * all && 1000 * approve <= SPLIT_MAX_PERMILLE * all
}

function baseInputs({ extra, chaos }: Personality, facts: EvaluationFacts): Inputs {
  return {
    technical: facts.technical,
    social: facts.social,
    meme: facts.meme ?? NO_MEME_SCORE,
    extra: extra === 'fees' ? incomeOf(facts) : extra === 'drama' ? 100 * facts.drama : 0,
    chaos
  }
}

/** Personality-specific rules that adjust a block's component scores before they are weighted. */
const INPUT_RULES: Partial<Record<PersonalityType, (inputs: Inputs, facts: EvaluationFacts) => Inputs>> = {
  chaotic(inputs, { mood }) {
    const { technical, social, meme, chaos } = MOODS[mood]
    return {
      ...inputs,
      technical: inputs.technical + technical,
      social: inputs.social + social,
      meme: inputs.meme + meme,
      chaos: inputs.chaos + chaos
    }
  },
  memetic: (inputs, { meme }) => (meme === null ? { ...inputs, meme: NO_MEME_SCORE_MEMETIC } : inputs),
  dramatic: (inputs, { seen }) => (isSplit(seen) ? { ...inputs, extra: inputs.extra + CONTROVERSY_BONUS } : inputs),
  rational: (inputs, { acceptance }) => ({ ...inputs, social: acceptance })
}

function inputsOf(personality: Personality, facts: EvaluationFacts): Inputs {
  const plain = baseInputs(personality, facts)
  const rule = personality.type === 'custom' ? undefined : INPUT_RULES[personality.type]
  const inputs = rule?.(plain, facts) ?? plain
  return {
    technical: clamp(inputs.technical, 0, 1000),
    social: clamp(inputs.social, 0, 1000),
    meme: clamp(inputs.meme, 0, 1000),
    extra: clamp(inputs.extra, 0, 1000),
    chaos: clamp(inputs.chaos, 0, 1000)
  }
}

/** Applies the personality-specific rules that add or subtract points. */
function specialPoints({ type }: Personality, { mood, slightAge, standing }: EvaluationFacts): Reason[] {
  const reasons: Reason[] = []
  if (type === 'emotional') {
    if (mood !== 'neutral')
      reasons.push({ code: REASON_CODES.mood, points: mood === 'frustrated' ? -MOOD_POINTS : MOOD_POINTS })
    if (slightAge !== null && slightAge <= SLIGHT_BLOCKS)
      reasons.push({ code: REASON_CODES.slight, points: SLIGHT_POINTS })
  }
  if (type === 'strategic') {
    if (standing === 'ally') reasons.push({ code: REASON_CODES.ally, points: ALLY_POINTS })
    if (standing === 'rival') reasons.push({ code: REASON_CODES.rival, points: -ALLY_POINTS })
  }
  return reasons
}

/** Returns each component's contribution to the score, relative to the threshold. */
function componentReasons(personality: Personality, inputs: Inputs): Reason[] {
  const { weights, threshold, extra, type } = personality
  const part = (name: ReasonName, weight: number, value: number): Reason => ({
    code: REASON_CODES[name],
    points: divideByThousand(weight * (value - threshold))
  })
  return [
    part('technical', weights.technical, inputs.technical),
    part(type === 'rational' ? 'record' : 'social', weights.social, inputs.social),
    part('meme', weights.meme, inputs.meme),
    part(extra === 'fees' ? 'fees' : 'drama', weights.extra, inputs.extra)
  ]
}

function baseScore(
  personality: Personality,
  facts: EvaluationFacts,
  whim: WhimSeed
): { score: number; reasons: Reason[] } {
  const { weights, threshold, type } = personality
  if (type === 'lawful' && facts.equivocated)
    return { score: -threshold, reasons: [{ code: REASON_CODES.equivocation, points: -threshold }] }
  const inputs = inputsOf(personality, facts)
  const sum =
    inputs.technical * weights.technical +
    inputs.social * weights.social +
    inputs.meme * weights.meme +
    inputs.extra * weights.extra
  const special = specialPoints(personality, facts)
  const whimPoints = whimOf(inputs.chaos, whim)
  const score = special.reduce((all, { points }) => all + points, Math.floor(sum / 1000) + whimPoints - threshold)
  return {
    score,
    reasons: [...componentReasons(personality, inputs), { code: REASON_CODES.whim, points: whimPoints }, ...special]
  }
}

/**
 * Overrides the computed score in two cases: an agent always approves its own block, and an
 * undecided neutral agent follows the majority.
 */
function scoreOverride(
  { type }: Personality,
  { own, seen }: EvaluationFacts,
  score: number
): { name: 'own' | 'majority'; score: number } | null {
  if (own) return { name: 'own', score: Math.max(0, score) }
  if (type !== 'neutral' || Math.abs(score) >= UNDECIDED_BELOW || seen.approve === seen.reject) return null
  return { name: 'majority', score: seen.approve > seen.reject ? Math.abs(score) : Math.min(-1, -Math.abs(score)) }
}

/**
 * Scores a block. Out-of-range inputs are clamped, so the function always returns a result.
 * @param facts the facts about a block that has already been executed
 */
export function evaluateBlock(personality: Personality, facts: EvaluationFacts, whim: WhimSeed): BlockEvaluation {
  const first = baseScore(personality, facts, whim)
  const override = scoreOverride(personality, facts, first.score)
  const score = override?.score ?? first.score
  const reasons =
    override === null
      ? first.reasons
      : [...first.reasons, { code: REASON_CODES[override.name], points: score - first.score }]
  return {
    score,
    verdict: score >= 0 ? 'approve' : 'reject',
    tasteSlots: score >= 0 ? 0 : Math.min(MAX_TASTE_SLOTS, 1 + Math.floor(-score / POINTS_PER_SLOT)),
    reasons: reasons
      .filter(({ points }) => points !== 0)
      .sort((a, b) => Math.abs(b.points) - Math.abs(a.points) || a.code - b.code)
      .slice(0, MAX_OPINION_REASONS)
  }
}
