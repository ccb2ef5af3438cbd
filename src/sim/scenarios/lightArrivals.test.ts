/**
 * L8: a light node never becomes a validator, however many arrive and whatever the network does.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import { toHex } from '#core/encoding/bytes'
import { nameToBytes } from '#core/names'
import { AGENT_LEFT } from '#core/schema'
import { hasLightMark } from '#core/transactions/lightMark'
import { signLightRegistration } from '#core/transactions/lightRegistration'
import type { Input } from '#node/base/messages'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'

/** A default room with `tabs` full nodes beside the server. From 20 s on, a crowd arrives within 5 s. */
function crowdedRoom(tabs: number, crowd: number, stayMs: (index: number) => number, plan: FaultPlan = []) {
  const room = defaultRoom(1 + tabs, {}, plan)
  const visits = range(0, crowd - 1).map(index => {
    const at = 20_000 + Math.floor((5000 * index) / crowd)
    return { at, until: at + stayMs(index), home: index % (1 + tabs) }
  })
  const lightNodes = new LightArrivals(room.sim, visits)
  room.join(range(1, tabs))
  return {
    ...room,
    run: (seconds: number): void => lightNodes.runUntil(room.sim.now + 1000 * seconds),
    /** The status of each light node that is registered in the server's final state. */
    statuses: (): number[] =>
      room
        .core(0)
        .tree.final.state!.agents()
        .flatMap(({ publicKey, status }) => (lightNodes.keys.has(toHex(publicKey)) ? [status] : []))
  }
}

const allLeft = (count: number): number[] => Array.from({ length: count }, () => AGENT_LEFT)

describe('L8: a crowd of light nodes', () => {
  it.each([
    [0, 60],
    [4, 60],
    [0, 600]
  ])('registers without entering a validator set (%i full tabs, %i light nodes)', (tabs, crowd) => {
    // Of a large crowd, the last find the mempool full and must stay to try again.
    const room = crowdedRoom(tabs, crowd, index => (index < 400 ? 3000 : 20_000))
    room.run(60)
    expect(room.statuses()).toEqual(allLeft(crowd))
    expect(room.height(0)).toBeGreaterThan(25)
    expect(room.checkpoints).toEqual([])
  })

  it('stays out of the sets when blocks and mempools are full', () => {
    const room = crowdedRoom(0, 60, () => 80_000)
    room.sim.give(0, { type: 'configure', config: { ...DEFAULT_CONFIG, maxTransactions: 7 } })
    room.run(100)
    expect(room.statuses()).toEqual(allLeft(60))
  })

  it('stays out of the sets when messages are lost and tabs close while they register', () => {
    const loss: FaultPlan = [{ kind: 'loss', milli: 200, at: 19_000, until: 30_000 }]
    const room = crowdedRoom(4, 100, index => 200 + 30 * index, loss)
    room.run(70)
    expect(new Set(room.statuses())).toEqual(new Set([AGENT_LEFT]))
    expect(room.statuses().length).toBeLessThan(100)
    // A registration whose leave was lost does not wait in a mempool for ever.
    for (const node of range(0, 4))
      expect(
        room
          .core(node)
          .mempool.ordered()
          .filter(({ nonce }) => nonce === 0)
      ).toEqual([])
  })

  it('registers after a partition and a restart of the server that outlast many blocks', () => {
    const room = crowdedRoom(4, 20, () => 100_000, [
      { kind: 'partition', left: [4], oneWay: false, at: 21_000, until: 70_000 },
      { kind: 'crash', node: 0, writes: 'torn', at: 22_000, until: 30_000 }
    ])
    room.run(110)
    expect(room.statuses()).toEqual(allLeft(20))
  })
})

it.each([
  ['its registration is final', 2, 10],
  ['only its registration has reached the server', 1, 0]
])('a light tab that switches to a full node when %s loses its mark and votes', (_, sent, seconds) => {
  const room = defaultRoom(4)
  const { signer } = room.sim.nodes[3]!
  room.join([1, 2])
  room.pass(10)
  for (const value of signLightRegistration(room.sim.rules.networkId, nameToBytes('Phone'), signer).slice(0, sent))
    room.sim.give(0, { type: 'gossip', from: '3', message: { kind: 'transaction', value } } as Extract<
      Input,
      { type: 'gossip' }
    >)
  room.pass(seconds)
  room.join([3])
  room.pass(40)
  expect(hasLightMark(room.core(0).agent(signer.publicKey)!)).toBe(false)
  expect(room.core(0).rounds.setAt(room.height(0) + 1)!.total).toBe(4)
  // Without one of the others, every quorum needs this tab.
  room.sim.crash(1, null)
  expect(room.growth(0, 12)).toBeGreaterThan(2)
  expect(room.checkpoints).toEqual([])
})
