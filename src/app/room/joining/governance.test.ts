import { describe, expect, it } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import {
  blocksUntil,
  presentAndMissing,
  isQuorumLost,
  scheduledHeight,
  estimateSlowdown,
  whoCanRecover
} from './governance.ts'

const rules = { family: 'chaos', mode: 'rotation' }
const sent = { rules, atHeight: 20 }

describe('progress of a change of consensus rules', () => {
  it('matches a scheduled rule change to the submitted one only if the rules are equal and it starts after the submission', () => {
    expect(scheduledHeight(sent, { ...rules, fromHeight: 45 })).toBe(45)
    expect(scheduledHeight(sent, { family: 'chaos', mode: 'other', fromHeight: 45 })).toBeNull()
    expect(scheduledHeight(sent, { ...rules, fromHeight: 20 })).toBeNull()
    expect(scheduledHeight(sent, null)).toBeNull()
  })

  it('never reports a negative number of remaining blocks', () => expect(blocksUntil(5, { height: 9 })).toBe(0))
})

describe('estimateSlowdown', () => {
  const room = { blockIntervalMs: 2000, promptPace: true, terms: { epochLength: 2, lookahead: 2 } } as Parameters<
    typeof estimateSlowdown
  >[0]
  const older = { ...room, promptPace: false }
  const DAY_MS = 86_400_000
  const daily = { family: 'midnight', paceMs: DAY_MS, isDaily: true }
  const hourly = { family: 'chaos', paceMs: 3_600_000, isDaily: false }
  const monday = Date.UTC(2026, 11, 21)

  it.each([
    ['the first midnight after the change takes effect', room, 0],
    ['the first midnight a full day after the change, under older rules', older, 1]
  ])('estimates that a room slowed to one block a day makes its first daily block at %s', (_, rules, days) => {
    const firstAt = (now: number) => (estimateSlowdown(rules, 100, now, daily)!.firstAt! - monday) / DAY_MS
    expect(firstAt(monday + 14 * 3_600_000)).toBe(days + 1)
    expect(firstAt(monday + DAY_MS - 60_000)).toBe(days + 1)
    expect(firstAt(monday + DAY_MS - 10_000), 'the change takes effect after midnight').toBe(days + 2)
  })

  it('estimates a slowdown only if the new block interval is at least a minute and longer than the current one', () => {
    expect(estimateSlowdown(room, 100, monday, { ...hourly, paceMs: 30_000 })).toBeNull()
    expect(estimateSlowdown({ ...room, blockIntervalMs: DAY_MS }, 100, monday, hourly)).toBeNull()
    expect(estimateSlowdown(room, 100, monday, hourly)).toEqual({ firstAt: null, isPrompt: true, revertBlocks: 8 })
  })

  it('predicts that a new block interval starts promptly only if blocks are due at fixed times and the rules version is recent', () => {
    expect(estimateSlowdown(room, 100, monday, { ...hourly, family: 'vision' })?.isPrompt).toBe(false)
    expect(estimateSlowdown(older, 100, monday, hourly)?.isPrompt).toBe(false)
  })
})

describe('presentAndMissing', () => {
  const agent = (name: string, more: Partial<AgentView>) =>
    ({ name, validator: true, online: true, mine: false, status: 'active', ...more }) as AgentView

  it('sorts the other validators into present and missing, and ignores this node and non-validators', () => {
    const agents = [
      agent('me', { mine: true }),
      agent('here', {}),
      agent('gone', { online: false }),
      agent('guest', { validator: false, online: false })
    ]
    const { present, missing } = presentAndMissing(agents)
    expect([present, missing].map(each => each.map(({ name }) => name))).toEqual([['here'], ['gone']])
  })
})

describe('isQuorumLost', () => {
  const quorum = { validators: 5, weight: 5, present: 2, needed: 4 }

  it('reports a lost quorum only if the node has timed out and too few validators are present', () => {
    expect(isQuorumLost({ reasonCode: 'no-quorum', quorum })).toBe(true)
    expect(isQuorumLost({ reasonCode: 'eligible', quorum })).toBe(false)
    expect(isQuorumLost({ reasonCode: 'no-quorum', quorum: { ...quorum, present: 4 } })).toBe(false)
  })
})

describe('whoCanRecover', () => {
  const agents = [
    { publicKey: 'aa', online: true },
    { publicKey: 'bb', online: false }
  ] as AgentView[]
  const withAuthority = (publicKey: string, mine = false) => ({ authority: { publicKey, name: publicKey, mine } })
  it.each([
    [{ authority: null }, false, 'nobody'],
    [withAuthority('aa', true), true, 'me'],
    [withAuthority('aa'), true, 'authority'],
    [withAuthority('bb'), false, 'authority-returns'],
    [withAuthority('bb'), true, 'next-tab'],
    [withAuthority('cc'), false, 'authority-returns']
  ])('names who can recover a room with the settings %j (browser-only room: %s)', (room, ownNetwork, who) =>
    expect(whoCanRecover(room, agents, ownNetwork)).toBe(who)
  )
})
