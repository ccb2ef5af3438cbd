/** @module-tag slow */
/** Tests the rules that save traffic in rooms of more than seven validators (R2). */
import { describe, expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { NO_AUTHORITY, createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const LINK_MS = 50

function simulate(overrides, script = () => undefined) {
  const scenario = createScenario('fault-free', {
    family: 'midnight',
    seed: 3,
    virtualMs: 30_000,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    taste: false,
    ...overrides
  })
  let bytes = 0
  const finals = []
  const simulation = new Simulation(
    scenario,
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF },
    {
      sent: ({ message }) => void (bytes += message.bytes.length),
      event(node, event, at) {
        if (event.kind === 'final') finals.push({ node, height: event.height, at })
      }
    }
  )
  script(simulation)
  simulation.runUntil(SIM_EPOCH_MS + scenario.virtualMs)
  const heights = simulation.nodes.map((_, index) => finals.findLast(({ node }) => node === index)?.height ?? 0)
  const delays = finals.map(({ height, at }) => at - simulation.checkers.timestampAt(height))
  return { heights, delays, bytesPerLinkAndBlock: bytes / heights[0] / (scenario.nodes * (scenario.nodes - 1)) }
}

describe('a large midnight room', () => {
  it('sends no more bytes per pair of nodes with 32 validators than with 10', () => {
    expect(simulate({ nodes: 32 }).bytesPerLinkAndBlock).toBeLessThanOrEqual(
      simulate({ nodes: 10 }).bytesPerLinkAndBlock
    )
  })

  it('finalises a block in three message delays', () => {
    const { delays } = simulate({ nodes: 16, latencyMs: [LINK_MS, LINK_MS], diskMs: [0, 0] })
    expect(delays.toSorted((a, b) => a - b)[delays.length >> 1]).toBe(3 * LINK_MS)
  })

  it.each([1, 2, 3])('builds few tentative blocks per height while it is split, and resumes (seed %i)', seed => {
    const [splitAt, healAt] = [SIM_EPOCH_MS + 10_000, SIM_EPOCH_MS + 55_000]
    let finalAtHeal = 0
    const { heights } = simulate({ nodes: 16, seed, virtualMs: 70_000, ...NO_AUTHORITY }, simulation => {
      simulation.runUntil(splitAt)
      simulation.partition([0, 1, 2, 3, 4, 5, 6, 7])
      simulation.runUntil(healAt)
      const { tree } = simulation.nodes[0].core
      // Skip the stalled round, in which all nodes proposed at once.
      const counts = []
      finalAtHeal = tree.final.height
      for (let height = finalAtHeal + 3; tree.at(height).length > 0; height++) counts.push(tree.at(height).length)
      expect(counts.length).toBeGreaterThan(5)
      expect(counts.reduce((sum: number, count: number) => sum + count)).toBeLessThan(2 * counts.length)
      simulation.heal('all')
    })
    expect(Math.min(...heights)).toBeGreaterThan(finalAtHeal + 5)
  })

  it.each([1, 2, 3])('keeps every node up to date when a fifth of all messages is lost (seed %i)', seed => {
    const virtualMs = 120_000
    const { heights } = simulate({ nodes: 10, seed, lossMilli: 200, virtualMs, healAtMs: virtualMs })
    expect(Math.min(...heights)).toBeGreaterThan(30)
  })
})
