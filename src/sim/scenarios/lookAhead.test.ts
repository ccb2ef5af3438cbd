/**
 * Rooms without recovery whose finality falls as far behind as the look-ahead allows (R9). Only the
 * fallback (R18) can make a block final there.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { Block } from '#core/schema'
import type { Scenario } from '../engine/scenario.ts'
import type { Fault } from '../faults/faultPlan.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

/** Opens a room without recovery, and records the heights at which validators use the fallback. */
function watchedRoom(nodes: number, changes: Partial<Scenario>, plan: Fault[] = []) {
  const room = defaultRoom(nodes, { recovery: 'none', ...changes }, plan)
  const fallbackHeights = new Set<number>()
  const watch = { onLock() {} }
  room.observer.sent = ({ message }) => {
    const { decoded } = message.reading
    if (!decoded.ok || decoded.value.kind !== 'fallback') return
    fallbackHeights.add(decoded.value.value.height)
    if (decoded.value.value.committed.length > 0) watch.onLock()
  }
  const everyNode = range(0, nodes - 1)
  const delayAll = (ms: number) => everyNode.forEach(node => room.sim.slow(node, ms))
  return { ...room, fallbackHeights, watch, everyNode, delayAll }
}

function slowRoom(nodes: number, delayMs: number, changes: Partial<Scenario>) {
  const room = watchedRoom(nodes, changes)
  room.join(range(1, nodes - 1))
  room.pass(30)
  room.delayAll(delayMs)
  return room
}

describe('a minute of long delays in an honest room (R18)', () => {
  const cases = [4, 7].flatMap(nodes => [1500, 3000, 5000].flatMap(ms => [1, 2].map(seed => ({ nodes, ms, seed }))))

  it.each(cases)('does not halt $nodes nodes with $ms ms of delay, seed $seed', ({ nodes, ms, seed }) => {
    const room = slowRoom(nodes, ms, { seed })
    room.pass(60)
    room.delayAll(0)
    room.pass(40)
    for (const node of room.everyNode) expect(room.growth(node, 4)).toBeGreaterThan(0)
  })
})

it('stores a whole branch with each vote, because a restart drops a block without its parent', () => {
  const room = slowRoom(4, 5000, {})
  let checked = 0
  for (let step = 0; step < 12; step++) {
    room.pass(5)
    for (const { store } of room.sim.nodes) {
      const { final, votes } = store.peek()!
      for (const { kind, hash } of votes) {
        if (kind === 'propose' || kind === 'rest') continue
        let block = store.block(hash)
        for (; block !== null && block.height > final.height + 1; checked++)
          block = store.block(toHex(Block.deserialize(block.bytes).header.parent))
        expect(block, `an ancestor of ${hash}`).not.toBeNull()
      }
    }
  }
  expect(checked).toBeGreaterThan(0)
})

describe('a room whose look-ahead runs out at the first round without finality (R18)', () => {
  const SHORTEST = { genesis: () => ({ epochLength: 1, lookahead: 1 }) }

  it.each(['chaos', 'midnight', 'spacetime', 'vision'])('finalises again after long delays in %s', family => {
    const room = slowRoom(4, 5000, { ...SHORTEST, family })
    expect(room.sim.genesis).toMatchObject({ epochLength: 1, lookahead: 1 })
    room.pass(90)
    room.delayAll(0)
    room.pass(40)
    // In vision, a node that hears its peers this late skips its turns, so few rounds end at all.
    if (family !== 'vision') expect(room.fallbackHeights.size).toBeGreaterThan(0)
    expect(room.growth(0, 20)).toBeGreaterThan(2)
  })

  it('finalises again if every validator restarts while some hold a lock', () => {
    const room = slowRoom(4, 5000, SHORTEST)
    let isLocked = false
    room.watch.onLock = () => (isLocked = true)
    for (let step = 0; step < 3000 && !isLocked; step++) room.pass(0.1)
    expect(isLocked).toBe(true)
    for (const node of room.everyNode) room.sim.crash(node, 1000, 'kept')
    room.delayAll(0)
    room.pass(40)
    expect(room.growth(0, 10)).toBeGreaterThan(2)
  })

  it.each([
    ['lateShow', 'midnight'],
    ['heldVote', 'midnight'],
    ['lateShow', 'vision']
  ] as const)('keeps finalising while two of seven validators attack with %s in %s', (lie, family) => {
    const plan = [5, 6].map((node): Fault => ({ kind: 'liar', node, lie, at: 0 }))
    const room = watchedRoom(7, { ...SHORTEST, family, visitors: false, byzantine: 2 }, plan)
    room.pass(120)
    expect(room.fallbackHeights.size).toBeGreaterThan(0)
    expect(room.growth(0, 60)).toBeGreaterThan(2)
  })
})
