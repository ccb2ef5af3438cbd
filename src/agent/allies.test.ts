import { describe, expect, it } from 'vitest'
import { PERSONALITIES, personalityOf } from '#core/opinions/personalities'
import type { PersonalityType } from '#core/opinions/personalities'
import { compatibility, MIN_ALLY_INFLUENCE, suggestAllies, MAX_SUGGESTIONS, termsFor } from './allies.ts'
import type { Candidate } from './allies.ts'

const key = (n: number) => n.toString(16).padStart(64, '0')
const candidate = (n: number, type: PersonalityType, change: Partial<Candidate> = {}): Candidate => ({
  publicKey: key(n),
  personality: personalityOf(type),
  influence: 500,
  taken: false,
  ...change
})

describe('compatibility', () => {
  it('is 1000 minus the mean difference between the five personality traits of two agents', () => {
    // The traits are 500/1000/500/500/300 (memetic) and 500/600/700/600/100 (emotional), so the
    // differences sum to 0 + 400 + 200 + 100 + 200 = 900.
    expect(compatibility(personalityOf('memetic'), personalityOf('emotional'))).toBe(820)
    for (const one of PERSONALITIES.filter(({ type }) => type !== 'chaotic')) {
      expect(compatibility(one, one)).toBe(1000)
      for (const other of PERSONALITIES.filter(({ type }) => type !== 'chaotic'))
        expect(compatibility(one, other)).toBe(compatibility(other, one))
    }
  })

  it.each([
    ['chaotic', 800],
    ['lawful', 300],
    ['memetic', 700],
    ['dramatic', 900],
    ['greedy', 500],
    ['rational', 500]
  ] as const)(
    'is fixed per personality type for an agent with the chaotic personality: the type %s scores %i',
    (type, expected) => {
      expect(compatibility(personalityOf('chaotic'), personalityOf(type))).toBe(expected)
    }
  )
})

describe('suggestAllies', () => {
  it('excludes candidates that have too little influence or already have an alliance or offer with the agent', () => {
    const found = suggestAllies(
      personalityOf('neutral'),
      [
        candidate(1, 'neutral', { influence: MIN_ALLY_INFLUENCE }),
        candidate(2, 'neutral', { influence: MIN_ALLY_INFLUENCE - 1 }),
        candidate(3, 'neutral', { taken: true })
      ],
      1000
    )
    expect(found.map(each => each.candidate.publicKey)).toEqual([key(1)])
  })

  it('returns a limited number of candidates, sorted by compatibility times influence and then by public key', () => {
    const many = Array.from({ length: 20 }, (_, i) =>
      candidate(20 - i, 'neutral', { influence: 300 + 10 * Math.floor(i / 2) })
    )
    const found = suggestAllies(personalityOf('neutral'), many, 1000)
    expect(found).toHaveLength(MAX_SUGGESTIONS)
    expect(found.map(each => each.score)).toEqual([390, 390, 380, 380, 370, 370])
    expect(found[0]!.candidate.publicKey < found[1]!.candidate.publicKey).toBe(true)
    const best = suggestAllies(
      personalityOf('lawful'),
      [candidate(1, 'chaotic', { influence: 900 }), candidate(2, 'rational', { influence: 500 })],
      1000
    )
    expect(best[0]!.candidate.publicKey).toBe(key(2))
  })
})

describe('termsFor', () => {
  it('sets an alliance’s duration to one hour’s worth of blocks, up to the maximum that the chain allows', () => {
    expect(termsFor(personalityOf('lawful'), 10_000).durationBlocks).toBe(360)
    expect(termsFor(personalityOf('lawful'), 1000).durationBlocks).toBe(3600)
    expect(termsFor(personalityOf('lawful'), 100).durationBlocks).toBe(10_000)
    expect(termsFor(personalityOf('lawful'), 86_400_000).durationBlocks).toBe(1)
  })

  it('tailors the alliance terms to the candidate’s personality', () => {
    const all = PERSONALITIES.map(personality => JSON.stringify(termsFor(personality, 1000)))
    expect(new Set(all).size).toBeGreaterThanOrEqual(7)
    expect(termsFor(personalityOf('greedy'), 1000).rewardShare).toBeGreaterThan(0)
    expect(termsFor(personalityOf('memetic'), 1000).memeBoost).toBe(200)
  })
})
