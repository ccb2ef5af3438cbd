import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { PERSONALITIES, PERSONALITY_TYPES, personalityOf } from '#core/opinions/personalities'
import { memeAppeal, reactionTo, reasonFor, MEME_PREFERENCES } from './memeReaction.ts'
import type { MemeFacts } from './memeReaction.ts'

const permille = fc.integer({ min: 0, max: 1000 })
const facts = fc.record({
  quality: permille,
  creativity: permille,
  relevance: permille,
  format: fc.constantFrom('text', 'ascii', 'template', 'drawing', 'remix'),
  tags: fc.subarray(['rules', 'chaos', 'drama', 'fees', 'plan', 'tea']),
  addressees: fc.nat(8),
  trust: fc.integer({ min: -1000, max: 1000 })
})
const UNTAGGED: MemeFacts = {
  quality: 450,
  creativity: 1000,
  relevance: 0,
  format: 'template',
  tags: [],
  addressees: 0
}

describe('meme reactions', () => {
  it.each([
    ['memetic', {}, 0, 'neutral', 'offTopic'],
    ['memetic', { quality: 200, creativity: 150 }, 0, 'dislike', 'unoriginal'],
    ['memetic', { quality: 750, relevance: 750 }, 0, 'like', 'topical'],
    ['memetic', { format: 'text' }, 0, 'dislike', 'peeveFormat'],
    ['memetic', { addressees: 1 }, 0, 'like', 'addressed'],
    ['memetic', { addressees: 8 }, 0, 'neutral', 'offTopic'],
    ['emotional', {}, 0, 'like', 'format'],
    ['emotional', {}, -800, 'dislike', 'grudge'],
    ['strategic', {}, 600, 'like', 'friend'],
    ['rational', {}, 1000, 'neutral', 'offTopic']
  ] as const)('%s, %o, trust %i: %s because of %s', (type, change, trust, reaction, reason) => {
    const meme = { ...UNTAGGED, ...change }
    expect(reactionTo(personalityOf(type), { ...meme, trust })).toBe(reaction)
    expect(reasonFor(personalityOf(type), meme, reaction)).toBe(reason)
  })

  it.each(PERSONALITY_TYPES)('a %s agent is won by its favourite tag and lost by its peeve', type => {
    const tagged = (tag: string) => reactionTo(personalityOf(type), { ...UNTAGGED, tags: [tag], trust: 0 })
    expect(['like', 'love']).toContain(tagged(MEME_PREFERENCES[type].tag))
    expect(tagged(MEME_PREFERENCES[type].peeveTag)).toBe('dislike')
  })

  it('has a reason for every reaction that the rule gives, and none for any other', async () => {
    await fc.assert(
      fc.property(facts, fc.constantFrom(...PERSONALITIES), (meme, personality) => {
        expect(reasonFor(personality, meme, reactionTo(personality, meme))).not.toBeNull()
      })
    )
    expect(reasonFor(personalityOf('rational'), UNTAGGED, 'love')).toBeNull()
  })

  it('never lowers a meme’s integer appeal when its quality or the trust in its creator increases', async () => {
    await fc.assert(
      fc.property(facts, fc.constantFrom(...PERSONALITIES), (meme, personality) => {
        const appeal = memeAppeal(personality, meme)
        expect(Number.isInteger(appeal)).toBe(true)
        for (const more of [
          { ...meme, quality: 1000 },
          { ...meme, trust: 1000 }
        ])
          expect(memeAppeal(personality, more)).toBeGreaterThanOrEqual(appeal)
      })
    )
  })
})
