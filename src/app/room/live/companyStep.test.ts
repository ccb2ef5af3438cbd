import { describe, expect, it } from 'vitest'
import type { Status } from '#shared/views/status'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { voteText } from '../node/voteText.ts'
import { companyStep, botsHost, REQUEST_BLOCKS } from './companyStep.ts'

const { agents, status: base } = new FakeNetwork(5).slices()
/** The user's agent is the second. */
const online = (count: number) => agents.map((agent, i) => ({ ...agent, online: i < count }))
const statusWith = (change: Partial<Status> = {}, validators = 1, votesFrom: number | null = null): Status => ({
  ...base,
  height: 10,
  validator: false,
  stalledSince: null,
  quorum: { ...base.quorum, validators },
  registration: { registeredAt: 8, votesFrom, members: 2, membersNeeded: 4 },
  ...change
})

describe('companyStep', () => {
  it('leads from the offer to the vote', () =>
    expect([
      companyStep(statusWith(), online(2), null),
      companyStep(statusWith(), online(3), 9),
      companyStep(statusWith({}, 1, 15), online(4), 9),
      companyStep(statusWith({ validator: true }, 4), online(4), 9)
    ]).toEqual([
      { kind: 'offer' },
      { kind: 'joining', members: 3 },
      { kind: 'waiting', blocks: 5 },
      { kind: 'voting' }
    ]))

  it('does not say that bots are joining while their server is off', () =>
    expect(companyStep(statusWith({ anchor: 'awaited' }), online(1), 9)).toBeNull())

  it('does not report success to a sole validator before the others vote', () =>
    expect(companyStep(statusWith({ validator: true }, 1, 1), online(4), 9)).toEqual({ kind: 'waiting', blocks: null }))

  it('repeats the offer if the nodes never came, and disappears if they did', () => {
    const later = statusWith({ height: 9 + REQUEST_BLOCKS })
    expect([companyStep(later, online(2), 9), companyStep(later, online(4), 9)]).toEqual([{ kind: 'offer' }, null])
  })

  it('offers nothing in a room with enough members or in a stalled one', () => {
    expect(companyStep(statusWith(), online(4), null)).toBeNull()
    expect(companyStep(statusWith({ stalledSince: 1 }), online(2), null)).toBeNull()
  })
})

it.each([
  ['the server’s open room', {}, false, true, 'server'],
  ['a room that this tab founded', { authority: { mine: true } }, true, false, 'tab'],
  ['a further tab of a room without a server', {}, true, false, null],
  ['another person’s room', {}, false, false, null],
  ['a room without recovery', { carriesOn: false }, false, true, null],
  ['a stake room', { membership: 'stake' }, false, true, null]
])('chooses where bots run in %s', (_, change, ownNetwork, isServersRoom, host) => {
  const room = { ...base.room, membership: 'open', carriesOn: true, authority: { mine: false }, ...change }
  expect(botsHost({ status: { ...base, room } as Status, ownNetwork, isServersRoom })).toBe(host)
})

it('says that one node finalises alone only if the validator set has one member', () => {
  expect(voteText(statusWith({}, 1), null, agents)).toContain('finalises blocks alone')
  expect(voteText(statusWith({}, 4), null, agents)).not.toContain('alone')
})
