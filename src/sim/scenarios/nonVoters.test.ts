/**
 * R19: the authority recovers a room whose validators left before their first turn to vote.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import type { Transaction } from '#core/schema'
import { compose, signerAt } from '#core/testing/network'
import { TX_LEAVE } from '#core/transactions/dispatcher'
import type { Input } from '#node/base/messages'
import type { Scenario } from '../engine/scenario.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

/** The last block of an epoch. Agents that register in it vote from `FIRST_ROUND`. */
const REGISTERED_AT = 12
const FIRST_ROUND = 17

function openRoom(nodes: number, changes: Partial<Scenario> = {}) {
  const room = defaultRoom(nodes, changes)
  return {
    ...room,
    reach(height: number): void {
      for (let step = 0; step < 2000 && room.height(0) < height; step++) room.pass(0.1)
      expect(room.height(0)).toBe(height)
    },
    gossip(transactions: readonly Transaction[]): void {
      for (const { index, online } of room.sim.nodes)
        for (const value of online ? transactions : [])
          room.sim.give(index, { type: 'gossip', from: '0', message: { kind: 'transaction', value } } as Extract<
            Input,
            { type: 'gossip' }
          >)
    }
  }
}

/** Puts light nodes of an earlier release into the set, with the leave one block after the registration. */
function haltedRoom(tabs: number, lightNodes: number, changes: Partial<Scenario> = {}, leaves = lightNodes) {
  const room = openRoom(1 + tabs, changes)
  const { networkId } = room.sim.rules
  const signers = range(1, lightNodes).map(signerAt)
  room.join(range(1, tabs))
  room.reach(REGISTERED_AT - 1)
  room.gossip(signers.map(signer => compose.register(networkId, signer, 'Phone')))
  room.reach(REGISTERED_AT)
  room.gossip(signers.slice(0, leaves).map(signer => compose.leave(networkId, signer, 1)))
  room.reach(FIRST_ROUND - 1)
  expect(room.core(0).rounds.setAt(FIRST_ROUND)!.total).toBe(1 + tabs + lightNodes)
  return room
}

describe('R19: a room whose set is blocked by light nodes', () => {
  it.each([
    ['midnight', 0, 3],
    ['midnight', 0, 30],
    ['midnight', 3, 9],
    ['chaos', 0, 3],
    ['spacetime', 0, 3],
    ['vision', 0, 3]
  ])('recovers with one checkpoint (%s, %i full tabs, %i light nodes)', (family, tabs, lightNodes) => {
    const room = haltedRoom(tabs, lightNodes, { family })
    room.pass(40)
    expect(room.checkpoints).toHaveLength(1)
    expect(room.growth(tabs, 20)).toBeGreaterThan(5)
    expect(room.core(0).rounds.setAt(room.height(0) + 1)!.total).toBe(1 + tabs)
  })

  it('recovers with proven recovery, and after the authority has been away for an hour', () => {
    const room = haltedRoom(0, 3, { recovery: 'proven' })
    room.sim.crash(0, 3_600_000, 'kept')
    room.pass(3630)
    expect(room.checkpoints).toHaveLength(1)
    expect(room.growth(0, 20)).toBeGreaterThan(5)
  })

  it.each<[string, Partial<Scenario>, number]>([
    ['recovery is switched off', { recovery: 'none' }, 3],
    ['most of them have not left, and so may be full nodes beyond a partition', { recovery: 'proven' }, 1]
  ])('stays paused if %s', (_, changes, leaves) => {
    const room = haltedRoom(0, 3, changes, leaves)
    expect(room.growth(0, 90)).toBe(0)
  })
})

describe('R19: full nodes that left before their first turn to vote', () => {
  const tabs = [1, 2, 3]

  /** The tabs leave without a goodbye and return at once, but their heartbeats do not reach the server. */
  function returnedTabs() {
    const room = openRoom(4)
    room.reach(REGISTERED_AT - 1)
    room.join(tabs)
    room.reach(REGISTERED_AT)
    for (const tab of tabs) room.sim.submit(tab, { kind: 'compose', transaction: TX_LEAVE, payload: new Uint8Array(0) })
    room.pass(0.5)
    const oneWay = room.sim.partition(tabs, true)
    room.reach(FIRST_ROUND - 1)
    room.pass(0.5)
    expect(tabs.map(room.height)).toEqual([16, 16, 16])
    expect(room.core(1).rounds.setAt(FIRST_ROUND)!.total).toBe(4)
    return { ...room, oneWay }
  }

  it('finalise nothing beyond a partition while the authority recovers, and rejoin afterwards', () => {
    const room = returnedTabs()
    room.sim.partition(tabs)
    expect(room.growth(1, 40)).toBe(0)
    expect(room.checkpoints).toHaveLength(1)
    room.sim.heal('all')
    room.pass(40)
    expect(room.growth(1, 20)).toBeGreaterThan(5)
    expect(room.core(0).rounds.setAt(room.height(0) + 1)!.total).toBe(4)
  })

  it('answer the call if they are connected, so that the room continues', () => {
    const room = returnedTabs()
    room.sim.heal(room.oneWay)
    room.pass(40)
    expect(room.growth(1, 20)).toBeGreaterThan(5)
  })
})
