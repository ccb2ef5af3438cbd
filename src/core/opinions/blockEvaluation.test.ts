import * as fc from 'fast-check'
import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import {
  evaluateBlock,
  MAX_TASTE_SLOTS,
  NEUTRAL_FACTS,
  REASON_CODES,
  reasonName,
  SLIGHT_BLOCKS,
  TARGET_FEES,
  technicalScore,
  whimOf
} from './blockEvaluation.ts'
import type { EvaluationFacts, Mood, ReasonName } from './blockEvaluation.ts'
import {
  checkPersonality,
  defaultPersonality,
  PERSONALITIES,
  PERSONALITY_TYPES,
  personalityOf
} from './personalities.ts'
import type { Personality, PersonalityType } from './personalities.ts'

const bytes = (fill: number) => new Uint8Array(32).fill(fill)
const whim = { judge: bytes(1), block: bytes(2) }
/**
 * Returns a personality with its score noise turned off, so that a block's score depends only on
 * the evaluation's inputs.
 */
const withoutWhim = (type: PersonalityType): Personality => ({ ...personalityOf(type), chaos: 0 })
const evaluate = (personality: Personality, facts: Partial<EvaluationFacts> = {}, on = whim) =>
  evaluateBlock(personality, { ...NEUTRAL_FACTS, ...facts }, on)
const scoreOf = (type: PersonalityType, facts: Partial<EvaluationFacts> = {}) =>
  evaluate(withoutWhim(type), facts).score
const reasonNames = (reasons: readonly { code: number }[]) => reasons.map(({ code }) => reasonName(code))

const permille = fc.integer({ min: 0, max: 1000 })
const someFacts: fc.Arbitrary<EvaluationFacts> = fc.record({
  own: fc.boolean(),
  technical: permille,
  social: permille,
  meme: fc.option(permille),
  fees: fc.bigInt(0n, 100n),
  offers: fc.array(fc.record({ amount: fc.bigInt(0n, 50n), paid: fc.boolean() }), { maxLength: 3 }),
  drama: fc.integer({ min: 0, max: 10 }),
  seen: fc.record({ approve: fc.nat(40), reject: fc.nat(40) }),
  equivocated: fc.boolean(),
  acceptance: permille,
  standing: fc.constantFrom('none', 'ally', 'rival'),
  mood: fc.constantFrom<Mood>('neutral', 'happy', 'excited', 'frustrated'),
  slightAge: fc.option(fc.integer({ min: 1, max: 40 }))
})
const customPersonality: fc.Arbitrary<Personality> = fc
  .tuple(
    permille,
    permille,
    permille,
    permille,
    permille,
    fc.constantFrom<Personality['extra']>('none', 'fees', 'drama')
  )
  .map(([a, b, c, threshold, chaos, extra]) => {
    const [low, mid, high] = [a, b, c].sort((x, y) => x - y) as [number, number, number]
    const weights = { technical: low, social: mid - low, meme: high - mid, extra: 1000 - high }
    return {
      type: 'custom',
      weights,
      extra,
      threshold,
      chaos,
      traits: { chaos: 0, meme: 0, alliance: 0, drama: 0, reason: 0 }
    }
  })
const anyPersonality = fc.oneof(fc.constantFrom(...PERSONALITIES), customPersonality)
const anyKey = fc.uint8Array({ minLength: 32, maxLength: 32 })

