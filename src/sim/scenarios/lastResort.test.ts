/**
 * Tests that a room keeps finalising when no remaining node meets the consensus family's conditions
 * for proposing (R1).
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

function createRoom(family: string, nodes: number): Simulation {
  return new Simulation(
    createScenario('fault-free', {
      seed: 1,
      family,
      nodes,
      heartbeatTtl: 16,
      transfersPerMinute: 0,
      socialPerMinute: 0
    }),
    platform
  )
}
const at = (seconds: number): number => SIM_EPOCH_MS + seconds * 1000
const finalHeightOf = ({ nodes }: Simulation): number => nodes.at(-1)!.core.tree.final.height

describe('fallback proposers when no node is eligible to propose (R1)', () => {
  it('in the chaos consensus family, the chain keeps finalising when the only block producer crashes and the other nodes form a quorum', () => {
    const simulation = createRoom('chaos', 4)
    simulation.runUntil(at(10))
    for (const nonProducer of [1, 2, 3]) simulation.submit(nonProducer, { kind: 'produce', on: false })
    simulation.runUntil(at(20))
    simulation.crash(0, null)
    const before = finalHeightOf(simulation)
    simulation.runUntil(at(80))
    expect(finalHeightOf(simulation)).toBeGreaterThan(before + 3)
  })

  it('in the vision consensus family, the chain keeps finalising when the room’s only member leaves and then rejoins', () => {
    const simulation = createRoom('vision', 1)
    simulation.runUntil(at(10))
    simulation.submit(0, { kind: 'leave' })
    simulation.runUntil(at(20))
    const before = finalHeightOf(simulation)
    simulation.submit(0, { kind: 'heartbeat' })
    simulation.runUntil(at(30))
    expect(finalHeightOf(simulation)).toBeGreaterThan(before + 3)
  })
})
