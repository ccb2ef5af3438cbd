/**
 * Shared helpers for simulator tests: scenarios with and without faults, and searches for invariant
 * violations.
 */
import { CALM, STANDARD } from '../scenario'
import type { Scenario } from '../scenario'
import { Simulation } from '../simulation'
import type { SimPlatform } from '../simulation'
import { Violation } from '../violation'

type Change = Partial<Scenario> & { seed: number }

/** Returns a scenario with four nodes, one of them Byzantine, and every kind of fault. */
export function scenario(change: Change): Scenario {
  return { ...STANDARD, nodes: 4, byzantine: 1, virtualMs: 240_000, healAtMs: 150_000, ...change }
}

/** Returns a scenario with transfers but without injected faults. */
export const calm = (change: Change): Scenario => scenario({ ...CALM, virtualMs: 400_000, ...change })

/** @returns the invariant that the run violates, or null if it violates none */
export function broken(platform: SimPlatform, change: Change): string | null {
  try {
    new Simulation(scenario(change), platform).run()
    return null
  } catch (error) {
    if (error instanceof Violation) return error.invariant
    throw error
  }
}

/** Runs seeds 1 to `seeds`, starting with `likely`, until one violates an invariant. */
export function firstBroken(platform: SimPlatform, seeds: number, change: Partial<Scenario>, likely = 1): { seed: number; invariant: string } | null {
  const others = Array.from({ length: seeds }, (_, i) => i + 1).filter(seed => seed !== likely)
  for (const seed of [likely, ...others]) {
    const invariant = broken(platform, { ...change, seed })
    if (invariant !== null) return { seed, invariant }
  }
  return null
}

/** @returns the final height of each node */
export const finals = ({ nodes }: Simulation): number[] => nodes.map(({ core }) => core.tree.final.height)
