/**
 * Shared helpers for simulator tests: scenarios with and without faults, and searches for invariant
 * violations.
 */
import { FAULT_FREE, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { Simulation } from '../engine/simulation.ts'
import type { SimPlatform } from '../engine/simulation.ts'
import { Violation } from '../checkers/violation.ts'

type Overrides = Partial<Scenario> & { seed: number }

/** Returns a scenario with four nodes, one of them Byzantine, and every kind of fault. */
export function faultyScenario(overrides: Overrides): Scenario {
  return createScenario('standard', { nodes: 4, byzantine: 1, virtualMs: 240_000, healAtMs: 150_000, ...overrides })
}

/** Returns a scenario with transfers but without injected faults. */
export const faultFreeScenario = (overrides: Overrides): Scenario =>
  faultyScenario({ ...FAULT_FREE, virtualMs: 400_000, ...overrides })

/** @returns the invariant that the run violates, or null if it violates none */
export function violatedInvariant(platform: SimPlatform, overrides: Overrides): string | null {
  try {
    new Simulation(faultyScenario(overrides), platform).run()
    return null
  } catch (error) {
    if (error instanceof Violation) return error.invariant
    throw error
  }
}

/** Runs seeds 1 to `seeds`, starting with `likely`, until one violates an invariant. */
export function findViolatingSeed(
  platform: SimPlatform,
  seeds: number,
  overrides: Partial<Scenario>,
  likely = 1
): { seed: number; invariant: string } | null {
  const others = Array.from({ length: seeds }, (_, i) => i + 1).filter(seed => seed !== likely)
  for (const seed of [likely, ...others]) {
    const invariant = violatedInvariant(platform, { ...overrides, seed })
    if (invariant !== null) return { seed, invariant }
  }
  return null
}

/** @returns the final height of each node */
export const finalHeights = ({ nodes }: Simulation): number[] => nodes.map(({ core }) => core.tree.final.height)
