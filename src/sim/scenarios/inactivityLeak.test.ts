/** @module-tag slow */
/**
 * Tests the inactivity leak (R12 in docs/internals/protocol.md) and the limits of its safety. The leak lets a
 * room without an authority recover after it permanently loses more than a third of its validators.
 */
import { describe, expect, it } from 'vitest'
import { RULES_VERSION, STATE_VERSION } from '#core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { Violation } from '../checkers/violation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const LEAK_HEIGHTS = 40
/** The minimum duration of a leak, at 2 s per height. */
const LEAK_MS = LEAK_HEIGHTS * 2000

function createRoom(change: Partial<Scenario> & { seed: number }, leakAfter = LEAK_HEIGHTS): Simulation {
  const genesis = () => ({ leakAfter, authority: new Uint8Array(32) })
  return new Simulation(
    createScenario('fault-free', { nodes: 7, virtualMs: 900_000, heartbeatTtl: 16, genesis, ...change }),
    platform
  )
}
const at = (seconds: number): number => SIM_EPOCH_MS + seconds * 1000
const finalHeights = (simulation: Simulation): number[] => simulation.nodes.map(({ core }) => core.tree.final.height)

/**
 * Runs the simulation until the given time.
 * @returns the violated invariant, or null
 */
function violationUntil(simulation: Simulation, seconds: number): string | null {
  try {
    simulation.runUntil(at(seconds))
    return null
  } catch (error) {
    if (error instanceof Violation) return error.invariant
    throw error
  }
}

