import { describe, expect, it } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'
import { conditionOf, type ConditionInput } from '../nodeCondition.ts'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { nextStep } from '../goals/goals.ts'
import { voteText } from '../node/voteText.ts'
import { explainRoom } from '../why/explainRoom.ts'
import { companyStep } from './companyStep.ts'
import { isHall, liveNodes, stateText } from './ringLayout.ts'
import { RingPlacement } from './ringPlacement.svelte.ts'

const agents = Array.from({ length: 1300 }, (_, i) => ({
  publicKey: `key ${i}`,
  name: `Student ${i}`,
  mine: i === 200,
  validator: i < 32,
  ...(i < 300 ? { status: 'active', online: true } : { status: 'left', online: true, lightNodeSeenAt: 5 })
})) as AgentView[]
const follower: Status = {
  ...new FakeNetwork(4).status(),
  validator: false,
  isFollowing: true,
  reasonCode: 'no-seat',
  committee: { seats: 32, members: 300, rotationBlocks: 4, turn: { stage: 'queued', height: 369 } },
  quorum: { validators: 32, weight: 32, present: 0, needed: 22 }
}
const nodesOf = (shown: readonly AgentView[], status = follower) =>
  liveNodes(shown, [], status, { servers: new Set(['key 0']), inTab: [] })

describe('a room of 300 members and 1,000 light nodes', () => {
  it('has its committee on the ring, also for a light node', () => {
    expect(new RingPlacement().committeeOf(nodesOf(agents))).toHaveLength(32)
    expect(isHall(follower)).toBe(true)
    expect(isHall({ ...follower, role: 'light', committee: null })).toBe(true)
    expect(isHall(new FakeNetwork(4).status())).toBe(false)
  })

  it('moves nobody else when a seat changes hands', () => {
    const placement = new RingPlacement()
    const before = placement.committeeOf(nodesOf(agents))
    const newcomer = { ...before[0]!, publicKey: 'new' }
    expect(placement.committeeOf([newcomer, ...before.toSpliced(9, 1)])).toEqual(before.with(9, newcomer))
  })

  it('says what the chain knows about nodes that a follower cannot hear', () =>
    expect(new Set(nodesOf(agents).slice(1).map(stateText))).toEqual(
      new Set(['validator', 'waiting for a seat', 'light node'])
    ))

  it('never tells a follower that votes are missing or that the room is too small', () => {
    const conditionAt = (status: Status) =>
      conditionOf({
        status,
        peers: [{}],
        serverLink: { problem: null },
        storage: null,
        missingInPause: null
      } as unknown as ConditionInput).kind
    const stalled = { ...follower, stalledSince: 1 }
    expect([conditionAt(follower), conditionAt(stalled)]).toEqual(['fine', 'standstill'])
    expect(explainRoom({ status: stalled, agents, ownNetwork: false, isCut: false }).sentence).toContain(
      'No new final blocks are arriving'
    )
    expect(companyStep(follower, [], null)).toBeNull()
  })

  it('gives the wait in minutes, and suggests something to do meanwhile', () => {
    expect(voteText(follower, null, agents)).toContain('about 24 minutes')
    const facts = { status: follower, me: null, agents, company: null, progress: null, ownTurn: null, win: null }
    expect(nextStep(['join'], { ...facts, hasTie: () => false, isInClass: false, onlyWatches: false }).title).toBe(
      'Form an alliance'
    )
  })
})

it('shows a light node in a small room while it is present', () => {
  const status = new FakeNetwork(4).status()
  const names = (online: boolean) =>
    nodesOf([agents[200]!, { ...agents[400]!, online }], status).map(({ name }) => name)
  expect(names(true)).toEqual(['Student 200', 'Student 400'])
  expect(names(false)).toEqual(['Student 200'])
})
