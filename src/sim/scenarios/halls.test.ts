/** @module-tag slow */
/** Tests crowded rooms (R20) on real nodes. The checkers verify every election on the way. */
import { describe, expect, it } from 'vitest'
import { playgroundConfig } from '#core/chain/genesis'
import { FAMILIES } from '#core/families/registry'
import { seatingOf } from '#core/state/seating'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { hallRun } from '../testing/halls.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

function runHall(options) {
  const { scenario, plan } = hallRun(options)
  const simulation = new Simulation(scenario, platform, {}, plan)
  new LightArrivals(simulation).runUntil(SIM_EPOCH_MS + scenario.virtualMs)
  simulation.run()
  expect(simulation.isOutOfBound).toBe(false)
  return simulation
}

function crowdedRoom(nodes, committeeSize) {
  const room = defaultRoom(nodes, { committeeSize, keepsSeats: true, pauseLimitMs: 30_000 })
  room.join(range(1, nodes - 1))
  room.pass(30)
  return { ...room, state: () => room.sim.checkers.newestState }
}

describe('a lecture hall', () => {
  it('carries 300 members, 30 of them Byzantine, through arrivals, departures and partitions', () => {
    const { checkers } = runHall({ seed: 2, nodes: 300, virtualMs: 180_000 })
    expect(seatingOf(checkers.newestState).members).toBeGreaterThan(200)
    expect(checkers.newestState.currentSet.weights.size).toBe(32)
    expect(checkers.committee.retired.size).toBeGreaterThan(5)
  })

  it('keeps its pace while one member more than fits comes and goes', () => {
    const room = crowdedRoom(6, 5)
    const start = room.height(0)
    for (const node of [5, 1, 2, 3, 4]) {
      expect(seatingOf(room.state())).not.toBeNull()
      room.leave([node], 9700)
      room.pass(8)
      expect(seatingOf(room.state())).toBeNull()
      room.pass(11.7)
    }
    expect(room.height(0) - start).toBeGreaterThanOrEqual(45)
    expect(room.checkpoints).toEqual([])
  })

  it('keeps rotating while the authority changes the family', () => {
    const room = crowdedRoom(9, 4)
    for (const { id, defaultConfig } of FAMILIES.toReversed()) {
      const { seatChanges } = room.sim.checkers.committee
      room.sim.submit(0, { kind: 'configure', config: playgroundConfig(defaultConfig(0)) })
      room.pass(50)
      expect(room.state().config.family).toBe(id)
      expect(room.sim.checkers.committee.seatChanges - seatChanges).toBeGreaterThan(2)
    }
    room.sim.checkEndOfRun()
    expect(room.checkpoints).toEqual([])
  })

  it('seats a member that has caught up from a snapshot', () => {
    const room = defaultRoom(7, { committeeSize: 4, keepsSeats: true })
    room.join(range(1, 5))
    room.pass(290)
    const finals = []
    room.observer.event = (node, { kind, height }) => node === 6 && kind === 'final' && finals.push(height)
    room.join([6])
    room.pass(60)
    expect(finals[0], 'the first block that it executed').toBeGreaterThan(128)
    expect(room.sim.checkers.newestState.agent(room.core(6).publicKey).blocksMade).toBeGreaterThan(0)
  })
})
