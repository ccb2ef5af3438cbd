/** @module-tag slow */
import { expect, it } from 'vitest'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { createNodeFast, nodeFastSign } from '../../platform/crypto/nodeFast'
import { systemClock } from '../../platform/systemClock'
import { MODEL_VRF } from '../modelVrf'
import { shownScenario } from './shownScenario'
import { Stage } from './stage'

const START = { seed: 7, nodes: 5, family: 'midnight', blockIntervalMs: 4000, slotMs: 1200, latencyMs: [90, 320], speed: 1 }
const split = left => [{ kind: 'split', left }]
const each = (kind, nodes) => nodes.map(node => ({ kind, node }))
const HEAL = [{ kind: 'heal' }]

// Node 0 is the authority. After 300 seconds the tentative chain has reached its limit.
it.each([
  ['a 3|2 split with the authority among the three', split([0, 1, 2]), 40, HEAL],
  ['a long 3|2 split with the authority among the two', split([0, 1]), 300, HEAL],
  ['two nodes going offline', each('offline', [3, 4]), 150, each('online', [3])],
  ['the authority and another node going offline', each('offline', [0, 1]), 40, each('online', [1])],
  ['all nodes going offline', each('offline', [0, 1, 2, 3, 4]), 40, HEAL]
])('the practice room halts after %s, and then resumes', (_, faults, seconds, repairs) => {
  const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, cache: new VerificationCache() }
  const stage = new Stage(shownScenario(START).value, START, platform, systemClock)
  const { simulation } = stage
  const heightsAfter = (passed, nodes = simulation.nodes) => {
    simulation.runUntil(simulation.now + passed * 1000)
    return nodes.map(({ core }) => core.tree.final.height)
  }
  stage.rise()
  for (const fault of faults) stage.disturb(fault)
  const halted = heightsAfter(2)
  expect(heightsAfter(seconds)).toEqual(halted)
  for (const repair of repairs) stage.disturb(repair)
  const online = simulation.nodes.filter(node => node.online)
  expect(Math.min(...heightsAfter(40, online))).toBeGreaterThan(Math.max(...halted) + 2)
  stage.close()
})