describe('personality table', () => {
  it('defines nine personality types that all pass validation', () => {
    expect(PERSONALITIES.map(({ type }) => type)).toEqual(PERSONALITY_TYPES)
    expect(new Set(PERSONALITY_TYPES).size).toBe(9)
    for (const personality of PERSONALITIES) expect(checkPersonality(personality), personality.type).toBeNull()
    for (const type of PERSONALITY_TYPES) expect(personalityOf(type).type).toBe(type)
  })

  it.each<[PersonalityType, number[]]>([
    ['lawful', [700, 200, 100, 0, 600, 0]],
    ['neutral', [400, 400, 200, 0, 500, 30]],
    ['chaotic', [300, 400, 300, 0, 500, 300]],
    ['memetic', [200, 200, 600, 0, 500, 80]],
    ['greedy', [300, 250, 100, 350, 500, 50]],
    ['dramatic', [200, 250, 250, 300, 500, 150]],
    ['rational', [650, 200, 150, 0, 550, 0]],
    ['emotional', [200, 600, 200, 0, 500, 120]],
    ['strategic', [300, 500, 200, 0, 520, 20]]
  ])('gives the %s personality its specified weights, approval threshold and noise amplitude', (type, row) => {
    const { weights, threshold, chaos } = personalityOf(type)
    expect([weights.technical, weights.social, weights.meme, weights.extra, threshold, chaos]).toEqual(row)
  })

  it('rejects a custom personality if a value is fractional or out of range, or if its weights do not sum to 1000', () => {
    const base = personalityOf('neutral')
    const bad: Personality[] = [
      { ...base, threshold: 1001 },
      { ...base, chaos: -1 },
      { ...base, threshold: 0.5 },
      { ...base, weights: { ...base.weights, extra: 1 } },
      { ...base, weights: { ...base.weights, technical: 1400, social: -600 } },
      { ...base, traits: { ...base.traits, drama: 2000 } }
    ]
    for (const personality of bad) expect(checkPersonality(personality)).toMatchObject({ code: 'bad-personality' })
  })

  it('derives default personalities from public keys, spread evenly over all nine types', () => {
    const types = Array.from({ length: 256 }, (_, i) => defaultPersonality(Uint8Array.of(0, 0, 0, i)).type)
    expect(new Set(types).size).toBe(9)
    for (const type of PERSONALITY_TYPES)
      expect(types.filter(other => other === type).length).toBeGreaterThanOrEqual(28)
  })
})

describe('evaluateBlock delays a vote by 0 to 7 slots (R8)', () => {
  it('gives a deterministic, bounded integer score for any input, and a verdict and vote delay that match the score', async () => {
    await fc.assert(
      fc.property(anyPersonality, someFacts, anyKey, anyKey, (personality, facts, key, block) => {
        const evaluation = evaluateBlock(personality, facts, { judge: key, block })
        const { score, verdict, tasteSlots, reasons } = evaluation
        expect(Number.isInteger(score) && Math.abs(score) < 4096).toBe(true)
        expect(verdict).toBe(score >= 0 ? 'approve' : 'reject')
        expect(tasteSlots).toBe(score >= 0 ? 0 : Math.min(7, 1 + Math.floor(-score / 100)))
        expect(reasons.length).toBeLessThanOrEqual(4)
        expect(new Set(reasons.map(({ code }) => code)).size).toBe(reasons.length)
        for (const { points } of reasons)
          expect(Number.isInteger(points) && points !== 0 && Math.abs(points) < 4096).toBe(true)
        expect(evaluateBlock(personality, facts, { judge: key, block }), 'the evaluation is deterministic').toEqual(
          evaluation
        )
      }),
      { numRuns: 2000 }
    )
  })

  it('clamps scoring inputs that are out of range', () => {
    const low = evaluate(withoutWhim('dramatic'), { technical: -5000, social: -1, meme: -99, drama: -3 })
    const high = evaluate(withoutWhim('dramatic'), { technical: 9999, social: 1001, meme: 5000, drama: 99 })
    expect([low.score, high.score]).toEqual([-500, 500])
  })

  it.each([
    [0, 'approve', 0],
    [-1, 'reject', 1],
    [-99, 'reject', 1],
    [-100, 'reject', 2],
    [-599, 'reject', 6],
    [-600, 'reject', 7],
    [-1000, 'reject', 7]
  ])('maps a score of %i to the verdict %s and a vote delay of %i slots', (score, verdict, slots) => {
    const strict: Personality = {
      ...personalityOf('rational'),
      type: 'custom',
      weights: { technical: 1000, social: 0, meme: 0, extra: 0 },
      threshold: 1000
    }
    expect(evaluate(strict, { technical: 1000 + score })).toMatchObject({ score, verdict, tasteSlots: slots })
    expect(MAX_TASTE_SLOTS).toBe(7)
  })

  it('returns reasons whose points add up to the score, apart from rounding', async () => {
    const othersBlocks = someFacts.map(facts => ({ ...facts, own: false }))
    await fc.assert(
      fc.property(customPersonality, othersBlocks, (personality, facts) => {
        // With the noise turned off there are at most four reasons, so none is dropped from the
        // list.
        const { score, reasons } = evaluateBlock({ ...personality, chaos: 0 }, facts, whim)
        expect(Math.abs(reasons.reduce((sum, { points }) => sum + points, 0) - score)).toBeLessThanOrEqual(4)
      })
    )
  })

  it('sorts the reasons for a score by magnitude, and has no name for an unknown reason code', () => {
    const { reasons } = evaluate(withoutWhim('lawful'), { technical: 0, social: 400, meme: 0 })
    expect(reasonNames(reasons)).toEqual(['technical', 'meme', 'social'])
    expect(reasons.map(({ points }) => points)).toEqual([-420, -60, -40])
    expect(reasonName(200)).toBeNull()
    for (const [name, code] of Object.entries(REASON_CODES)) expect(reasonName(code)).toBe(name as ReasonName)
  })
})

