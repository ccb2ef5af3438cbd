/**
 * Tests that a passing delay, which makes the others' clocks appear late, leaves no lasting error in room time.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

it('returns to a correct clock when the messages are fast again', () => {
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed: 1,
      nodes: 4,
      latencyMs: [40, 50],
      clockOffsetMs: 1,
      transfersPerMinute: 0,
      socialPerMinute: 0
    }),
    {
      fastVerify: createNodeFastVerifier(),
      fastSign: nodeFastSign,
      vrf: MODEL_VRF,
      trustOwn: true,
      cache: new VerificationCache()
    }
  )
  const { core } = simulation.nodes[3]!

  simulation.network.slow(3, 275)
  simulation.runUntil(SIM_EPOCH_MS + 20_000)
  expect(core.roomTime(0), 'the node takes the delay for an error of its clock').toBeLessThan(-300)

  simulation.network.slow(3, 0)
  simulation.runUntil(SIM_EPOCH_MS + 30_000)
  expect(core.roomTime(0)).toBe(0)
})
