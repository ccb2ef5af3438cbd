import { describe, expect, it } from 'vitest'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { missingInPause } from './pauseDetection.ts'

const { agents, status } = new FakeNetwork(5).slices()
const partlyOnline = agents.map((agent, i) => ({ ...agent, online: i < 3 }))
const quorum = { validators: 5, weight: 5, present: 3, needed: 4 }
const light = {
  ...status,
  role: 'light',
  stalledSince: 0,
  quorum,
  peers: [{ peerId: 'server', transport: 'websocket' }]
}

describe('missingInPause', () => {
  it('a full node treats the room as paused only when its status reports a pause, not when blocks are merely late', () => {
    const paused = { since: 0, missing: [{ publicKey: '', name: 'Ada' }], newcomers: 0 }
    expect(missingInPause({ ...status, paused }, agents, 0)).toEqual(['Ada'])
    expect(missingInPause({ ...status, stalledSince: 0, quorum }, partlyOnline, 60_000)).toBeNull()
  })

  it('a light node infers that the room is paused once an automatic recovery is overdue', () => {
    expect(missingInPause(light, partlyOnline, 10_000)).toBeNull()
    expect(missingInPause(light, partlyOnline, 60_000)).toEqual([agents[3].name, agents[4].name])
  })

  it('a follower infers a pause too, names nobody, and does not count the time that it slept', () => {
    const follower = { ...light, role: 'full', isFollowing: true }
    expect(missingInPause(follower, partlyOnline, 60_000)).toEqual([])
    expect(missingInPause(follower, partlyOnline, 60_000, 55_000)).toBeNull()
  })

  it('a light node infers no pause while it has no peers, and names no missing validators while a quorum is online', () => {
    expect(missingInPause({ ...light, peers: [] }, partlyOnline, 60_000)).toBeNull()
    expect(missingInPause({ ...light, quorum: { ...quorum, present: 4 } }, partlyOnline, 60_000)).toEqual([])
  })
})
