/** Tests how the anchor gives up its seat and takes it back (R23). */
import { describe, expect, it } from 'vitest'
import { anchoredRoom } from '../testing/anchoredRoom'
import { range } from '../testing/defaultRoom'

/** The virtual seconds that a server allows for a handover before it stops. */
const HANDOVER_SECONDS = 12

/** Does what Ctrl-C does. */
function handOverAndStop(room) {
  room.handOver()
  room.secondsUntil(() => room.core(0).handover === 'done', HANDOVER_SECONDS)
  room.pass(1.5)
  room.sim.crash(0, null, 'kept')
}

const takeSeatBack = room => room.secondsUntil(() => room.core(1).rounds.isAnchorSeated, 20)

describe('a handover', () => {
  it.each([
    ['the default pace', {}],
    ['fast blocks', { blockIntervalMs: 200, slotMs: 400 }],
    ['slow blocks', { blockIntervalMs: 10_000 }],
    ['slow links', { latencyMs: [200, 500] }],
    ['chaos', { family: 'chaos' }],
    ['vision', { family: 'vision' }]
  ])('keeps every honest validator at any moment of a round, and so does the return (%s)', (_, changes) => {
    const room = anchoredRoom(6, changes)
    const intervalMs = room.sim.genesis.config.blockIntervalMs
    for (const share of [0, 0.02, 0.05, 0.1, 0.15, 0.3, 0.6, 0.95]) {
      const { rounds, tree } = room.core(0)
      room.sim.runUntil(rounds.dueAt(tree.final) + Math.round((1 + share) * intervalMs))
      handOverAndStop(room)
      expect(room.voters(1)).toBe(5)
      room.resume(1, 60)
      room.sim.restart(0)
      takeSeatBack(room)
      room.resume(0, 60)
      expect(room.voters(1)).toBe(6)
    }
  })

  it('succeeds although messages are lost', () => {
    const room = anchoredRoom(9)
    room.sim.setLoss(200)
    room.handOver()
    room.secondsUntil(() => room.core(0).handover === 'done', HANDOVER_SECONDS)
    room.resume(0, 30)
    room.sim.crash(0, null)
    room.resume(1, 30)
  })

  it('leaves out a validator that has just vanished', () => {
    const room = anchoredRoom(7)
    room.sim.crash(6, null)
    handOverAndStop(room)
    expect(room.voters(1)).toBe(5)
    room.resume(1, 20)
  })

  it('waits for a slow validator that it cannot do without', () => {
    const room = anchoredRoom(5)
    room.sim.nodes[4].frozenUntil = room.sim.now + 5500
    room.handOver()
    room.secondsUntil(() => room.core(0).handover === 'done', HANDOVER_SECONDS)
    expect([room.checkpoints.length, room.voters()]).toEqual([1, 4])
  })

  it.each([4, 5])('does not happen if only three of %i can take over, and the room continues', members => {
    const room = anchoredRoom(members)
    for (const node of range(4, members - 1)) room.sim.crash(node, null)
    room.handOver()
    room.secondsUntil(() => room.core(0).handover === 'too-few', HANDOVER_SECONDS)
    room.resume(1, 20)
    expect(room.core(1).rounds.isAnchorSeated).toBe(true)
  })

  it('works in a room with a committee', () => {
    const room = anchoredRoom(14, { committeeSize: 6 })
    room.handOver()
    room.secondsUntil(() => room.core(0).handover === 'done', HANDOVER_SECONDS)
    expect(room.growth(0, 40)).toBeGreaterThan(15)
    expect([room.core(0).rounds.isAnchorSeated, room.voters()]).toEqual([false, 6])
    room.handOver(false)
    takeSeatBack(room)
    expect(room.growth(0, 40)).toBeGreaterThan(15)
  })
})

describe('after a handover', () => {
  it('a server that is stopped again at any time after its return leaves a working room', { tags: 'costly' }, () => {
    const room = anchoredRoom(5)
    handOverAndStop(room)
    for (let seconds = 0; seconds <= 16; seconds += 0.7) {
      room.sim.restart(0)
      room.pass(seconds)
      handOverAndStop(room)
      expect(room.growth(1, 30)).toBeGreaterThan(10)
    }
  })

  it('a side with a quorum finalises, and the server cannot replace it', () => {
    const room = anchoredRoom(8)
    room.handOver()
    room.secondsUntil(() => room.core(0).handover === 'done', HANDOVER_SECONDS)
    room.resume(1, 10)
    const partition = room.sim.partition([0, 1, 2])
    room.handOver(false)
    room.pass(2)
    expect([room.growth(0, 40), room.growth(3, 20) > 0, room.checkpoints.length]).toEqual([0, true, 1])
    room.sim.heal(partition)
    room.secondsUntil(() => room.core(3).rounds.isAnchorSeated, 40)
  })

  it('the server takes its seat back from a room that has lost its quorum, if that is proven safe', () => {
    const room = anchoredRoom(7)
    handOverAndStop(room)
    room.resume(1, 10)
    for (const node of [5, 6]) room.sim.crash(node, null)
    room.pass(10)
    room.sim.restart(0)
    takeSeatBack(room)
    room.resume(1, 10)
  })
})
