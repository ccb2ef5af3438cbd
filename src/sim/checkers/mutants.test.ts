/**
 * Tests the checkers: each must detect its deliberate bugs, on a seed that passes without the bug.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { planFaults } from '../faults/faultPlan.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { MUTANTS } from './mutants.ts'
import type { Run } from '../engine/runFile.ts'
import { FAULT_FREE } from '../engine/scenario.ts'
import { shrink } from '../cli/shrink.ts'
import type { RunFailure } from '../cli/shrink.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { violatedInvariant, faultFreeScenario, findViolatingSeed, faultyScenario } from '../testing/runs.ts'
import { Violation } from './violation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

/** The results of runs without a bug. Many mutants have the same scenario and seed. */
const controls = new Map<string, string | null>()
function violatedWithoutBug(overrides: Parameters<typeof violatedInvariant>[1]): string | null {
  const key = JSON.stringify(overrides)
  if (!controls.has(key)) controls.set(key, violatedInvariant(platform, overrides))
  return controls.get(key) ?? null
}

describe('invariant checkers', () => {
  it('S1: detect conflicting final blocks when more than a third of the nodes are Byzantine', () => {
    expect(
      findViolatingSeed(platform, 30, { ...FAULT_FREE, byzantine: 2, liars: ['equivocate'], virtualMs: 60_000 }, 23)
        ?.invariant
    ).toBe('S1')
  })

  it('L1: detect a stall after the network has healed, even if finality has since resumed', () => {
    const scenario = faultFreeScenario({ seed: 1, virtualMs: 200_000 })
    const partitionedUntil = (until: number) =>
      new Simulation(scenario, platform, {}, [{ kind: 'partition', left: [0, 1], oneWay: false, at: 60_000, until }])
    expect(() => partitionedUntil(90_000).run()).toThrow(
      /^L1: nothing became final at node \d for \d+\.\d s from [56]\d\.\d s on/
    )
    expect(partitionedUntil(62_000).run().minFinalHeight).toBeGreaterThan(80)
  })

  it('L2: detect a transaction that is never included in a block', () => {
    const simulation = new Simulation(faultyScenario({ seed: 1 }), platform)
    simulation.runUntil(SIM_EPOCH_MS + simulation.scenario.healAtMs)
    for (const { index } of simulation.nodes)
      simulation.give(index, { type: 'configure', config: { ...DEFAULT_CONFIG, maxTransactions: 0 } })
    expect(() => simulation.run()).toThrow(/^L2/)
  })

  it.each(MUTANTS.map(mutant => [mutant.name, mutant.breaks, mutant] as const))(
    'catch the deliberate bug "%s" (%s) in a run that passes without the bug',
    (_, __, mutant) => {
      const found = findViolatingSeed(platform, mutant.seeds ?? 20, { mutant, ...mutant.scenario }, mutant.seenWith)
      expect(mutant.finds).toContain(found?.invariant)
      expect(violatedWithoutBug({ ...mutant.scenario, seed: found!.seed })).toBeNull()
    }
  )

  it('report the same violated invariant after a failing run has been minimised', () => {
    const mutant = MUTANTS.find(({ name }) => name === 'half-quorum')!
    const { seed, invariant } = findViolatingSeed(platform, mutant.seeds ?? 20, { mutant })!
    const original = faultyScenario({ seed, mutant })
    const attempt = (run: Run): RunFailure | null => {
      const simulation = new Simulation(run.scenario, platform, {}, run.plan)
      try {
        simulation.run()
        return null
      } catch (error) {
        if (error instanceof Violation)
          return { invariant: error.invariant, message: error.message, at: simulation.now - SIM_EPOCH_MS }
        throw error
      }
    }
    const shrunk = shrink({ scenario: original, plan: planFaults(original) }, attempt, () => true)
    expect(shrunk.failed.invariant).toBe(invariant)
    expect(shrunk.plan.length).toBeLessThanOrEqual(3)
    expect(shrunk.scenario.virtualMs).toBeLessThan(original.virtualMs / 2)
    expect(attempt(shrunk)).toEqual(shrunk.failed)
    expect(
      attempt({ ...shrunk, scenario: { ...shrunk.scenario, mutant: null } }),
      'the shrunk run passes without the mutant'
    ).toBeNull()
  })

  it('are expected to report S6, S9, F1, F2, R20, R22 or L8 for the deliberate bugs that affect both the nodes and the checkers', () => {
    const invariants = MUTANTS.filter(({ everywhere }) => everywhere === true).flatMap(({ finds }) => finds)
    expect(new Set(invariants)).toEqual(new Set(['S6', 'S9', 'F1', 'F2', 'R20', 'R22', 'L8']))
  })
})
