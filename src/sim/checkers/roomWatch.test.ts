import { describe, expect, it } from 'vitest'
import { RoomWatch } from './roomWatch.ts'

const LIMITS = { rowLimit: 4, singleProposal: true, pauseLimitMs: 30_000, keepsSeats: true }

describe('RoomWatch', () => {
  it('L5: allows four consecutive heights, but not five, to miss finalisation in their own round', () => {
    const room = new RoomWatch(LIMITS, 0)
    room.checkFinalised(2000, 0, 1)
    room.checkFinalised(12_000, 1, 6)
    expect(() => room.checkFinalised(24_000, 6, 12)).toThrow(/^L5: 5 heights in a row, up to 11/)
    // A height that a Byzantine proposer disrupted resets the count.
    room.checkFinalised(36_000, 12, 20, height => height === 16)
    expect(() => room.checkFinalised(50_000, 20, 28, height => height === 22)).toThrow(
      /^L5: 5 heights in a row, up to 27/
    )
  })

  it('L6: reports a node that proposes on two different parents at one height, but not one that repeats a proposal', () => {
    const room = new RoomWatch(LIMITS, 0)
    room.checkProposal(1, 7, 'aa')
    room.checkProposal(1, 7, 'aa')
    room.checkProposal(2, 7, 'bb')
    room.checkProposal(1, 8, 'bb')
    expect(() => room.checkProposal(1, 7, 'bb')).toThrow(/^L6: node 1 proposed at height 7/)
  })

  it('L7: reports a long pause in finality only once, and only if the server and another honest node are online', () => {
    const room = new RoomWatch(LIMITS, 0)
    for (let now = 0; now <= 60_000; now += 1000) room.checkPause(now, false, 0)
    expect(room.stats).toEqual({ peopledMs: 0, quietMs: 0, longestMs: 0 })
    for (let now = 61_000; now <= 91_000; now += 1000) room.checkPause(now, true, 0)
    expect(() => room.checkPause(92_000, true, 0)).toThrow(/^L7: no block was finalised for 31.0 s/)
    room.checkPause(93_000, true, 0)
    expect(room.stats).toEqual({ peopledMs: 32_000, quietMs: 27_000, longestMs: 32_000 })
    room.checkFinalised(94_000, 0, 1)
    for (let now = 95_000; now <= 124_000; now += 1000) room.checkPause(now, true, 1)
    expect(() => room.checkPause(125_000, true, 1)).toThrow(/^L7/)
  })

  it('L8: reports an online validator that drops out of the validator set, but not a node that was never in it', () => {
    const room = new RoomWatch(LIMITS, 0)
    const online = [
      { index: 0, key: 'aa' },
      { index: 1, key: 'bb' }
    ]
    room.checkMembership(4, online, new Map([['aa', 1]]))
    room.checkMembership(8, online, undefined)
    room.checkMembership(12, online.slice(1), new Map([['bb', 1]]))
    expect(() => room.checkMembership(16, online, new Map([['bb', 1]]))).toThrow(
      /^L8: node 0 is online but was removed from the validator set after height 16 \(set size 1\)/
    )
  })

  it('skips the checks that the scenario disables', () => {
    const room = new RoomWatch({ rowLimit: 0, singleProposal: false, pauseLimitMs: 0, keepsSeats: false }, 0)
    room.checkPause(0, true, 0)
    room.checkPause(900_000, true, 0)
    room.checkFinalised(900_000, 0, 100)
    room.checkProposal(1, 7, 'aa')
    room.checkProposal(1, 7, 'bb')
    room.checkMembership(100, [{ index: 1, key: 'bb' }], new Map([['bb', 1]]))
    room.checkMembership(101, [{ index: 1, key: 'bb' }], new Map())
    expect(room.stats.longestMs).toBe(900_000)
  })
})
