/** @module-tag slow */
/**
 * Tests switching a running chain of the midnight consensus family through its three modes, on real
 * nodes. At first a single leader proposes. Next all nodes propose, and the leader's block ranks
 * first. Finally all nodes propose, and a lottery ranks their blocks.
 */
import { describe, expect, it } from 'vitest'
import { midnight } from '#core/families/midnight/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const modeOf = (name: string) => midnight.modes.indexOf(name)
const [LEADER, VRF, LOWEST_HASH] = ['leader', 'vrf', 'lowestHash'].map(modeOf) as [number, number, number]

describe('switching a running chain of the midnight family from a single leader to parallel proposals in two steps', () => {
  const rooms = [
    ['with four honest nodes', 0],
    ['with one equivocating node', 1]
  ] as const
  it.each(rooms)('a room %s changes its proposer selection at an epoch boundary without stalling', (_, byzantine) => {
    /**
     * The variant (mode) of the midnight family that is in force after each final height.
     * `proposers` holds the nodes that proposed at each height.
     */
    const modes = new Map<number, number>()
    const proposers = new Map<number, Set<number>>()
    const simulation: Simulation = new Simulation(
      createScenario('fault-free', {
        family: 'midnight',
        mode: LEADER,
        nodes: 4,
        byzantine,
        liars: ['equivocate'],
        seed: 3,
        virtualMs: 400_000,
        blockIntervalMs: 2000
      }),
      platform,
      {
        event(node, event) {
          const { final } = simulation.nodes[node]!.core.tree
          if (event.kind === 'final') modes.set(final.height, final.state!.config.mode)
          if (event.kind === 'proposed')
            proposers.set(event.height, (proposers.get(event.height) ?? new Set()).add(node))
        }
      }
    )
    const honest = simulation.nodes.filter(node => simulation.isHonest(node))
    const founder = honest[0]!.index
    const runToSecond = (seconds: number) => simulation.runUntil(SIM_EPOCH_MS + seconds * 1000)
    runToSecond(30)
    simulation.submit(founder, { kind: 'configure', config: playgroundConfig(midnight.defaultConfig(VRF)) })
    runToSecond(130)
    simulation.submit(founder, { kind: 'configure', config: playgroundConfig(midnight.defaultConfig(LOWEST_HASH)) })
    runToSecond(300)
    simulation.checkEndOfRun()

    const heights = [...modes.keys()].sort((a, b) => a - b)
    const changes = heights.filter((height, i) => i > 0 && modes.get(height) !== modes.get(heights[i - 1]!))
    expect([modes.get(heights[0]!), ...changes.map(height => modes.get(height))]).toEqual([LEADER, VRF, LOWEST_HASH])
    expect(changes.map(height => height % simulation.genesis.epochLength)).toEqual([0, 0])
    expect(heights.at(-1)! - changes[1]!).toBeGreaterThan(10)
    for (const { core } of honest) expect(core.tree.final.height).toBeGreaterThanOrEqual(heights.at(-1)! - 1)
    // In leader mode only the leader proposes. In both parallel modes every node does.
    const proposerCounts = (from: number, to: number) =>
      [...proposers].filter(([height]) => height > from + 1 && height < to).map(([, nodes]) => nodes.size)
    if (byzantine === 0) expect(Math.max(...proposerCounts(0, changes[0]!))).toBe(1)
    expect(Math.min(...proposerCounts(changes[0]!, heights.at(-1)!))).toBeGreaterThanOrEqual(honest.length)
  })
})
