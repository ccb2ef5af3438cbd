import { expect, it } from 'vitest'
import type { Status } from '#shared/views/status'
import { reasonOf } from '#node/views/eligibilityReasons'
import { FakeNetwork } from '#app/testing/fakeBackend'
import { explainOwnVote } from '../../room/why/explainOwnVote.ts'
import { ownVote } from './ownVote.ts'

const { status, agents } = new FakeNetwork(4).slices()
const factsWith = (change: Partial<Status>) => ({ status: { ...status, ...change }, me: agents[0]!, agents })
const registration = { ...status.registration, registeredAt: 3, votesFrom: null, members: 4, membersNeeded: 4 }

it.each<[Partial<Status>, string, RegExp]>([
  [{ validator: true }, 'votes', /one of \d+ validators/],
  [{ validator: false, registration: { ...registration, votesFrom: 12 } }, 'soon', /block #12/],
  [{ validator: false, registration: { ...registration, members: 2 } }, 'soon', /once the room has 4 members/],
  [{ validator: true, reasonCode: 'syncing', reason: 'Catching up.' }, 'soon', /Catching up/],
  [{ validator: true, reasonCode: 'penalised' }, 'not', /conflicting/],
  [{ validator: false, room: { ...status.room, membership: 'space' }, registration }, 'not', /disk space/],
  [{ validator: true, role: 'light' }, 'watches', /does not vote/]
])('describes the vote of a node with the status %j as “%s”', (change, state, why) => {
  expect(ownVote(factsWith(change))).toEqual({ state, why: expect.stringMatching(why) })
})

it.each(['light', 'alone', 'syncing', 'fork'] as const)(
  'never tells a light node that it will propose or vote (reason: %s)',
  reasonCode => {
    const facts = factsWith({
      role: 'light',
      reasonCode,
      validator: false,
      registration: { ...registration, registeredAt: null }
    })
    expect(JSON.stringify(explainOwnVote(facts).sentence)).not.toMatch(/propose|start voting|vote yet/)
  }
)

it.each([
  ['voting', 90, { state: 'votes', heading: expect.stringMatching(/seat on the committee for about 3 minutes/) }],
  ['queued', 360, { state: 'waits', heading: expect.stringMatching(/in about 12 minutes/), isTurnNear: false }],
  ['queued', 50, { state: 'waits', why: expect.stringMatching(/checks every block/), isTurnNear: true }],
  ['next-lap', 360, { state: 'waits', heading: expect.stringMatching(/is drawn/), isTurnNear: false }]
] as const)('describes the turn of a member that is %s for %i blocks', (stage, blocks, expected) => {
  const height = status.finalHeight + blocks
  const committee = { seats: 32, members: 300, rotationBlocks: 4, turn: { stage, height, awakeFrom: height - 37 } }
  const room = { ...status.room, blockIntervalMs: 2000 }
  expect(ownVote(factsWith({ validator: stage === 'voting', committee, room }))).toMatchObject(expected)
})

it('claims no seat that the current round has taken away before the final state shows it', () => {
  const turn = { stage: 'voting', height: status.finalHeight + 15 } as const
  const unseated = { validator: false, committee: { seats: 5, members: 9, rotationBlocks: 4, turn } }
  expect(ownVote(factsWith(unseated))).toMatchObject({
    state: 'waits',
    heading: 'Your turn on the committee has ended.'
  })
  expect(explainOwnVote(factsWith(unseated)).sentence).not.toContain('You have a seat')
  expect(ownVote(factsWith({ ...unseated, reasonCode: 'penalised' })).state).toBe('not')
})

it('asks nothing of a student whose phone is rejoining by itself, unlike one who has left', () => {
  const afterLeaving = (isRejoining: boolean) =>
    ownVote(
      factsWith({ validator: false, ...reasonOf('left', isRejoining), ...(isRejoining && { isReturning: true }) })
    )
  expect(afterLeaving(true)).toMatchObject({ state: 'soon', heading: 'This device is rejoining the room.' })
  expect(afterLeaving(false)).toMatchObject({ state: 'not', why: expect.stringContaining('has left') })
})

it('promises no time once the class says that the room is paused, which a follower notices later', () => {
  const turn = { stage: 'queued', height: status.finalHeight + 9 } as const
  const facts = factsWith({ validator: false, committee: { seats: 5, members: 9, rotationBlocks: 4, turn } })
  expect(ownVote(facts, { hasCommittee: true, isPaused: true }).heading).toMatch(/^You keep your place/)
})

it('does not promise a vote soon to a node that is still catching up with a hall', () => {
  expect(
    ownVote(factsWith({ validator: false, reasonCode: 'syncing' }), { hasCommittee: true, isPaused: false }).state
  ).toBe('waits')
})