describe('whimOf', () => {
  it('computes score noise that matches an independent SHA-256 of the domain tag, public key and block hash', () => {
    const digest = createHash('sha256')
      .update(Buffer.of(4))
      .update('vote')
      .update(whim.judge)
      .update(whim.block)
      .digest()
    for (const chaos of [0, 1, 30, 300, 1000])
      expect(whimOf(chaos, whim)).toBe(Number(digest.readBigUInt64LE(0) % BigInt(2 * chaos + 1)) - chaos)
  })

  it("spreads the score noise evenly between minus and plus the personality's noise amplitude", () => {
    const whims = Array.from({ length: 4000 }, (_, i) =>
      whimOf(30, { judge: bytes(3), block: Uint8Array.of(i & 255, i >> 8) })
    )
    expect(Math.min(...whims)).toBe(-30)
    expect(Math.max(...whims)).toBe(30)
    expect(Math.abs(whims.reduce((sum, value) => sum + value, 0) / whims.length)).toBeLessThan(1.5)
  })

  it('adds no noise for the lawful and rational personalities, so their scores do not depend on the block hash', () => {
    for (const type of ['lawful', 'rational'] as const) {
      const scores = new Set(
        Array.from(
          { length: 50 },
          (_, i) => evaluate(personalityOf(type), {}, { judge: bytes(1), block: bytes(i) }).score
        )
      )
      expect(scores.size).toBe(1)
    }
  })
})

describe('scores for an unremarkable block from an unknown proposer', () => {
  it.each<[PersonalityType, number]>([
    ['lawful', 250],
    ['neutral', 200],
    ['chaotic', 150],
    ['memetic', 100],
    ['greedy', -25],
    ['dramatic', 100],
    ['rational', 275],
    ['emotional', 100],
    ['strategic', 130]
  ])('gives the block, under the %s personality, a score of %i before noise is added', (type, score) => {
    expect(scoreOf(type)).toBe(score)
  })
})

