import { describe, expect, it } from 'vitest'
import { FakeNetwork } from '../../testing/fakeBackend'
import { missingInPause } from './pauseDetection'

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
  it('uses the pause that a full node reports, and does not treat a stall alone as a pause', () => {
    const paused = { since: 0, missing: [{ publicKey: '', name: 'Ada' }], newcomers: 0 }
    expect(missingInPause({ ...status, paused }, agents, 0)).toEqual(['Ada'])
    expect(missingInPause({ ...status, stalledSince: 0, quorum }, partlyOnline, 60_000)).toBeNull()
  })

  it('infers a pause on a light node once an automatic recovery is overdue', () => {
    expect(missingInPause(light, partlyOnline, 10_000)).toBeNull()
    expect(missingInPause(light, partlyOnline, 60_000)).toEqual([agents[3].name, agents[4].name])
  })

  it('infers no pause without peers, and names no validators if a quorum is online', () => {
    expect(missingInPause({ ...light, peers: [] }, partlyOnline, 60_000)).toBeNull()
    expect(missingInPause({ ...light, quorum: { ...quorum, present: 4 } }, partlyOnline, 60_000)).toEqual([])
  })
})
