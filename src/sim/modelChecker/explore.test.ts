/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { explore } from './explore.ts'
import type { ExploreReport } from './explore.ts'
import { EXPLORE_MUTANTS, ONE_CRASH, ONE_HEIGHT, ONE_HEIGHT_WITH_TASTES, twoHeights } from './exploreCases.ts'

const expectNoViolation = (report: ExploreReport) => {
  expect(report.violation).toBeNull()
  expect(report.exhausted).toBe(true)
  expect(report.audited).toBeGreaterThan(50)
}

describe('model checker', () => {
  it('finds no safety (S1, S2, S3, S5) or liveness (L1) violation in any event order for one height when one of four replicas equivocates', () => {
    const report = explore(ONE_HEIGHT)
    expectNoViolation(report)
    expect(report.states).toBeGreaterThan(100_000)
    expect(report.progressChecked).toBe(report.states)
  })

  it('finds no safety (S1, S2, S3, S5) or liveness (L1) violation over two heights when up to three steps deviate from fair message delivery', () => {
    const report = explore(twoHeights(3))
    expectNoViolation(report)
    expect(report.states).toBeGreaterThan(100_000)
    expect(report.progressChecked).toBeGreaterThan(100)
  })

  it('reports an incomplete search when it reaches a limit', () => {
    expect(explore({ ...ONE_HEIGHT, progress: 'none', maxSteps: 4 })).toMatchObject({
      exhausted: false,
      depth: 4,
      violation: null
    })
    expect(explore({ ...ONE_HEIGHT, progress: 'none', maxStates: 500 })).toMatchObject({
      exhausted: false,
      states: 500
    })
  })

  it('returns the same report for the same options', () => {
    expect(explore(twoHeights(1))).toEqual(explore(twoHeights(1)))
  })

  it('finds no stall when replicas delay their votes for blocks that they dislike (R8)', () => {
    const report = explore({ ...ONE_HEIGHT_WITH_TASTES, maxSteps: 6 })
    expect(report.violation).toBeNull()
    expect(report.progressChecked).toBe(report.states)
  })

  it('finds no violation or stall when any replica crashes within the first seven steps (R6)', () => {
    const report = explore({ ...ONE_CRASH, maxSteps: 7 })
    expect(report.violation).toBeNull()
    expect(report.depth).toBe(7)
    expect(report.progressChecked).toBe(report.states)
  })

  it.each(EXPLORE_MUTANTS.map(mutant => [mutant.name, mutant] as const))(
    'finds the deliberate bug %s',
    (_, { options, finds }) => {
      const { violation } = explore(options)
      expect(violation?.invariant).toBe(finds)
      expect(violation?.schedule.length).toBeGreaterThan(0)
    }
  )

  it('returns the shortest counterexample (five steps) for a deliberate bug that loses stored votes in a crash', () => {
    const forgotten = EXPLORE_MUTANTS.find(({ name }) => name === 'votes-forgotten')!
    const { violation } = explore(forgotten.options)
    expect(violation?.schedule).toHaveLength(5)
    expect(violation?.schedule.some(step => step.includes('crashes'))).toBe(true)
    expect(explore({ ...forgotten.options, maxSteps: 4 }).violation).toBeNull()
  })
})
