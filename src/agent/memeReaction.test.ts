import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { PERSONALITIES, personalityOf } from '../core/social/personalities'
import { memeAppeal, reactionTo } from './memeReaction'

const facts = fc.record({
  quality: fc.integer({ min: 0, max: 1000 }),
  relevance: fc.integer({ min: 0, max: 1000 }),
  trust: fc.integer({ min: -1000, max: 1000 })
})

describe('meme reactions', () => {
  it.each([
    ['a high-quality, topical meme', { quality: 850, relevance: 1000, trust: 0 }, 'love', 'like'],
    ['an average, off-topic meme', { quality: 450, relevance: 0, trust: 0 }, 'dislike', 'neutral'],
    [
      'an average, partly topical meme from a trusted creator',
      { quality: 480, relevance: 500, trust: 300 },
      'like',
      'like'
    ]
  ] as const)(
    'computes how agents with the "memetic" and "lawful" personalities react to %s',
    (_, meme, memetic, lawful) => {
      expect(reactionTo(personalityOf('memetic'), meme)).toBe(memetic)
      expect(reactionTo(personalityOf('lawful'), meme)).toBe(lawful)
    }
  )

  it('never lowers a meme’s integer appeal score when quality, relevance or trust in the creator increases', () => {
    fc.assert(
      fc.property(facts, fc.constantFrom(...PERSONALITIES), (meme, personality) => {
        const appeal = memeAppeal(personality, meme)
        expect(Number.isInteger(appeal)).toBe(true)
        for (const more of [
          { ...meme, quality: 1000 },
          { ...meme, relevance: 1000 },
          { ...meme, trust: 1000 }
        ])
          expect(memeAppeal(personality, more)).toBeGreaterThanOrEqual(appeal)
      })
    )
  })
})
