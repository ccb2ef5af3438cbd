import { expect, it } from 'vitest'
import { checkPersonality } from '#core/opinions/personalities'
import { CAST, castMemberOf, botName } from './bots.ts'

it('gives each bot a valid personality of its own type', () => {
  expect(CAST.map(({ personality }) => checkPersonality(personality))).toEqual([null, null, null])
  expect(new Set(CAST.map(({ personality }) => personality.type)).size).toBe(CAST.length)
})

it('casts the named bots, their doubles and the numbered bots of earlier releases in the same order', () => {
  for (const [index, member] of CAST.entries())
    for (const name of [botName(index + 1), botName(index + 1 + CAST.length), `Practice-${index + 1}`])
      expect(castMemberOf(name), name).toBe(member)
  expect(new Set([1, 2, 3, 4, 5, 6, 7].map(botName)).size).toBe(7)
  for (const name of ['', 'Abbot', 'Practice-', 'Practice-7', 'My Practice-1']) expect(castMemberOf(name)).toBeNull()
})