describe('inactivity leak (R12)', () => {
  it('recovers a room that permanently loses three of seven validators, whereas the same room without a leak stays stalled', () => {
    const [leaking, withoutLeak] = [createRoom({ seed: 1 }), createRoom({ seed: 1 }, 0)]
    for (const simulation of [leaking, withoutLeak]) {
      simulation.runUntil(at(40))
      for (const gone of [4, 5, 6]) simulation.crash(gone, null)
      simulation.runUntil(at(44))
    }
    const [stalledHeight] = finalHeights(leaking)
    for (const simulation of [leaking, withoutLeak]) simulation.runUntil(at(40 + LEAK_MS / 1000))
    expect(finalHeights(leaking)[0], 'nothing is finalised before the leak period ends').toBe(stalledHeight)
    for (const simulation of [leaking, withoutLeak]) simulation.runUntil(at(200))
    expect(finalHeights(withoutLeak)[0]).toBe(stalledHeight)
    for (const node of [0, 1, 2, 3])
      expect(finalHeights(leaking)[node]).toBeGreaterThan(stalledHeight! + LEAK_HEIGHTS + 20)
    const { rounds } = leaking.nodes[0]!.core
    expect(rounds.setAt(rounds.round)!.weights.size).toBe(4)
    expect(leaking.nodes[0]!.core.stalled).toBe(false)
  })

  it('lets a returning node fetch the blocks that were built without a quorum during the leak, and become a validator again (L3)', () => {
    const simulation = createRoom({ seed: 2 })
    simulation.runUntil(at(40))
    for (const gone of [4, 5, 6]) simulation.crash(gone, null)
    simulation.runUntil(at(160))
    for (const back of [4, 5, 6]) simulation.restart(back)
    simulation.runUntil(at(260))
    const now = finalHeights(simulation)
    expect(Math.max(...now) - Math.min(...now)).toBeLessThanOrEqual(1)
    const { rounds } = simulation.nodes[5]!.core
    expect(rounds.setAt(rounds.round)!.weights.size).toBe(7)
  })

  it('makes a returning majority join the minority’s chain instead of starting a competing one, even if the minority has pruned old blocks (S1)', () => {
    for (const [nodes, stay] of [
      [5, [1, 3]],
      [3, [1]]
    ] as const) {
      const simulation = createRoom({ seed: 3, nodes, rules: STATE_VERSION })
      const away = simulation.nodes
        .map(({ index }) => index)
        .filter(node => !(stay as readonly number[]).includes(node))
      simulation.runUntil(at(31))
      for (const gone of away) simulation.crash(gone, null)
      simulation.runUntil(at(410))
      for (const back of away) simulation.restart(back)
      simulation.runUntil(at(520))
      const now = finalHeights(simulation)
      expect(Math.max(...now) - Math.min(...now), `final: ${now.join(' ')}`).toBeLessThanOrEqual(1)
    }
  })

  it('completes even if the remaining nodes crash and restart during the leak (R6)', () => {
    const simulation = createRoom({ seed: 3 })
    simulation.runUntil(at(40))
    for (const gone of [4, 5, 6]) simulation.crash(gone, null)
    simulation.runUntil(at(120))
    for (const node of [0, 1, 2, 3]) simulation.crash(node, 4000 + 3000 * node, 'kept')
    simulation.runUntil(at(150))
    for (const node of [0, 1, 2, 3]) simulation.crash(node, 1000)
    simulation.runUntil(at(320))
    expect(Math.min(...finalHeights(simulation).slice(0, 4))).toBeGreaterThan(
      finalHeights(simulation)[4]! + LEAK_HEIGHTS + 20
    )
  })

  // These seeds split the room 3 : 4, 6 : 1 and 2 : 5.
  it.each([1, 3, 4])('stays safe in any partition that is shorter than the leak period (seed %i)', seed => {
    const eventKinds: string[] = []
    const simulation = createRoom({ seed, lossMilli: 30, delayMilli: 50, healAtMs: 100_000, virtualMs: 160_000 })
    Object.assign(simulation.observer, { event: (_: number, { kind }: { kind: string }) => eventKinds.push(kind) })
    simulation.runUntil(at(20))
    const left = [0, 1, 2, 3, 4, 5, 6].filter(node => ((seed * 37) >> node) % 2 === 1)
    const cut = simulation.partition(left)
    simulation.runUntil(at(20 + (LEAK_MS - 8000) / 1000))
    simulation.heal(cut)
    const apart = Math.min(...finalHeights(simulation))
    expect(violationUntil(simulation, 110), `seed ${seed}, ${left.length} of 7 nodes partitioned`).toBeNull()
    // Ten seconds after message loss ends, all nodes have converged. From then on, every block
    // interval must produce a final block.
    const together = Math.min(...finalHeights(simulation))
    expect(together, `seed ${seed}`).toBeGreaterThan(apart + 3)
    expect(violationUntil(simulation, 160), `seed ${seed}, ${left.length} of 7 nodes partitioned`).toBeNull()
    expect(eventKinds, `seed ${seed}`).not.toContain('leaked')
    expect(Math.min(...finalHeights(simulation)) - together, `seed ${seed}`).toBeGreaterThanOrEqual(25)
  })

  it('lets only the majority finalise during a long partition, whereas an older rules version lets both groups finalise and fork (S1)', () => {
    const apart = (rules: number): string | null => {
      const simulation = createRoom({ seed: 4, nodes: 5, rules })
      simulation.runUntil(at(20))
      simulation.partition([0, 1])
      return violationUntil(simulation, 300)
    }
    expect([apart(STATE_VERSION), apart(RULES_VERSION)]).toEqual(['S1', null])
  })

  it('lets three of seven validators continue after the leak if two of the four absent validators announced that they were leaving', () => {
    const simulation = createRoom({ seed: 6 })
    simulation.runUntil(at(40))
    for (const gone of [3, 4]) simulation.submit(gone, { kind: 'leave' })
    simulation.runUntil(at(43))
    for (const gone of [3, 4, 5, 6]) simulation.crash(gone, null)
    const [stalledHeight] = finalHeights(simulation)
    simulation.runUntil(at(220))
    expect(finalHeights(simulation)[0]).toBeGreaterThan(stalledHeight! + LEAK_HEIGHTS + 20)
  })

  it('never lets one isolated node of seven finalise its own chain, and the node rejoins after the partition', () => {
    const simulation = createRoom({ seed: 5 })
    simulation.runUntil(at(20))
    const cut = simulation.partition([0])
    simulation.runUntil(at(200))
    const alone = simulation.nodes[0]!.core
    expect(alone.head().height, 'the isolated node has waited longer than the leak period').toBeGreaterThan(
      alone.tree.final.height + LEAK_HEIGHTS + 4
    )
    expect(finalHeights(simulation)[1]! - finalHeights(simulation)[0]!).toBeGreaterThan(60)
    simulation.heal(cut)
    simulation.runUntil(at(240))
    expect(Math.max(...finalHeights(simulation)) - finalHeights(simulation)[0]!).toBeLessThanOrEqual(1)
  })

  it.each([1, 2, 3, 4])(
    'does not fork when a partition heals just after one of the two groups has started its leak (seed %i)',
    seed => {
      const begun = new Set<boolean>()
      // The room is split into groups of three and two. The three nodes are not a quorum, and the
      // two nodes hold more than a third of the votes.
      const simulation = createRoom({ seed, nodes: 5, rules: STATE_VERSION })
      Object.assign(simulation.observer, {
        event: (node: number, { kind }: { kind: string }) => (kind === 'leaked' ? begun.add(node < 2) : undefined)
      })
      simulation.runUntil(at(20))
      const cut = simulation.partition([0, 1])
      // One side of the partition is offline for a while, so that the inactivity leak starts on the
      // other side first.
      for (const asleep of seed % 2 === 1 ? [0, 1] : [2, 3, 4]) simulation.crash(asleep, 12_000, 'kept')
      let now = 20_000
      while (begun.size === 0 && now < 300_000) simulation.runUntil(SIM_EPOCH_MS + (now += 20))
      expect(begun.size, `seed ${seed}: only one side has leaked`).toBe(1)
      simulation.heal(cut)
      expect(violationUntil(simulation, 240), `seed ${seed}`).toBeNull()
      expect(Math.min(...finalHeights(simulation)), `seed ${seed}`).toBeGreaterThan(8 + LEAK_HEIGHTS)
    }
  )
})
