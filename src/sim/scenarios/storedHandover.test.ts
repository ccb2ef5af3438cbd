/** Tests that an anchor keeps its seat, and takes it back in a room that release 0.10.0 handed over (R23). */
import { describe, expect, it } from 'vitest'
import { anchoredRoom, handOver } from '../testing/anchoredRoom.ts'
import { range } from '../testing/defaultRoom.ts'

function handedOverRoom(members, changes = {}) {
  const room = anchoredRoom(members, changes)
  handOver(room)
  room.pass(1.5)
  room.sim.crash(0, null, 'kept')
  room.resume(1, 60)
  expect(room.core(1).rounds.isAnchorSeated).toBe(false)
  return room
}

const takeSeatBack = (room, seconds = 30) => room.secondsUntil(() => room.core(1).rounds.isAnchorSeated, seconds)

it('an anchor that is told to step aside keeps its seat, and resumes alone the next morning', () => {
  const room = anchoredRoom(5)
  const students = range(1, 4)
  room.sim.give(0, { type: 'stepAside', isAside: true })
  room.pass(15)
  room.sim.crash(0, null, 'kept')
  room.pass(10)
  room.leave(students)
  room.pass(12 * 3600)
  room.sim.restart(0)
  room.resume(0, 30)
  room.join(students)
  room.secondsUntil(() => students.every(node => room.voters(node) === 5 && room.height(node) === room.height(0)), 60)
  expect(
    students.filter(node =>
      room
        .core(node)
        .peers.all()
        .some(peer => peer.conflicts)
    )
  ).toEqual([])
})

describe('the server of a room that was handed over', { tags: 'slow' }, () => {
  it.each([
    ['the default pace', {}],
    ['slow blocks', { blockIntervalMs: 10_000 }],
    ['slow links', { latencyMs: [200, 500] }],
    ['chaos', { family: 'chaos' }],
    ['vision', { family: 'vision' }]
  ])('takes its seat back at any moment of a round, and keeps every validator (%s)', (_, changes) => {
    for (const share of [0, 0.05, 0.3, 0.95]) {
      const room = handedOverRoom(6, changes)
      const { genesis, rounds, tree } = room.core(1)
      room.sim.runUntil(rounds.dueAt(tree.final) + Math.round((1 + share) * genesis.config.blockIntervalMs))
      room.sim.restart(0)
      takeSeatBack(room)
      room.resume(0, 60)
      expect(room.voters(1)).toBe(6)
    }
  })

  it('takes it back from a room whose rounds follow each other without a gap', () => {
    const room = handedOverRoom(6, { blockIntervalMs: 200, slotMs: 400, latencyMs: [5, 20] })
    for (const node of range(0, 5)) room.sim.slow(node, 40)
    room.pass(5)
    room.sim.restart(0)
    takeSeatBack(room)
    room.resume(0, 60)
    expect(room.voters(1)).toBe(6)
  })

  it('takes it back although messages are lost', () => {
    const room = handedOverRoom(9)
    room.sim.setLoss(200)
    room.sim.restart(0)
    takeSeatBack(room, 60)
    room.resume(0, 30)
  })

  it('takes it back in a room with a committee', () => {
    const room = handedOverRoom(14, { committeeSize: 6 })
    room.sim.restart(0)
    room.secondsUntil(() => room.core(0).rounds.isAnchorSeated, 30)
    expect(room.growth(0, 40)).toBeGreaterThan(15)
  })

  it('cannot replace a side that has a quorum', () => {
    const room = handedOverRoom(8)
    const partition = room.sim.partition([0, 1, 2])
    room.sim.restart(0)
    room.pass(10)
    expect([room.growth(0, 40), room.growth(3, 20) > 0, room.checkpoints.length]).toEqual([0, true, 1])
    room.sim.heal(partition)
    takeSeatBack(room, 40)
  })

  it('takes it back from a room that has lost its quorum, if that is proven safe', () => {
    const room = handedOverRoom(7)
    for (const node of [5, 6]) room.sim.crash(node, null)
    room.pass(10)
    room.sim.restart(0)
    takeSeatBack(room)
    room.resume(1, 10)
  })

  it('waits while its validators are away, and takes it back once they return', () => {
    const room = handedOverRoom(5)
    const students = range(1, 4)
    for (const node of students) room.sim.crash(node, null, 'kept')
    room.pass(3600)
    room.sim.restart(0)
    expect(room.growth(0, 60)).toBe(0)
    room.join(students)
    takeSeatBack(room, 60)
    room.resume(0, 20)
  })
})
