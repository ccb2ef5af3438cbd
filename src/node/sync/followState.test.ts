/** The transitions between gossip and the feed (R20). */
import { describe, expect, it } from 'vitest'
import { firstState, isInGossip, nextState } from './followState.ts'
import type { FollowFacts, FollowState } from './followState.ts'

type Fact = keyof FollowFacts

/** Returns the next state when only the listed facts hold, and the facts that had to be asked for. */
function step(state: FollowState, holding: Fact[]): { next: FollowState; asked: Fact[] } {
  const asked: Fact[] = []
  const ask = (fact: Fact) => () => {
    asked.push(fact)
    return holding.includes(fact)
  }
  const next = nextState(state, {
    hasSlept: holding.includes('hasSlept'),
    hasDuty: holding.includes('hasDuty'),
    hadDutyLately: holding.includes('hadDutyLately'),
    isLagging: ask('isLagging'),
    isCurrent: ask('isCurrent'),
    hasRoom: ask('hasRoom'),
    mayBeSeatedWithoutServer: ask('mayBeSeatedWithoutServer'),
    knowsHeight: ask('knowsHeight'),
    awaitsAdmission: ask('awaitsAdmission')
  })
  return { next, asked }
}

describe('a full node in a room with a committee', () => {
  it('starts in gossip only with a duty, and not after a sleep', () => {
    expect(firstState({ hasSlept: false, hasDuty: true })).toBe('gossiping')
    expect(firstState({ hasSlept: false, hasDuty: false })).toBe('following')
    expect(firstState({ hasSlept: true, hasDuty: true })).toBe('waking')
  })

  it('takes part in gossip only while gossiping or lingering', () => {
    const states: FollowState[] = ['waking', 'following', 'joining', 'gossiping', 'lingering']
    expect(states.filter(isInGossip)).toEqual(['gossiping', 'lingering'])
  })

  it.each<[FollowState, Fact[], FollowState]>([
    ['waking', ['hasDuty', 'hasRoom', 'isCurrent'], 'waking'],
    ['waking', ['knowsHeight'], 'following'],
    ['waking', ['knowsHeight', 'hasDuty'], 'gossiping'],
    ['waking', ['knowsHeight', 'hasDuty', 'isLagging'], 'following'],
    ['waking', ['knowsHeight', 'hasRoom', 'isCurrent', 'awaitsAdmission'], 'joining'],
    ['following', ['isCurrent', 'hadDutyLately', 'mayBeSeatedWithoutServer'], 'following'],
    ['following', ['hasRoom'], 'following'],
    ['following', ['hasDuty', 'isLagging', 'hasRoom', 'isCurrent'], 'following'],
    ['following', ['hasDuty', 'awaitsAdmission'], 'gossiping'],
    ['following', ['hasRoom', 'isCurrent'], 'gossiping'],
    ['following', ['hasRoom', 'isCurrent', 'awaitsAdmission'], 'joining'],
    ['following', ['hasSlept', 'hasDuty'], 'waking'],
    ['joining', ['hasRoom', 'isCurrent', 'awaitsAdmission'], 'joining'],
    ['joining', ['hasRoom', 'isCurrent'], 'gossiping'],
    ['joining', ['isCurrent', 'awaitsAdmission'], 'following'],
    ['joining', ['hasSlept', 'hasRoom', 'isCurrent'], 'waking'],
    ['gossiping', ['hasDuty', 'isLagging'], 'gossiping'],
    ['gossiping', ['hasRoom'], 'gossiping'],
    ['gossiping', ['hadDutyLately'], 'lingering'],
    ['gossiping', ['mayBeSeatedWithoutServer'], 'lingering'],
    ['gossiping', [], 'following'],
    ['gossiping', ['hasSlept', 'hasDuty', 'knowsHeight'], 'waking'],
    ['lingering', ['hadDutyLately'], 'lingering'],
    ['lingering', ['hadDutyLately', 'hasDuty'], 'gossiping'],
    ['lingering', [], 'following'],
    ['lingering', ['hasSlept', 'hadDutyLately'], 'waking']
  ])('goes from %s with %j to %s', (state, facts, next) => {
    expect(step(state, facts).next).toBe(next)
  })

  it('asks for the height only after a sleep, and waits for admission only while there is room', () => {
    expect(step('following', ['isCurrent']).asked).toEqual(['hasRoom'])
    expect(step('waking', ['hasRoom', 'isCurrent']).asked).toEqual(['knowsHeight'])
    expect(step('gossiping', ['hasSlept']).asked).toEqual([])
  })
})
