/**
 * Tests the checkers: each must detect its deliberate bugs, on a seed that passes without the bug.
 */
import { describe, expect, it } from 'vitest'
import { sampleOf } from '../../scripts/lib/tier.mjs'
import { DEFAULT_CONFIG } from '../agent/config/config'
import { createNodeFast, nodeFastSign } from '../platform/crypto/nodeFast'
import { planFaults } from './faultPlan'
import { MODEL_VRF } from './modelVrf'
import { MUTANTS } from './mutants'
import type { Run } from './runFile'
import { CALM } from './scenario'
import { shrink } from './shrink'
import type { Failed } from './shrink'
import { SIM_EPOCH_MS, Simulation } from './simulation'
import { broken, calm, firstBroken, scenario } from './testing/runs'
import { Violation } from './violation'

const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

describe('invariant checkers', () => {
  it('S1: detect conflicting final blocks when more than a third of the nodes are Byzantine', { tags: 'slow' }, () => {
    expect(firstBroken(platform, 30, { ...CALM, byzantine: 2, liars: ['equivocate'], virtualMs: 60_000 }, 23)?.invariant).toBe('S1')
  })

  it('L1: detect a stall after the network has healed, even if finality has since resumed', { tags: 'slow' }, () => {
    const scenario = calm({ seed: 1, virtualMs: 200_000 })
    const cut = (until: number) => new Simulation(scenario, platform, {}, [{ kind: 'partition', left: [0, 1], oneWay: false, at: 60_000, until }])
    expect(() => cut(90_000).run()).toThrow(/^L1: nothing became final at node \d for \d+\.\d s from [56]\d\.\d s on/)
    expect(cut(62_000).run().minFinalHeight).toBeGreaterThan(80)
  })

  it('L2: detect a transaction that is never included in a block', () => {
    const simulation = new Simulation(scenario({ seed: 1 }), platform)
    simulation.runUntil(SIM_EPOCH_MS + simulation.scenario.healAtMs)
    for (const { index } of simulation.nodes) simulation.give(index, { type: 'configure', config: { ...DEFAULT_CONFIG, maxTransactions: 0 } })
    expect(() => simulation.run()).toThrow(/^L2/)
  })

  it.each(sampleOf(MUTANTS, 2).map(mutant => [mutant.name, mutant.breaks, mutant] as const))(
    'catch the mutant %s (%s) on a seed that passes without it',
    (_, __, mutant) => {
      const found = firstBroken(platform, mutant.seeds ?? 20, { mutant, ...mutant.scenario }, mutant.seenWith)
      expect(mutant.finds).toContain(found?.invariant)
      expect(broken(platform, { ...mutant.scenario, seed: found!.seed })).toBeNull()
    }
  )

  it('report the same invariant after a mutant’s failing run is shrunk', () => {
    const mutant = MUTANTS.find(({ name }) => name === 'half-quorum')!
    const { seed, invariant } = firstBroken(platform, mutant.seeds ?? 20, { mutant })!
    const whole = scenario({ seed, mutant })
    const attempt = (run: Run): Failed | null => {
      const simulation = new Simulation(run.scenario, platform, {}, run.plan)
      try {
        simulation.run()
        return null
      } catch (error) {
        if (error instanceof Violation) return { invariant: error.invariant, message: error.message, at: simulation.now - SIM_EPOCH_MS }
        throw error
      }
    }
    const small = shrink({ scenario: whole, plan: planFaults(whole) }, attempt, () => true)
    expect(small.failed.invariant).toBe(invariant)
    expect(small.plan.length).toBeLessThanOrEqual(3)
    expect(small.scenario.virtualMs).toBeLessThan(whole.virtualMs / 2)
    expect(attempt(small)).toEqual(small.failed)
    expect(attempt({ ...small, scenario: { ...small.scenario, mutant: null } }), 'the shrunk run passes without the mutant').toBeNull()
  })

  it('rely on S6, S9, F1 and F2 to catch the mutants whose faulty rules they share', () => {
    const alone = MUTANTS.filter(({ everywhere }) => everywhere === true).flatMap(({ finds }) => finds)
    expect(new Set(alone)).toEqual(new Set(['S6', 'S9', 'F1', 'F2']))
  })
})
