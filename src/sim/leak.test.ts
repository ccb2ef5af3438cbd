/** @module-tag slow */
/**
 * Tests the inactivity leak (R12 in docs/PROTOCOL.md), by which a room without an authority
 * recovers from permanently losing more than a third of its validators, and the limits of its
 * safety.
 */
import { describe, expect, it } from 'vitest'
import { RULES_VERSION, STATE_VERSION } from '../core/state/version'
import { createNodeFast, nodeFastSign } from '../platform/crypto/nodeFast'
import { MODEL_VRF } from './modelVrf'
import { CALM, STANDARD } from './scenario'
import type { Scenario } from './scenario'
import { SIM_EPOCH_MS, Simulation } from './simulation'
import { Violation } from './violation'

const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const LEAK = 40
/** The minimum duration of a leak, at 2 s per height. */
const LEAK_MS = LEAK * 2000

function room(change: Partial<Scenario> & { seed: number }, leakAfter = LEAK): Simulation {
  const genesis = () => ({ leakAfter, authority: new Uint8Array(32) })
  return new Simulation({ ...STANDARD, ...CALM, nodes: 7, virtualMs: 900_000, heartbeatTtl: 16, genesis, ...change }, platform)
}
const at = (seconds: number): number => SIM_EPOCH_MS + seconds * 1000
const finals = (simulation: Simulation): number[] => simulation.nodes.map(({ core }) => core.tree.final.height)

/**
 * Runs the simulation until the given time.
 * @returns the violated invariant, or null
 */
function brokenBy(simulation: Simulation, seconds: number): string | null {
  try {
    simulation.runUntil(at(seconds))
    return null
  } catch (error) {
    if (error instanceof Violation) return error.invariant
    throw error
  }
}

