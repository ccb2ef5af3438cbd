/**
 * Tests that no crash, restore or failed write takes back a block that a node has reported as final.
 * The checkers compare every report (S1), so each schedule only has to let the room continue.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { RULES_VERSION, STATE_VERSION } from '#core/state/version'
import { defaultRoom } from '../testing/defaultRoom.ts'
import {
  DATA_LOSSES,
  failWrites,
  loseCheckpointInCrash,
  passUntil,
  roomWithBackup,
  votingRoom
} from '../testing/recoverySchedules.ts'

const WRITES = ['lost', 'torn', 'kept'] as const

describe('an automatic checkpoint (R14)', () => {
  it.each(WRITES)('leaves the room one chain if the authority crashes while it is written (%s)', writes => {
    const room = loseCheckpointInCrash({}, writes)
    for (const node of [0, 1, 2, 3]) expect(room.growth(node, 6)).toBeGreaterThan(0)
  })

  it.each(Object.entries(DATA_LOSSES))('is not replaced if the only node that has it %s', (_, lose) => {
    const room = roomWithBackup()
    room.leave([1, 2])
    room.sim.crash(3, null)
    passUntil(room, () => room.checkpoints.length > 0)
    room.sim.crash(0, null, 'lost')
    lose(room.sim.nodes[0]!.store)
    room.sim.checkers.recordStorageLoss(0)
    room.join([0, 1, 2, 3])
    room.pass(90)
    expect(room.checkpoints).toHaveLength(1)
  })

  it('takes effect only once a failing store has confirmed it', () => {
    const room = votingRoom(4)
    const repair = failWrites(room, 0, () => room.core(0).rounds.isSuspended)
    for (const node of [2, 3]) room.sim.crash(node, null)
    room.pass(3)
    expect(room.growth(0, 30)).toBe(0)
    expect([room.core(0).rounds.isSuspended, room.checkpoints]).toEqual([true, []])
    repair()
    expect(room.growth(1, 20)).toBeGreaterThan(5)
    expect(room.checkpoints).toHaveLength(1)
  })
})

describe.each([STATE_VERSION, RULES_VERSION])('a forced restart under rules %i', rules => {
  function pausedRoom() {
    const room = defaultRoom(5, { rules, visitors: false })
    room.pass(10)
    for (const node of [1, 2, 3, 4]) room.sim.crash(node, null)
    room.pass(30)
    return room
  }

  it('is neither reported nor answered before it is stored, and then survives a power cut', () => {
    const room = pausedRoom()
    const [before, head] = [room.height(0), room.core(0).head()]
    expect(head.height).toBeGreaterThan(before)
    const force = () => room.sim.give(0, { type: 'submit', intent: { kind: 'reanchor' } })
    expect([force(), room.height(0)]).toEqual([null, before])
    expect(force()).toMatchObject({ code: 'duplicate' })
    passUntil(room, () => room.height(0) > before)
    room.sim.crash(0, null, 'lost')
    room.join([0])
    expect(room.core(0).tree.final.hash).toBe(head.hash)
    expect(room.growth(0, 30)).toBeGreaterThan(2)
  })

  it('lets the old validators continue if a power cut loses it', () => {
    const room = pausedRoom()
    room.sim.submit(0, { kind: 'reanchor' })
    room.sim.crash(0, null, 'lost')
    room.join([1, 2, 3, 4])
    room.pass(20)
    room.join([0])
    expect(room.growth(0, 20)).toBeGreaterThan(10)
  })
})

describe('a block that a node’s own unsent vote makes final', () => {
  it.each([
    ['a sole validator', 1],
    ['one of three remaining validators of four', 4]
  ])('stays final if %s loses its commit in a power cut', (_, size) => {
    const room = size === 1 ? defaultRoom(1) : votingRoom(size)
    if (size > 1) room.sim.crash(3, null)
    // The others' votes arrive first, so this node's own vote completes the quorum.
    room.sim.scenario.diskMs = [300, 300]
    room.pass(3)
    for (let crash = 0; crash < 5; crash++) {
      const before = room.height(0)
      passUntil(room, () => room.height(0) > before)
      const { height, hash } = room.core(0).tree.final
      room.sim.crash(0, null, 'lost')
      room.join([0])
      passUntil(room, () => room.height(0) >= height)
      expect(room.sim.checkers.hashAt(height)).toBe(hash)
    }
  })
})
