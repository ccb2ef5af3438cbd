/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { LightCrowd } from './lightCrowd.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { Random } from '../engine/random.ts'
import { FAULT_FREE, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

function crowd(change: Partial<Scenario> & { seed: number }, lights: number, byzantineServers: number[]) {
  const simulation = new Simulation(createScenario('standard', { nodes: 4, byzantine: 0, ...change }), platform)
  return {
    simulation,
    crowd: new LightCrowd(
      simulation,
      lights,
      new Set(byzantineServers),
      check => verifier.verify(check),
      new Random(change.seed, 9)
    )
  }
}

describe('light nodes in the simulator', () => {
  it.each([1, 2, 3])(
    'accept only finalised data when three of four peers forge replies and every kind of fault is injected (seed %i)',
    seed => {
      const { simulation, crowd: lights } = crowd(
        { seed, byzantine: 1, virtualMs: 240_000, healAtMs: 90_000 },
        3,
        [0, 1, 3]
      )
      lights.runUntil(SIM_EPOCH_MS + 130_000)
      const final = Math.max(...simulation.nodes.map(({ core }) => core.tree.final.height))
      const report = lights.runUntil(SIM_EPOCH_MS + 240_000)
      expect(report.wrong).toEqual([])
      expect(report.forgedReplies).toBeGreaterThan(30)
      expect(report.heads).toBeGreaterThan(20)
      expect(report.values).toBeGreaterThan(20)
      // A light node asks peers at random, so it may go a minute without an honest answer.
      for (const { core } of lights.lights) expect(core.head.height).toBeGreaterThan(final)
    }
  )

  it.each([500, 2000])('never trail the newest final block by more than three blocks of %i ms', blockIntervalMs => {
    const { simulation, crowd: lights } = crowd({ seed: 6, ...FAULT_FREE, blockIntervalMs, virtualMs: 600_000 }, 2, [])
    const finalHeight = () => Math.max(...simulation.nodes.map(({ core }) => core.tree.final.height))
    // The light nodes first have to find their peers.
    lights.runUntil(SIM_EPOCH_MS + 5000)
    const lags: number[] = []
    while (simulation.now < SIM_EPOCH_MS + 5000 + 60 * blockIntervalMs) {
      lights.runUntil(simulation.now + 250)
      lags.push(...lights.lights.map(({ core }) => finalHeight() - core.head.height))
    }
    expect(finalHeight()).toBeGreaterThan(30)
    expect(Math.max(...lags)).toBeLessThanOrEqual(3)
  })

  it('follow a room through at least ten validator set changes', () => {
    const change = {
      seed: 5,
      ...FAULT_FREE,
      nodes: 6,
      heartbeatTtl: 8,
      minCommittee: 2,
      epochLength: 2,
      lookahead: 1,
      virtualMs: 600_000
    }
    const { simulation, crowd: lights } = crowd(change, 2, [2])
    // Three nodes take turns going offline, so that the validator set changes every few epochs.
    for (let round = 0; round < 12; round++) {
      const asleep = 3 + (round % 3)
      simulation.crash(asleep, 20_000, 'kept')
      lights.runUntil(simulation.now + 25_000)
    }
    expect(lights.report.wrong).toEqual([])
    expect(lights.report.changes).toBeGreaterThanOrEqual(10)
  })

  it('do not change the full nodes’ event log when they are added to a run', () => {
    const change = { seed: 4, virtualMs: 60_000, healAtMs: 40_000 }
    const alone = new Simulation(createScenario('standard', { nodes: 4, byzantine: 0, ...change }), platform)
    alone.runUntil(SIM_EPOCH_MS + 60_000)
    const { simulation, crowd: lights } = crowd(change, 2, [1])
    lights.runUntil(SIM_EPOCH_MS + 60_000)
    expect(simulation.result().logHash).toBe(alone.result().logHash)
  })
})
