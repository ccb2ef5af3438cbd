/** @module-tag slow */
/** Tests a class's split: the anchor keeps its seat, joins the larger side and holds back its recovery (R23). */
import { describe, expect, it } from 'vitest'
import { anchoredRoom } from '../testing/anchoredRoom.ts'
import { range } from '../testing/defaultRoom.ts'

const hold = (room, isOn) => room.sim.give(0, { type: 'holdRecovery', isOn })

/** Opens a room of the server and eight students, and cuts off the last `cutOff` of them. */
function splitRoom(cutOff, changes = {}) {
  const room = anchoredRoom(9, changes)
  hold(room, true)
  const partition = room.sim.partition(range(9 - cutOff, 8))
  room.pass(2)
  return { ...room, heal: () => room.sim.heal(partition) }
}

describe.each([{}, { family: 'chaos' }, { family: 'vision' }])('a split under a held recovery %j', changes => {
  it('lets neither of two even halves finalise, and heals with every voter', () => {
    const room = splitRoom(4, changes)
    expect([room.growth(0, 120), room.growth(8, 10)]).toEqual([0, 0])
    room.heal()
    hold(room, false)
    room.resume(8, 30)
    expect([room.checkpoints, room.voters()]).toEqual([[], 9])
  })

  it('lets only the side with a quorum finalise', () => {
    const room = splitRoom(2, changes)
    const cutOffAt = room.height(8)
    expect(room.growth(0, 60)).toBeGreaterThan(10)
    expect([room.height(8), room.checkpoints]).toEqual([cutOffAt, []])
    room.heal()
    hold(room, false)
    room.secondsUntil(() => room.height(8) === room.height(0) && room.voters() === 9, 60)
  })

  it.each([4, 8])('resumes at its end although %i tabs have closed', closed => {
    const room = splitRoom(4, changes)
    room.pass(10)
    for (const node of range(1, closed)) room.sim.crash(node, null)
    room.pass(20)
    room.heal()
    hold(room, false)
    room.resume(0, 45)
  })

  it('resumes when the server is killed during it, and starts alone', () => {
    const room = splitRoom(4, changes)
    room.pass(20)
    for (const node of range(0, 8)) room.sim.crash(node, null)
    room.heal()
    room.sim.restart(0)
    room.resume(0, 45)
  })
})

it('finishes a recovery whose call has gone out before the hold', () => {
  const room = anchoredRoom(9)
  for (const node of range(5, 8)) room.sim.crash(node, null)
  while (room.core(1).rounds.abstention === null) room.pass(0.005)
  hold(room, true)
  room.resume(1, 20)
})
