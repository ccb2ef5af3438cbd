import { expect, it } from 'vitest'
import { checkPersonality } from '../core/social/personalities'
import { CAST, castMemberOf, isPracticeNodeName, practiceNodeName } from './practiceNodes'

it('gives each bot a valid personality of its own type', () => {
  expect(CAST.map(({ personality }) => checkPersonality(personality))).toEqual([null, null, null])
  expect(new Set(CAST.map(({ personality }) => personality.type)).size).toBe(CAST.length)
})

it('recognises the cast, and casts the numbered bots of earlier releases in the same order', () => {
  for (const [index, member] of CAST.entries())
    for (const name of [practiceNodeName(index + 1), `Practice-${index + 1}`])
      expect([isPracticeNodeName(name), castMemberOf(name)]).toEqual([true, member])
  expect([isPracticeNodeName(practiceNodeName(4)), castMemberOf(practiceNodeName(4))]).toEqual([true, null])
  for (const name of ['', 'Abbot', 'Practice-', 'My Practice-1'])
    expect([isPracticeNodeName(name), castMemberOf(name)]).toEqual([false, null])
})
