import { expect, it } from 'vitest'
import type { CriticView } from '../../../bridge/standings'
import { GOALS, goalStep, nextGoal } from './goals'

const facts = (hasOpinions: boolean, critic: CriticView | null = null) => ({
  hasOpinions,
  goals: { reached: [], critic, lead: { blocks: 0, needed: 10 } }
})

it('leads on to the chaos goals, unless the user cannot leave a room without opinions', () => {
  expect(nextGoal([], facts(false), true)).toBe('ally')
  expect(nextGoal(['ally', 'loved'], facts(false), true)).toBe('critic')
  expect(nextGoal(['ally', 'loved'], facts(false), false)).toBe('lead')
  expect(nextGoal(['ally', 'loved'], facts(true), false)).toBe('critic')
  expect(nextGoal(GOALS, facts(true), true)).toBeNull()
})

it('links to a place for every goal that the room allows', () => {
  const unlinked = (hasOpinions: boolean) =>
    GOALS.filter(goal => goalStep(goal, facts(hasOpinions), String).link === null)
  expect(unlinked(false)).toEqual(['critic', 'memeBlock'])
  expect(unlinked(true)).toEqual([])
})

it('names the critic and says what it wants', () => {
  const critic: CriticView = { publicKey: 'aa', height: 12, score: -80, target: 0, latest: -30, wants: 'meme' }
  const { title, how, link } = goalStep('critic', facts(true, critic), () => 'Fern')
  expect(title).toContain('Fern')
  expect(how).toMatch(/#12.*−80.*−30.*wants a good meme/)
  expect(link?.href).toBe('#/memes')
})
