/** @module-tag slow */
import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { systemClock } from '#platform/systemClock'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { demoScenario } from './demoScenario.ts'
import { SimPlayer } from './simPlayer.ts'

const START = {
  seed: 7,
  nodes: 5,
  family: 'midnight',
  blockIntervalMs: 4000,
  slotMs: 1200,
  latencyMs: [90, 320],
  speed: 1
}
const split = left => [{ kind: 'split', left }]
const each = (kind, nodes) => nodes.map(node => ({ kind, node }))
const HEAL = [{ kind: 'heal' }]

// Node 0 is the authority. After 300 seconds without a quorum, the chain of unfinalised blocks has
// reached its maximum length.
it.each([
  ['a 3|2 split with the authority among the three', split([0, 1, 2]), 40, HEAL],
  ['a long 3|2 split with the authority among the two', split([0, 1]), 300, HEAL],
  ['two nodes going offline', each('offline', [3, 4]), 150, each('online', [3])],
  ['the authority and another node going offline', each('offline', [0, 1]), 40, each('online', [1])],
  ['all nodes going offline', each('offline', [0, 1, 2, 3, 4]), 40, HEAL]
])(
  'the simulated practice room stops finalising after %s, and resumes once a quorum is restored',
  (_, faults, seconds, repairs) => {
    const platform = {
      fastVerify: createNodeFastVerifier(),
      fastSign: nodeFastSign,
      vrf: MODEL_VRF,
      trustOwn: true,
      cache: new VerificationCache()
    }
    const player = new SimPlayer(demoScenario(START).value, START, platform, systemClock)
    const { simulation } = player
    const heightsAfter = (passed, nodes = simulation.nodes) => {
      simulation.runUntil(simulation.now + passed * 1000)
      return nodes.map(({ core }) => core.tree.final.height)
    }
    player.warmUp()
    for (const fault of faults) player.injectFault(fault)
    const halted = heightsAfter(2)
    expect(heightsAfter(seconds)).toEqual(halted)
    for (const repair of repairs) player.injectFault(repair)
    const online = simulation.nodes.filter(node => node.online)
    expect(Math.min(...heightsAfter(40, online))).toBeGreaterThan(Math.max(...halted) + 2)
    player.close()
  }
)
