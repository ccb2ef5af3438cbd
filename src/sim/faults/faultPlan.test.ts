import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checkPlan, describeFault, FAULT_KINDS, planFaults } from './faultPlan.ts'
import type { Fault } from './faultPlan.ts'
import { FAULT_FREE, STANDARD, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'

const scenario = (change: Partial<Scenario> & { seed: number }): Scenario =>
  createScenario('standard', {
    nodes: 4,
    byzantine: 1,
    ...change
  })

describe('planFaults', () => {
  it('is deterministic, and produces a valid plan that survives a JSON round trip', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 1, max: 12 }), fc.nat(3), (seed, nodes, byzantine) => {
        const plan = planFaults(scenario({ seed, nodes, byzantine: Math.min(byzantine, nodes - 1) }))
        expect(planFaults(scenario({ seed, nodes, byzantine: Math.min(byzantine, nodes - 1) }))).toEqual(plan)
        expect(checkPlan(JSON.parse(JSON.stringify(plan)), nodes)).toEqual(plan)
        for (const fault of plan) expect(describeFault(fault)).toContain(fault.kind)
      }),
      { numRuns: 40 }
    )
  })

  it('plans nothing for a fault-free scenario, and at least one fault of each kind whose rate is above 0', () => {
    expect(planFaults(scenario({ ...FAULT_FREE, seed: 1 }))).toEqual([])
    const rare = { partitionMilli: 1, clogMilli: 1, crashMilli: 1, wipeMilli: 1, freezeMilli: 1, clockMilli: 1 }
    const plan = planFaults(scenario({ ...FAULT_FREE, ...rare, byzantine: 0, healAtMs: 30_000, seed: 1 }))
    expect(plan.map(({ kind }) => kind)).toEqual(['partition', 'clog', 'crash', 'wipe', 'freeze', 'clock'])
  })

  it('spreads the start time of Byzantine behaviour over the whole run across seeds, without changing the other faults', () => {
    const times = Array.from({ length: 60 }, (_, i) => {
      const [adversary, ...others] = planFaults(scenario({ seed: i + 1 }))
      expect(others).toEqual(planFaults(scenario({ seed: i + 1, lateLiarMilli: 0 })).slice(1))
      return adversary!.at
    })
    const third = STANDARD.virtualMs / 3
    const share = (from: number, to: number) => times.filter(at => at >= from && at < to).length
    expect(times.filter(at => at === 0).length).toBeGreaterThan(5)
    for (const begin of [1, third, 2 * third]) expect(share(begin, begin + third)).toBeGreaterThan(5)
  })

  it('assigns every standard Byzantine behaviour but no snapshot attack, since a standard run is too short for a node to fetch a snapshot', () => {
    const behaviours = new Set(
      Array.from({ length: 200 }, (_, seed) =>
        planFaults(scenario({ seed })).flatMap(fault => (fault.kind === 'liar' ? [fault.lie] : []))
      ).flat()
    )
    expect([...behaviours].sort()).toEqual([...STANDARD.liars].sort())
    expect(behaviours).not.toContain('lyingSnapshot')
    expect(behaviours).not.toContain('stalledServer')
  })

  it('picks one honest node for storage wipes, and not the Byzantine node, if the Byzantine node’s attack still lets it vote normally', () => {
    const wiped = planFaults(scenario({ seed: 5, liars: ['forge'], wipeMilli: 500 })).flatMap(fault =>
      fault.kind === 'wipe' ? [fault.node] : []
    )
    expect(new Set(wiped).size).toBe(1)
    expect(wiped).not.toContain(3)
  })

  it('limits storage wipes so that wiped nodes and silent Byzantine nodes together make up less than a third of the nodes', () => {
    const wiped = (nodes: number, byzantine: number) => {
      const plan = planFaults(scenario({ seed: 5, nodes, byzantine, liars: ['silent'], wipeMilli: 500 }))
      return new Set(plan.flatMap(fault => (fault.kind === 'wipe' ? [fault.node] : [])))
    }
    expect(wiped(4, 1)).toEqual(new Set([3]))
    expect(wiped(3, 0).size).toBe(0)
    expect([...wiped(7, 1)].filter(node => node !== 6)).toHaveLength(1)
    expect(wiped(4, 0).size).toBe(1)
  })
})

describe('checkPlan', () => {
  it.each<[string, unknown]>([
    ['a plan that is not a list', {}],
    ['an event that is not an object', [1]],
    ['an unknown fault kind', [{ kind: 'flood', at: 0, until: 1 }]],
    ['an event that ends before it starts', [{ kind: 'freeze', node: 0, at: 2, until: 1 }]],
    ['a node index that is out of range', [{ kind: 'freeze', node: 4, at: 0, until: 1 }]],
    ['an unknown Byzantine behaviour', [{ kind: 'liar', node: 1, lie: 'exaggerate', at: 0 }]],
    ['a Byzantine node without a start time', [{ kind: 'liar', node: 1, lie: 'silent' }]],
    ['a negative probability', [{ kind: 'loss', milli: -1, at: 0, until: 1 }]],
    ['a delay without a duration', [{ kind: 'delay', milli: 1, at: 0, until: 1 }]],
    ['a partition with an unknown node', [{ kind: 'partition', left: [9], oneWay: true, at: 0, until: 1 }]],
    ['a clog with an invalid endpoint', [{ kind: 'clog', from: 0, to: 'all', at: 0, until: 1 }]],
    ['a crash with an unknown write mode', [{ kind: 'crash', node: 0, writes: 'half', at: 0, until: 1 }]],
    ['a wipe without a backup flag', [{ kind: 'wipe', node: 0, at: 0, until: 1 }]],
    ['a clock drift that is out of range', [{ kind: 'clock', node: 0, rateMilli: 1000, at: 0, until: 1 }]]
  ])('rejects %s', (_, plan) => {
    expect(() => checkPlan(plan, 4)).toThrow(/fault/)
  })

  it('accepts one fault of each kind', () => {
    const plan = planFaults(scenario({ seed: 2, breakMilli: 50 }))
    const each = FAULT_KINDS.map(kind => plan.find(fault => fault.kind === kind)).filter(
      (fault): fault is Fault => fault !== undefined
    )
    expect(checkPlan(each, 4)).toHaveLength(FAULT_KINDS.length)
  })
})
