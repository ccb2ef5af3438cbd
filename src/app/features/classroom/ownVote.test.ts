import { expect, it } from 'vitest'
import type { Status } from '../../../bridge/views/status'
import { FakeNetwork } from '../../testing/fakeBackend'
import { explainOwnVote } from '../why/explainOwnVote'
import { ownVote } from './ownVote'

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
