import { describe, expect, it } from 'vitest'
import { CAST } from '#shared/social/bots'
import { evaluateBlock, MAX_TASTE_SLOTS, NEUTRAL_FACTS } from '#core/opinions/blockEvaluation'
import { PERSONALITIES, personalityOf } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { delaySlots, objectionOf, swayOf } from './stance.ts'

const SEED = { judge: new Uint8Array(32), block: new Uint8Array(32).fill(7) }
const calm = (type: Parameters<typeof personalityOf>[0]): Personality => ({ ...personalityOf(type), chaos: 0 })

function judge(personality: Personality, meme: number | null, trust = 0, isAlly = false) {
  const facts = { personality, meme, withoutMeme: null, trust, allianceTrust: isAlly ? 200 : 0 }
  const opinion = evaluateBlock(
    personality,
    { ...NEUTRAL_FACTS, meme, social: 500 + trust / 2, standing: isAlly ? 'ally' : 'none' },
    SEED
  )
  return { facts, opinion, sway: swayOf(opinion, facts, MAX_TASTE_SLOTS), objection: objectionOf(opinion, facts) }
}

describe('what made the difference', () => {
  it('is claimed only if the validator would have waited longer without it', () => {
    const claimed = new Set<string>()
    for (const personality of [...PERSONALITIES, ...CAST.map(member => member.personality)])
      for (const meme of [null, 300, 500, 900])
        for (const trust of [-400, 0, 300, 800])
          for (const isAlly of [false, true]) {
            const { opinion, sway } = judge(personality, meme, trust, isAlly)
            expect(delaySlots(opinion.score, MAX_TASTE_SLOTS)).toBe(opinion.tasteSlots)
            const without = {
              meme: () => judge(personality, null, trust, isAlly),
              ally: () => judge(personality, meme, trust - 200),
              trust: () => judge(personality, meme, 0, isAlly)
            }
            for (const cause of sway) {
              claimed.add(cause)
              expect(without[cause]().opinion.tasteSlots).toBeGreaterThan(opinion.tasteSlots)
            }
          }
    expect(claimed).toEqual(new Set(['meme', 'ally', 'trust']))
  })

  it('credits a meme whose signed points are negative, because no meme would have been worse', () => {
    const { opinion, sway } = judge(calm('memetic'), 450)
    expect(opinion.reasons).toContainEqual({ code: 3, points: -30 })
    expect([opinion.verdict, sway]).toEqual(['approve', ['meme']])
  })

  it('does not credit a good meme if the validator would have approved anyway', () =>
    expect(judge(calm('lawful'), 1000).sway).toEqual([]))

  it('claims nothing if the validator does not use the weights that it declares', () => {
    const { opinion, facts } = judge(calm('rational'), 900)
    expect(swayOf({ ...opinion, score: 10 }, { ...facts, personality: calm('memetic') }, MAX_TASTE_SLOTS)).toEqual([])
  })
})

it('tells a missing meme from a weak one, and a stranger from an enemy', () => {
  const demanding = { ...calm('emotional'), threshold: 700 }
  expect([
    judge(calm('memetic'), null).objection,
    judge(calm('memetic'), 250).objection,
    judge(demanding, null).objection,
    judge(demanding, null, -200).objection,
    judge(calm('lawful'), null).objection
  ]).toEqual(['noMeme', 'weakMeme', 'lowTrust', 'distrust', null])
})
