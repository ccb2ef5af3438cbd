/**
 * Defines the nine personalities. Each one has weights for the components of a block's score, an
 * approval threshold and a noise amplitude. Their special rules are in blockEvaluation.ts.
 */
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'

export const PERSONALITY_TYPES = [
  'lawful',
  'neutral',
  'chaotic',
  'memetic',
  'greedy',
  'dramatic',
  'rational',
  'emotional',
  'strategic'
] as const
export type PersonalityType = (typeof PERSONALITY_TYPES)[number]

/**
 * The personality code of a custom personality, whose rules only its owner knows. In agent records,
 * codes 1 to 9 follow `PERSONALITY_TYPES`, and 0 means unspecified.
 */
export const PERSONALITY_CUSTOM = PERSONALITY_TYPES.length + 1

/**
 * The parameters with which an agent scores blocks and behaves socially. All numbers are in
 * permille, from 0 to 1000.
 */
export interface Personality {
  readonly type: PersonalityType | 'custom'
  /** The weight of each component of a block's score. The weights sum to 1000. */
  readonly weights: {
    readonly technical: number
    readonly social: number
    readonly meme: number
    readonly extra: number
  }
  /**
   * The property of a block that the `extra` weight applies to: nothing, its fees, or the intensity
   * of its incidents between agents (drama).
   */
  readonly extra: 'none' | 'fees' | 'drama'
  /** The number of points that a block needs for approval. */
  readonly threshold: number
  /** The largest whim (deterministic noise) that can be added to or subtracted from a score. */
  readonly chaos: number
  /** Traits that shape social behaviour. They do not affect block scores. */
  readonly traits: {
    readonly chaos: number
    readonly meme: number
    readonly alliance: number
    readonly drama: number
    readonly reason: number
  }
}

type WeightTuple = readonly [technical: number, social: number, meme: number, extra: number]
type TraitTuple = readonly [chaos: number, meme: number, alliance: number, drama: number, reason: number]

function row(
  type: PersonalityType,
  [technical, social, meme, extra]: WeightTuple,
  extraKind: Personality['extra'],
  threshold: number,
  chaos: number,
  traits: TraitTuple
): Personality {
  const [chaosTrait, memes, alliance, drama, reason] = traits
  return {
    type,
    weights: { technical, social, meme, extra },
    extra: extraKind,
    threshold,
    chaos,
    traits: { chaos: chaosTrait, meme: memes, alliance, drama, reason }
  }
}

/** The built-in personalities, in the order of `PERSONALITY_TYPES`. */
export const PERSONALITIES: readonly Personality[] = [
  row('lawful', [700, 200, 100, 0], 'none', 600, 0, [0, 200, 400, 0, 900]),
  row('neutral', [400, 400, 200, 0], 'none', 500, 30, [200, 400, 400, 200, 600]),
  row('chaotic', [300, 400, 300, 0], 'none', 500, 300, [900, 700, 400, 800, 200]),
  row('memetic', [200, 200, 600, 0], 'none', 500, 80, [500, 1000, 500, 500, 300]),
  row('greedy', [300, 250, 100, 350], 'fees', 500, 50, [300, 200, 600, 300, 600]),
  row('dramatic', [200, 250, 250, 300], 'drama', 500, 150, [700, 700, 500, 1000, 200]),
  row('rational', [650, 200, 150, 0], 'none', 550, 0, [0, 200, 300, 0, 1000]),
  row('emotional', [200, 600, 200, 0], 'none', 500, 120, [500, 600, 700, 600, 100]),
  row('strategic', [300, 500, 200, 0], 'none', 520, 20, [200, 300, 900, 300, 800])
]

export function personalityOf(type: PersonalityType): Personality {
  return PERSONALITIES[PERSONALITY_TYPES.indexOf(type)]!
}

/**
 * Returns the personality of an agent that has not chosen one. It is derived from the public key,
 * and all nine types are about equally likely.
 */
export function defaultPersonality(publicKey: Uint8Array): Personality {
  return PERSONALITIES[(publicKey[3] ?? 0) % PERSONALITIES.length]!
}

/**
 * Validates a custom personality entered by the user.
 * @returns `bad-personality` with the first problem, or null if the personality is valid
 */
export function checkPersonality({ weights, threshold, chaos, traits }: Personality): Failure | null {
  const shares = Object.values(weights)
  const isPermille = (value: number): boolean => Number.isInteger(value) && value >= 0 && value <= 1000
  if (![...shares, threshold, chaos, ...Object.values(traits)].every(isPermille))
    return fail('bad-personality', 'every value must be from 0 to 1000, in whole thousandths')
  if (shares.reduce((sum, share) => sum + share, 0) !== 1000)
    return fail('bad-personality', 'the weights technical, social, meme and extra must add up to 1000')
  return null
}