describe('personality-specific rules', () => {
  it('makes a lawful agent give the lowest score to a block whose proposer equivocated', () => {
    const caught = evaluate(personalityOf('lawful'), { equivocated: true, technical: 1000, social: 1000, meme: 1000 })
    expect(caught).toEqual({
      score: -600,
      verdict: 'reject',
      tasteSlots: 7,
      reasons: [{ code: REASON_CODES.equivocation, points: -600 }]
    })
    expect(scoreOf('neutral', { equivocated: true }), 'other personalities ignore equivocation').toBe(
      scoreOf('neutral')
    )
  })

  it("makes a neutral agent adopt the majority's verdict only when its own score for the block is close to zero", () => {
    const borderline = { technical: 700 }
    expect(scoreOf('neutral', borderline)).toBe(80)
    const against = evaluate(withoutWhim('neutral'), { ...borderline, seen: { approve: 1, reject: 2 } })
    expect(against).toMatchObject({ score: -80, verdict: 'reject', tasteSlots: 1 })
    expect(reasonNames(against.reasons)[0]).toBe('majority')
    expect(evaluate(withoutWhim('neutral'), { ...borderline, seen: { approve: 2, reject: 2 } }).score).toBe(80)
    const worse = { technical: 400 }
    expect(scoreOf('neutral', worse)).toBe(-40)
    expect(scoreOf('neutral', { ...worse, seen: { approve: 3, reject: 0 } })).toBe(40)
    expect(
      scoreOf('neutral', { technical: 500, seen: { approve: 0, reject: 1 } }),
      'the majority can overturn a score of zero'
    ).toBe(-1)
    expect(
      scoreOf('neutral', { technical: 750, seen: { approve: 0, reject: 9 } }),
      'a score of 100 is not overturned'
    ).toBe(100)
  })

  it("makes a chaotic agent's score for a block depend on the agent's mood", () => {
    const baseline = scoreOf('chaotic')
    expect(scoreOf('chaotic', { mood: 'happy' }) - baseline).toBe(70)
    expect(
      scoreOf('chaotic', { mood: 'frustrated' }) - baseline,
      'frustration changes the score even with the base chaos at zero'
    ).not.toBe(0)
    expect(scoreOf('chaotic', { technical: 800, mood: 'excited' }) - scoreOf('chaotic', { technical: 800 })).toBe(100)
    const scores = Array.from({ length: 3000 }, (_, i) => {
      const block = Uint8Array.of(i & 255, i >> 8)
      return evaluate(personalityOf('chaotic'), { mood: 'frustrated' }, { judge: bytes(9), block }).score
    })
    expect(Math.min(...scores), 'frustration increases the noise').toBeLessThan(baseline - 40 - 450)
    expect(scoreOf('lawful', { mood: 'frustrated' })).toBe(scoreOf('lawful'))
  })

  it('assumes a meme quality of 200 for a block without a meme if the agent is memetic, and of 500 otherwise', () => {
    expect(scoreOf('memetic', { meme: null })).toBe(scoreOf('memetic', { meme: 200 }))
    expect(scoreOf('dramatic', { meme: null })).toBe(scoreOf('dramatic', { meme: 500 }))
    expect(reasonNames(evaluate(withoutWhim('memetic'), { meme: null }).reasons)[0]).toBe('meme')
  })

  it('makes a greedy agent favour blocks with fees, and ignore an offered payment until it is paid on the chain', () => {
    const none = scoreOf('greedy')
    expect(scoreOf('greedy', { fees: TARGET_FEES }) - none).toBe(350)
    expect(scoreOf('greedy', { fees: 100n * TARGET_FEES }) - none, 'fees above the target earn no more points').toBe(
      350
    )
    expect(scoreOf('greedy', { offers: [{ amount: TARGET_FEES, paid: false }] })).toBe(none)
    expect(scoreOf('greedy', { offers: [{ amount: TARGET_FEES, paid: true }] }) - none).toBe(350)
    expect(scoreOf('greedy', { fees: TARGET_FEES / 2n }) - none).toBe(175)
    expect(scoreOf('rational', { fees: TARGET_FEES })).toBe(scoreOf('rational'))
  })

  it('makes a dramatic agent favour a block that has intense incidents (drama) or that validators disagree about', () => {
    expect(scoreOf('dramatic', { drama: 10 }) - scoreOf('dramatic', { drama: 0 })).toBe(300)
    const baseline = scoreOf('dramatic', { drama: 2 })
    const split = (approve: number, reject: number) =>
      scoreOf('dramatic', { drama: 2, seen: { approve, reject } }) - baseline
    expect([split(2, 3), split(3, 2), split(1, 1)]).toEqual([60, 60, 60])
    expect([split(1, 2), split(2, 1), split(1, 0), split(0, 0)]).toEqual([0, 0, 0, 0])
    expect(
      scoreOf('dramatic', { drama: 10, seen: { approve: 1, reject: 1 } }),
      'the bonus cannot raise the input above its maximum'
    ).toBe(scoreOf('dramatic', { drama: 10 }))
  })

  it('makes a rational agent judge a proposer by its track record and ignore their relationship', () => {
    expect(scoreOf('rational', { social: 0 })).toBe(scoreOf('rational', { social: 1000 }))
    expect(scoreOf('rational', { acceptance: 1000 }) - scoreOf('rational', { acceptance: 0 })).toBe(200)
    expect(reasonNames(evaluate(withoutWhim('rational'), { acceptance: 0 }).reasons)).toContain('record')
  })

  it("makes an emotional agent's score reflect its mood and its resentment of a proposer that recently rejected its block", () => {
    const baseline = scoreOf('emotional')
    expect(scoreOf('emotional', { mood: 'happy' }) - baseline).toBe(100)
    expect(scoreOf('emotional', { mood: 'excited' }) - baseline).toBe(100)
    expect(scoreOf('emotional', { mood: 'frustrated' }) - baseline).toBe(-100)
    expect(scoreOf('emotional', { slightAge: 1 }) - baseline).toBe(-100)
    expect(scoreOf('emotional', { slightAge: SLIGHT_BLOCKS }) - baseline).toBe(-100)
    expect(scoreOf('emotional', { slightAge: SLIGHT_BLOCKS + 1 })).toBe(baseline)
    expect(scoreOf('rational', { slightAge: 1 })).toBe(scoreOf('rational'))
  })

  it('makes a strategic agent favour an ally and penalise a rival', () => {
    expect(scoreOf('strategic', { standing: 'ally' }) - scoreOf('strategic')).toBe(150)
    expect(scoreOf('strategic', { standing: 'rival' }) - scoreOf('strategic')).toBe(-150)
    expect(scoreOf('emotional', { standing: 'rival' })).toBe(scoreOf('emotional'))
  })

  it('makes every agent approve its own block', async () => {
    await fc.assert(
      fc.property(anyPersonality, someFacts, (personality, facts) => {
        expect(evaluateBlock(personality, { ...facts, own: true }, whim)).toMatchObject({
          verdict: 'approve',
          tasteSlots: 0
        })
      })
    )
  })

  it('applies no special rules to a custom personality', () => {
    const custom: Personality = { ...withoutWhim('memetic'), type: 'custom' }
    const borderline = evaluate(custom, { technical: 400, meme: 450 }).score
    expect(Math.abs(borderline)).toBeLessThan(100)
    const facts = {
      technical: 400,
      meme: 450,
      mood: 'frustrated',
      slightAge: 1,
      standing: 'rival',
      equivocated: true,
      seen: { approve: 0, reject: 9 }
    } as const
    expect(evaluate(custom, facts).score).toBe(borderline)
    expect(evaluate(custom, { meme: null }).score).toBe(evaluate(custom, { meme: 500 }).score)
  })
})

describe('technicalScore', () => {
  it.each([
    [0, 0, 1000],
    [5, 5, 1000],
    [7, 5, 1000],
    [0, 5, 600],
    [1, 2, 800],
    [1, 3, 733]
  ])(
    'gives a block that includes %i of %i pending transactions a technical score of %i',
    (included, waiting, technical) => {
      expect(technicalScore(included, waiting)).toBe(technical)
    }
  )
})
