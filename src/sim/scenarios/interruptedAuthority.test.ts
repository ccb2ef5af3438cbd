/**
 * Tests that the timeouts of a recovery (R14) count only time in which the authority was running.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { ABSTENTION_CALL } from '#core/schema'
import { defaultRoom } from '../testing/defaultRoom.ts'
import { PROVEN, votingRoom } from '../testing/recoverySchedules.ts'

/** Suspends the authority, and runs until it may wake. */
function suspend({ sim, pass }: ReturnType<typeof defaultRoom>, seconds: number): void {
  sim.nodes[0]!.frozenUntil = sim.now + seconds * 1000
  pass(seconds)
}

/** The authority is this room's anchor, so it needs no answer to recover it. */
function roomOfThree() {
  const room = defaultRoom(3, { visitors: false, recovery: 'anchored', membership: MEMBERSHIP_OPEN })
  room.pass(5)
  expect(room.core(0).recoveryMode).toBe('anchored')
  return room
}

const wake = ({ sim }) => sim.give(0, { type: 'tick' })

it.each([3, 4.5, 5.5, 8, 600])(
  'does not replace the validators after it has slept for %d s and reconnected 3 s later',
  seconds => {
    const room = roomOfThree()
    for (let phase = 0; phase < (seconds < 10 ? 4 : 1); phase++) {
      const partition = room.sim.partition([0])
      suspend(room, seconds)
      wake(room)
      room.pass(3)
      room.sim.heal(partition)
      // A poll that the partition swallowed must time out before a split vote can be mended.
      expect(room.growth(0, 20.7)).toBeGreaterThan(2)
    }
    expect(room.checkpoints).toEqual([])
  }
)

it('waits for the answers to its call after a short freeze', () => {
  const room = votingRoom(6, { latencyMs: [100, 200] })
  let hasCalled = false
  room.observer.sent = ({ from, message: { reading } }) => {
    hasCalled ||= from === 0 && reading.decoded.value?.value.what === ABSTENTION_CALL
  }
  for (const node of [4, 5]) room.sim.crash(node, null)
  for (let step = 0; step < 1000 && !hasCalled; step++) room.pass(0.02)
  suspend(room, 2)
  room.pass(1)
  expect(room.checkpoints).toHaveLength(1)
  expect(room.core(0).rounds.setAt(room.checkpoints[0] + 1).weights.size).toBe(4)
})

it('does not count its sleep towards a stall while the validators are present', () => {
  const room = roomOfThree()
  const partition = room.sim.partition([0])
  suspend(room, 60)
  room.sim.heal(partition)
  // The votes need longer than the seven slots for which the authority listens after it wakes.
  for (const node of [1, 2]) room.sim.slow(node, 3000)
  wake(room)
  room.pass(12)
  for (const node of [1, 2]) room.sim.slow(node, 0)
  expect(room.growth(0, 20)).toBeGreaterThan(2)
  expect(room.checkpoints).toEqual([])
})

it('recovers a room although its clock was set back just after a validator reconnected', () => {
  const room = votingRoom(6, PROVEN)
  for (const node of [2, 3, 4, 5]) room.sim.crash(node, null)
  room.pass(15)
  room.sim.nodes[0].clock.step(3_600_000)
  wake(room)
  room.pass(1)
  room.join([2])
  room.pass(4)
  expect(room.checkpoints).toEqual([])
  room.sim.nodes[0].clock.step(-3_600_000)
  wake(room)
  room.pass(25)
  expect(room.checkpoints).toHaveLength(1)
})
