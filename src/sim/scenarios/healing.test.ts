/** @module-tag slow */
/** Tests that a room whose links return one by one heals by voting, without a recovery (R14). */
import { describe, expect, it } from 'vitest'
import { decodeMessage, messageBytes } from '#core/encoding/wire'
import { NO_AUTHORITY } from '../engine/scenario.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { passUntil, PROVEN } from '../testing/recoverySchedules.ts'

const SPLIT_AT_MS = 30_000

/**
 * Splits five students into halves while the server's node is suspended, as a class does. Each
 * student's links return `delays` seconds after the split ends, or never if the delay is null.
 */
function healAfterSplit(splitSeconds: number, delays: readonly (number | null)[], seed: number, changes = PROVEN) {
  const endsAt = SPLIT_AT_MS + 1000 * splitSeconds
  const room = defaultRoom(6, { seed, ...changes }, [{ kind: 'sleep', node: 0, at: SPLIT_AT_MS, until: endsAt }])
  const start = room.sim.now
  room.join(range(1, 5))
  room.sim.runUntil(start + SPLIT_AT_MS)
  expect(room.core(0).presence(room.sim.now).validators).toBe(6)
  const halves = room.sim.partition([1, 2])
  room.sim.runUntil(start + endsAt - 1)
  const returns = delays.map((delay, i) => ({ delay, link: room.sim.partition([i + 1]) }))
  room.sim.heal(halves)
  for (const { delay, link } of returns.filter(({ delay }) => delay !== null).sort((a, b) => a.delay! - b.delay!)) {
    room.sim.runUntil(start + endsAt + 1000 * delay!)
    room.sim.heal(link)
  }
  return room
}

describe('a split of six validators without an anchor', () => {
  it.each([
    [30, [2, 9, 10, 11, 12], 1],
    [30, [12, 12, 13, 14, 15], 2],
    [30, [8, 8, 8, 8, 8], 3],
    [45, [1, 6, 11, 16, 21], 4],
    [10, [3, 10, 5, 10, 12], 5],
    [5, [1, 5, 5, 6, 6], 6],
    [7, [0, 5, 5, 6, 6], 7]
  ])('that lasts %i s heals without a checkpoint if the links return after %j s', (seconds, delays, seed) => {
    const room = healAfterSplit(seconds, delays, seed)
    expect(room.growth(0, 15)).toBeGreaterThan(3)
    expect(room.checkpoints).toEqual([])
  })

  it('ends in a recovery that keeps the validators who returned, if two never do', () => {
    const room = healAfterSplit(30, [2, 9, null, 12, null], 1)
    for (let second = 0; second < 20 && room.checkpoints.length === 0; second++) room.pass(1)
    expect(room.checkpoints).toHaveLength(1)
    expect(room.core(0).presence(room.sim.now).validators).toBe(4)
  })

  it('ends in a recovery although a validator keeps losing its link and returning', () => {
    const room = healAfterSplit(30, [2, 2, null, null, null], 1)
    for (let cycle = 0; cycle < 4; cycle++) {
      const link = room.sim.partition([2])
      room.pass(5.5)
      room.sim.heal(link)
      room.pass(2.5)
    }
    expect(room.checkpoints).toHaveLength(1)
  })
})

it('an anchor that hears nobody after a split resumes alone, and seats everyone again when the links return', () => {
  const room = healAfterSplit(30, [12, 12, 13, 14, 15], 2, {})
  expect(room.checkpoints).toHaveLength(1)
  passUntil(room, () => room.core(0).presence(room.sim.now).validators === 6, 40)
  expect(room.growth(1, 10)).toBeGreaterThan(3)
})

it('L1: a returning validator gets a whole tentative chain, which becomes final at once', () => {
  const room = defaultRoom(4, { family: 'vision', visitors: false, ...NO_AUTHORITY })
  room.pass(6)
  for (const node of [2, 3]) room.sim.crash(node, null, 'kept')
  room.pass(120)
  const tip = room.core(0).head()
  expect(tip.height - room.height(0)).toBeGreaterThan(32)
  room.join([2])
  // Once the stall ends, the head falls back to the notarised block. Replies must still go beyond it.
  passUntil(room, () => room.core(0).head().height < tip.height, 8)
  const { height } = room.core(0).head()
  const message = { kind: 'roundsRequest', value: { from: height } }
  const effects = room.core(0).handle({ type: 'request', id: 1, from: '3', message }, room.core(0).localNow)
  const reply = decodeMessage(messageBytes(effects.find(({ type }) => type === 'reply').message), ['roundsReply'])
  expect(Math.max(...reply.value.value.announces.map(({ header }) => header.height))).toBeGreaterThan(height + 10)
  room.pass(8)
  expect(room.sim.checkers.hashAt(tip.height)).toBe(tip.hash)
  expect(room.height(2)).toBeGreaterThanOrEqual(tip.height)
})