describe('inactivity leak (R12)', () => {
  it('recovers a room that permanently loses three of seven validators, which stays stalled without a leak', () => {
    const [leaking, standing] = [room({ seed: 1 }), room({ seed: 1 }, 0)]
    for (const simulation of [leaking, standing]) {
      simulation.runUntil(at(40))
      for (const gone of [4, 5, 6]) simulation.crash(gone, null)
      simulation.runUntil(at(44))
    }
    const [held] = finals(leaking)
    for (const simulation of [leaking, standing]) simulation.runUntil(at(40 + LEAK_MS / 1000))
    expect(finals(leaking)[0], 'nothing is finalised before the leak period ends').toBe(held)
    for (const simulation of [leaking, standing]) simulation.runUntil(at(200))
    expect(finals(standing)[0]).toBe(held)
    for (const node of [0, 1, 2, 3]) expect(finals(leaking)[node]).toBeGreaterThan(held! + LEAK + 20)
    const { rounds } = leaking.nodes[0]!.core
    expect(rounds.setAt(rounds.round)!.weights.size).toBe(4)
    expect(leaking.nodes[0]!.core.stalled).toBe(false)
  })

  it('lets a returning node sync across the blocks without certificates and become a validator again (L3)', () => {
    const simulation = room({ seed: 2 })
    simulation.runUntil(at(40))
    for (const gone of [4, 5, 6]) simulation.crash(gone, null)
    simulation.runUntil(at(160))
    for (const back of [4, 5, 6]) simulation.restart(back)
    simulation.runUntil(at(260))
    const now = finals(simulation)
    expect(Math.max(...now) - Math.min(...now)).toBeLessThanOrEqual(1)
    const { rounds } = simulation.nodes[5]!.core
    expect(rounds.setAt(rounds.round)!.weights.size).toBe(7)
  })

  it('makes a returning majority join the chain that continued and was pruned, instead of starting its own leak (S1)', () => {
    for (const [nodes, stay] of [
      [5, [1, 3]],
      [3, [1]]
    ] as const) {
      const simulation = room({ seed: 3, nodes, rules: STATE_VERSION })
      const away = simulation.nodes.map(({ index }) => index).filter(node => !(stay as readonly number[]).includes(node))
      simulation.runUntil(at(31))
      for (const gone of away) simulation.crash(gone, null)
      simulation.runUntil(at(410))
      for (const back of away) simulation.restart(back)
      simulation.runUntil(at(520))
      const now = finals(simulation)
      expect(Math.max(...now) - Math.min(...now), `final: ${now.join(' ')}`).toBeLessThanOrEqual(1)
    }
  })

  it('completes even if the remaining nodes crash and restart during the leak (R6)', () => {
    const simulation = room({ seed: 3 })
    simulation.runUntil(at(40))
    for (const gone of [4, 5, 6]) simulation.crash(gone, null)
    simulation.runUntil(at(120))
    for (const node of [0, 1, 2, 3]) simulation.crash(node, 4000 + 3000 * node, 'kept')
    simulation.runUntil(at(150))
    for (const node of [0, 1, 2, 3]) simulation.crash(node, 1000)
    simulation.runUntil(at(320))
    expect(Math.min(...finals(simulation).slice(0, 4))).toBeGreaterThan(finals(simulation)[4]! + LEAK + 20)
  })

  it.each([1, 2, 3, 4, 5, 6, 7, 8])('stays safe in any partition that is shorter than the leak period (seed %i)', seed => {
    const told: string[] = []
    const simulation = room({ seed, lossMilli: 30, delayMilli: 50, healAtMs: 100_000, virtualMs: 160_000 })
    Object.assign(simulation.observer, { event: (_: number, { kind }: { kind: string }) => told.push(kind) })
    simulation.runUntil(at(20))
    const left = [0, 1, 2, 3, 4, 5, 6].filter(node => ((seed * 37) >> node) % 2 === 1)
    const cut = simulation.split(left)
    simulation.runUntil(at(20 + (LEAK_MS - 8000) / 1000))
    simulation.heal(cut)
    const apart = Math.min(...finals(simulation))
    expect(brokenBy(simulation, 110), `seed ${seed}, ${left.length} of 7 nodes partitioned`).toBeNull()
    // Ten seconds after message loss ends, all nodes have converged. From then on, every block
    // interval must produce a final block.
    const together = Math.min(...finals(simulation))
    expect(together, `seed ${seed}`).toBeGreaterThan(apart + 3)
    expect(brokenBy(simulation, 160), `seed ${seed}, ${left.length} of 7 nodes partitioned`).toBeNull()
    expect(told, `seed ${seed}`).not.toContain('leaked')
    expect(Math.min(...finals(simulation)) - together, `seed ${seed}`).toBeGreaterThanOrEqual(25)
  })

  it('lets only the majority continue in a long partition, whereas the older one-third rule forks (S1)', () => {
    const apart = (rules: number): string | null => {
      const simulation = room({ seed: 4, nodes: 5, rules })
      simulation.runUntil(at(20))
      simulation.split([0, 1])
      return brokenBy(simulation, 300)
    }
    expect([apart(STATE_VERSION), apart(RULES_VERSION)]).toEqual(['S1', null])
  })

  it('does not count validators that sent a goodbye as missing, so that three of seven can continue', () => {
    const simulation = room({ seed: 6 })
    simulation.runUntil(at(40))
    for (const gone of [3, 4]) simulation.submit(gone, { kind: 'leave' })
    simulation.runUntil(at(43))
    for (const gone of [3, 4, 5, 6]) simulation.crash(gone, null)
    const [held] = finals(simulation)
    simulation.runUntil(at(220))
    expect(finals(simulation)[0]).toBeGreaterThan(held! + LEAK + 20)
  })

  it('never lets one isolated node of seven finalise its own chain, and the node rejoins after the partition', () => {
    const simulation = room({ seed: 5 })
    simulation.runUntil(at(20))
    const cut = simulation.split([0])
    simulation.runUntil(at(200))
    const alone = simulation.nodes[0]!.core
    expect(alone.head().height, 'the isolated node has waited longer than the leak period').toBeGreaterThan(alone.tree.final.height + LEAK + 4)
    expect(finals(simulation)[1]! - finals(simulation)[0]!).toBeGreaterThan(60)
    simulation.heal(cut)
    simulation.runUntil(at(240))
    expect(Math.max(...finals(simulation)) - finals(simulation)[0]!).toBeLessThanOrEqual(1)
  })

  it.each([1, 2, 3, 4])('does not fork when a partition heals just after one side has started to leak (seed %i)', seed => {
    const begun = new Set<boolean>()
    // Three of five nodes are not a quorum, and two of five are more than a third.
    const simulation = room({ seed, nodes: 5, rules: STATE_VERSION })
    Object.assign(simulation.observer, { event: (node: number, { kind }: { kind: string }) => (kind === 'leaked' ? begun.add(node < 2) : undefined) })
    simulation.runUntil(at(20))
    const cut = simulation.split([0, 1])
    // One side is offline for a while, so that the other side leaks first.
    for (const asleep of seed % 2 === 1 ? [0, 1] : [2, 3, 4]) simulation.crash(asleep, 12_000, 'kept')
    let now = 20_000
    while (begun.size === 0 && now < 300_000) simulation.runUntil(SIM_EPOCH_MS + (now += 20))
    expect(begun.size, `seed ${seed}: only one side has leaked`).toBe(1)
    simulation.heal(cut)
    expect(brokenBy(simulation, 240), `seed ${seed}`).toBeNull()
    expect(Math.min(...finals(simulation)), `seed ${seed}`).toBeGreaterThan(8 + LEAK)
  })
})
