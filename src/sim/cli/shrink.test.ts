import { describe, expect, it } from 'vitest'
import { planFaults } from '../faults/faultPlan.ts'
import type { Run } from '../engine/runFile.ts'
import { createScenario } from '../engine/scenario.ts'
import { shrink } from './shrink.ts'
import type { RunFailure } from './shrink.ts'

const scenario = createScenario('standard', { seed: 11, nodes: 7, byzantine: 2, liars: ['equivocate'] })
const run: Run = { scenario, plan: planFaults(scenario) }

/** Models a bug that needs a crash followed by a partition that isolates the crashed node. */
function crashThenPartition({ plan }: Run): RunFailure | null {
  for (const crash of plan) {
    if (crash.kind !== 'crash') continue
    const partition = plan.find(
      fault => fault.kind === 'partition' && fault.at > crash.at && fault.left.includes(crash.node)
    )
    if (partition?.kind === 'partition') return { invariant: 'S1', message: 'two finals', at: partition.until }
  }
  return null
}

describe('shrink', () => {
  it('keeps only the faults, nodes and time needed to reproduce the failure', () => {
    const shrunk = shrink(run, crashThenPartition, () => true)
    expect(shrunk.plan.map(({ kind }) => kind).sort()).toEqual(['crash', 'partition'])
    expect(crashThenPartition(shrunk)).toEqual(shrunk.failed)
    expect(shrunk.scenario).toMatchObject({
      nodes: 1,
      byzantine: 0,
      taste: false,
      transfersPerMinute: 0,
      socialPerMinute: 0
    })
    expect(shrunk.scenario.virtualMs).toBe(Math.ceil(shrunk.failed.at) + 1000)
    expect(shrunk.runs).toBeLessThan(250)
  })

  it('keeps enough honest nodes for f < n/3 when the failure needs a Byzantine node', () => {
    const shrunk = shrink(
      run,
      ({ plan }) =>
        plan.some(fault => fault.kind === 'liar') ? { invariant: 'L1', message: 'stall', at: 1000 } : null,
      () => true
    )
    expect(shrunk.plan).toHaveLength(1)
    expect(shrunk.plan[0]?.kind).toBe('liar')
    expect(shrunk.scenario).toMatchObject({ nodes: 4, byzantine: 1, healAtMs: 0 })
  })

  it('keeps the original failure instead of switching to a different one, and stops shrinking at its time limit', () => {
    const changingFailure = (candidate: Run): RunFailure => ({
      invariant: candidate.plan.length === run.plan.length ? 'S1' : 'S2',
      message: '',
      at: 1e9
    })
    expect(shrink(run, changingFailure, () => true).plan).toHaveLength(run.plan.length)
    expect(shrink(run, crashThenPartition, () => false)).toMatchObject({ runs: 1, plan: run.plan })
    expect(() =>
      shrink(
        run,
        () => null,
        () => true
      )
    ).toThrow('does not fail')
  })
})
