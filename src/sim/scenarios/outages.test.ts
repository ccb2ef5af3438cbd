/** @module-tag slow */
/**
 * Tests how nodes that crash, lose their database or are partitioned recover, and how the other
 * nodes are affected.
 */
import { describe, expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { NO_AUTHORITY, createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { faultFreeScenario, finalHeights } from '../testing/runs.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

describe('node outages', () => {
  it('a node that returns over slow links catches up with a chain that grows by two blocks a second', () => {
    const simulation = new Simulation(
      faultFreeScenario({ seed: 3, nodes: 5, byzantine: 0, blockIntervalMs: 500, slotMs: 600, transfersPerMinute: 0 }),
      platform
    )
    const pass = (ms: number) => simulation.runUntil(simulation.now + ms)
    const behind = () => Math.max(...finalHeights(simulation)) - finalHeights(simulation)[4]!
    pass(20_000)
    simulation.crash(4, null)
    pass(60_000)
    expect(behind()).toBeGreaterThan(100)
    // One second of latency in each direction.
    simulation.slow(4, 1000)
    simulation.restart(4)
    pass(25_000)
    expect(behind()).toBeLessThan(10)
  })

  it('R6: a node that loses its database but not its key abstains at heights where it may have voted, then rejoins', () => {
    const abstained: number[] = []
    const simulation = new Simulation(
      faultFreeScenario({ seed: 13 }),
      platform,
      {
        event: (node, event) => {
          if (node === 1 && event.kind === 'abstained' && event.code === 'below-watermark') abstained.push(event.height)
        }
      },
      [{ kind: 'wipe', node: 1, backup: false, at: 40_500, until: 40_900 }]
    )
    simulation.runUntil(SIM_EPOCH_MS + 40_900)
    const before = finalHeights(simulation)
    expect(before[1]).toBe(0)
    simulation.runUntil(SIM_EPOCH_MS + 80_000)
    expect(abstained.length).toBeGreaterThan(0)
    expect(Math.max(...abstained)).toBeLessThanOrEqual(before[0]! + 2)
    expect(Math.max(...finalHeights(simulation)) - finalHeights(simulation)[1]!).toBeLessThanOrEqual(1)
    expect(Math.min(...finalHeights(simulation))).toBeGreaterThan(before[0]! + 10)
    simulation.checkEndOfRun()
  })

  it('S7, S8, L4: in a fault-free run, finality never waits for a timer and every snapshot matches a replay from genesis', () => {
    for (const nodes of [1, 4, 10]) {
      const simulation = new Simulation(
        faultFreeScenario({ seed: 1, nodes, virtualMs: nodes === 4 ? 180_000 : 60_000 }),
        platform
      )
      const { minFinalHeight } = simulation.run()
      expect(minFinalHeight).toBeGreaterThanOrEqual(nodes === 4 ? 85 : 27)
      if (nodes === 4)
        for (const node of simulation.nodes) expect(node.store.peek()?.snapshot?.height).toBeGreaterThanOrEqual(64)
    }
  })

  it('L2: transfers from honest senders are final within a few heights', () => {
    const simulation = new Simulation(
      faultFreeScenario({ seed: 2, transfersPerMinute: 60, virtualMs: 150_000 }),
      platform
    )
    simulation.run()
    expect(simulation.inclusion.included).toBeGreaterThan(50)
    expect(simulation.inclusion.slowest).toBeLessThanOrEqual(3)
  })

  it('L2: the only proposer receives a reconnected node’s transactions, although it ignored that node’s earlier requests (seed 2117302)', () => {
    const simulation = new Simulation(
      createScenario('standard', { seed: 2_117_302, family: 'vision', nodes: 4, byzantine: 1 }),
      platform
    )
    simulation.run()
    expect(simulation.inclusion.included).toBeGreaterThan(10)
  })

  it('R11: a single node proposes and finalises blocks', () => {
    const result = new Simulation(faultFreeScenario({ seed: 1, nodes: 1, virtualMs: 60_000 }), platform).run()
    expect(result.minFinalHeight).toBeGreaterThanOrEqual(25)
  })

  it('the chain keeps finalising when one of four nodes is down', () => {
    const simulation = new Simulation(faultFreeScenario({ seed: 5 }), platform)
    simulation.runUntil(SIM_EPOCH_MS + 20_000)
    const before = finalHeights(simulation)[0]!
    simulation.crash(3, null)
    simulation.runUntil(SIM_EPOCH_MS + 120_000)
    expect(finalHeights(simulation)[0]).toBeGreaterThan(before + 25)
  })

  it('the two halves of a partitioned room build separate unfinalised chains, and converge after the partition heals without reverting a final block', () => {
    const simulation = new Simulation(faultFreeScenario({ seed: 7, ...NO_AUTHORITY }), platform)
    simulation.runUntil(SIM_EPOCH_MS + 30_000)
    const partition = simulation.partition([0, 1])
    simulation.runUntil(SIM_EPOCH_MS + 40_000)
    const finalsBefore = simulation.nodes.map(node => node.core.tree.final)
    simulation.runUntil(SIM_EPOCH_MS + 100_000)
    for (const [i, node] of simulation.nodes.entries()) {
      expect(node.core.tree.final.hash).toBe(finalsBefore[i]!.hash)
      expect(node.core.head().height).toBeGreaterThan(finalsBefore[i]!.height + 5)
    }
    expect(simulation.nodes[0]!.core.head().hash).not.toBe(simulation.nodes[2]!.core.head().hash)
    simulation.heal(partition)
    simulation.runUntil(SIM_EPOCH_MS + 160_000)
    expect(Math.min(...finalHeights(simulation))).toBeGreaterThan(
      Math.max(...finalsBefore.map(entry => entry.height)) + 10
    )
    for (const entry of finalsBefore) expect(simulation.checkers.hashAt(entry.height)).toBe(entry.hash)
  })

  it('L3: a node that was offline for minutes catches up', () => {
    const simulation = new Simulation(faultFreeScenario({ seed: 9 }), platform)
    simulation.crash(2, null)
    simulation.runUntil(SIM_EPOCH_MS + 240_000)
    simulation.restart(2)
    simulation.runUntil(SIM_EPOCH_MS + 250_000)
    expect(Math.max(...finalHeights(simulation)) - finalHeights(simulation)[2]!).toBeLessThanOrEqual(1)
  })

  it('L3: when a node and its only reachable peer restart together, the node catches up within two slots instead of waiting for the peer’s next status message', () => {
    const waits = Array.from({ length: 5 }, (_, i) => {
      const simulation = new Simulation(
        faultFreeScenario({ seed: i + 1, nodes: 7, byzantine: 0, blockIntervalMs: 1000, slotMs: 1000 }),
        platform
      )
      const crashAt = (node: number, ms: number): void => {
        simulation.runUntil(SIM_EPOCH_MS + ms)
        simulation.crash(node, null)
      }
      crashAt(0, 10_000)
      crashAt(6, 30_000)
      let now = SIM_EPOCH_MS + 50_000 + 200 * i
      simulation.runUntil(now)
      simulation.restart(0)
      for (const other of [1, 2, 3, 4, 5]) {
        simulation.network.clog(6, other, now + 20_000)
        simulation.network.clog(other, 6, now + 20_000)
      }
      simulation.runUntil((now += 300))
      simulation.restart(6)
      const since = now
      while (finalHeights(simulation)[6]! < finalHeights(simulation)[1]! - 1 && now < since + 10_000)
        simulation.runUntil((now += 50))
      return now - since
    }).sort((a, b) => a - b)
    expect(waits[2], `ms: ${waits.join(', ')}`).toBeLessThanOrEqual(2000)
  })
})
