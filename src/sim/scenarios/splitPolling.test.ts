/** @module-tag slow */
/** Tests how often the nodes of a large room ask each other about a round that has no quorum (R7). */
import { describe, expect, it } from 'vitest'
import { NO_AUTHORITY } from '../engine/scenario.ts'
import { CountedRoom } from '../testing/countedRoom.ts'

const NODES = 10
const HALF = [0, 1, 2, 3, 4]

/** Returns a room that has been split for long enough that each half misses the other. */
function splitRoom() {
  const room = new CountedRoom(NODES, NO_AUTHORITY)
  room.run(5)
  room.sim.partition(HALF)
  room.run(12)
  return room
}

describe('a large room that is split in halves', () => {
  it('polls two peers every eight slots', () => {
    const { copies } = splitRoom().run(28.8)
    expect(copies.roundsReply).toBeGreaterThan(0)
    expect(copies.roundsReply).toBeLessThanOrEqual(2 * 3 * NODES)
  })

  it.each([4, 7, 10])('finalises again within five slots of healing after %i more seconds', seconds => {
    const room = splitRoom()
    room.run(seconds)
    const before = room.height
    room.sim.heal('all')
    room.run(6)
    expect(room.height).toBeGreaterThan(before)
  })
})
