/** @module-tag slow */
/**
 * Demonstrates the documented limit of the inactivity leak (R12): it is safe only while no member
 * takes part on both sides of a partition.
 */
import { expect, it } from 'vitest'
import { defaultRoom } from '../testing/defaultRoom.ts'

function partitionedRoom() {
  const room = defaultRoom(7, { visitors: false, heartbeatTtl: 16, minCommittee: 1, leakAfter: 40 })
  room.pass(10)
  const cut = room.sim.partition([0, 1, 2, 3])
  room.pass(70)
  return { room, cut }
}

it('with an inactivity leak, only the larger group in a partition finalises blocks, provided that no member moves between the groups', () => {
  const { room } = partitionedRoom()
  const stalledAt = room.height(6)
  expect(room.growth(0, 220)).toBeGreaterThan(40)
  expect(room.height(6)).toBe(stalledAt)
})

it('with an inactivity leak, both groups in a partition finalise blocks once one honest member moves from one group to the other', () => {
  const { room, cut } = partitionedRoom()
  room.sim.heal(cut)
  room.sim.partition([0, 1, 2])
  room.sim.crash(3, 500, 'kept')
  expect(() => room.pass(220)).toThrow(/^S1:/)
})
