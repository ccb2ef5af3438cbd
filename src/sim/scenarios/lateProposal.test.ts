/** @module-tag slow */
/** Tests recovery (R14) in a round whose first block comes long after the round has stalled. */
import { expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

it('L8: validators that had no block to vote for stay in the set (censor attack, ten nodes, seed 1)', () => {
  // Three owners have registered large plots and have no miner. The others' proofs rarely count, so
  // the first block of a round usually waits for the lottery.
  const scenario = createScenario('fault-free', {
    family: 'spacetime',
    seed: 1,
    nodes: 10,
    byzantine: 3,
    plots: true,
    liarLeaves: 32_768,
    heartbeatTtl: 16,
    minCommittee: 4,
    transfersPerMinute: 0,
    socialPerMinute: 0
  })
  const stalls: number[] = []
  const sim = new Simulation(
    scenario,
    platform,
    {
      event(node, event) {
        if (node === 0 && event.kind === 'stalled') stalls.push(event.height)
      }
    },
    []
  )
  sim.runUntil(SIM_EPOCH_MS + 130_000)
  expect(stalls.length).toBeGreaterThan(1)
  expect(sim.checkers.height).toBeGreaterThanOrEqual(3)
  expect(sim.checkpoints).toBe(0)
  expect(sim.checkers.setAt(sim.checkers.height + 1)?.weights.size).toBe(10)
})
