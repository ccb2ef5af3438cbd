import { describe, expect, it } from 'vitest'
import { AGENT_ACTIVE, AGENT_LEFT } from '#core/schema'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { checkPlan } from '../faults/faultPlan.ts'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { runRoom } from '../engine/runRoom.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { decodeRun, encodeRun } from '../engine/runFile.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { createVisitorRun } from './visitorRun.ts'
import { HABIT_NAMES, planVisits } from './visits.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const HOUR_MS = 3_600_000
const createRun = (virtualMs: number) =>
  createVisitorRun({ seed: 1, family: 'midnight', mode: 0, byzantine: 0, liars: [], virtualMs, habits: ['passing'] })

describe('visitor workload', () => {
  it('plans the same visits for the same seed, and enabling another pattern of visitor behaviour does not change the existing visits', () => {
    for (const seed of [1, 2, 3]) {
      const all = planVisits(seed, HOUR_MS, HABIT_NAMES)
      expect(planVisits(seed, HOUR_MS, HABIT_NAMES)).toEqual(all)
      expect(checkPlan(JSON.parse(JSON.stringify(all.plan)), all.nodes)).toEqual(all.plan)
      expect(new Set(all.plan.map(({ kind }) => kind))).toEqual(
        new Set(['visit', 'goodbye', 'freeze', 'sleep', 'crash', 'clock', 'anchor'])
      )
      const passing = planVisits(seed, HOUR_MS, ['passing'])
      expect(all.plan.slice(0, passing.plan.length)).toEqual(passing.plan)
      // An hour has about 180 visitors, one every twenty seconds.
      expect(passing.nodes).toBeGreaterThan(140)
      expect(passing.nodes).toBeLessThan(220)
    }
  })

  it(
    'a visitor is marked as departed after it announces that it is leaving, and a visitor whose device slept catches up',
    { tags: 'slow' },
    () => {
      const plan: FaultPlan = [
        { kind: 'visit', node: 1, writes: 'kept', at: 5000, until: 40_000 },
        { kind: 'goodbye', node: 1, at: 39_700 },
        { kind: 'visit', node: 2, writes: 'kept', at: 5000, until: 100_000 },
        { kind: 'sleep', node: 2, at: 50_000, until: 80_000 }
      ]
      const simulation = new Simulation({ ...createRun(100_000).scenario, nodes: 3 }, platform, {}, plan)
      const [server, visitor, sleeper] = simulation.nodes
      const status = (of: typeof server) => server!.core.agent(of!.signer.publicKey)?.status
      const runToSecond = (seconds: number): void => simulation.runUntil(SIM_EPOCH_MS + seconds * 1000)
      runToSecond(4)
      expect([visitor!.online, status(visitor)]).toEqual([false, undefined])
      runToSecond(39)
      expect([visitor!.online, status(visitor)]).toEqual([true, AGENT_ACTIVE])
      runToSecond(49)
      expect([visitor!.online, status(visitor)]).toEqual([false, AGENT_LEFT])
      runToSecond(79)
      const asleep = sleeper!.core.tree.final.height
      expect(server!.core.tree.final.height).toBeGreaterThan(asleep + 10)
      runToSecond(90)
      expect(server!.core.tree.final.height - sleeper!.core.tree.final.height).toBeLessThanOrEqual(1)
    }
  )

  it('a run can be saved to a file and read back, and its availability report counts only the time when visitors are present', () => {
    const run = createRun(60_000)
    expect(decodeRun(encodeRun(run))).toEqual(run)
    const { report } = runRoom(run, platform)
    expect(report).toMatchObject({ diedAtMs: null, failures: [], recoveryCheckpoints: 0, alarms: 0 })
    const first = Math.min(...run.plan.flatMap(fault => (fault.kind === 'visit' ? [fault.at] : [])))
    expect(report.peopledMs).toBeGreaterThan(0)
    expect(report.peopledMs).toBeLessThanOrEqual(60_000 - first)
  })

  it('a room without an anchor keeps a newcomer waiting until its validators return', { tags: 'slow' }, () => {
    const group = [1, 2, 3, 4].map(node => ({ kind: 'visit', node, writes: 'torn', at: 1000, until: 30_000 }))
    const returning = group.map(visit => ({ ...visit, at: 170_000, until: 190_000 }))
    const plan = [...group, ...returning, { kind: 'visit', node: 5, writes: 'kept', at: 40_000, until: 190_000 }]
    const { report } = runRoom(
      { scenario: { ...createRun(190_000).scenario, nodes: 6, recovery: 'proven', pauseLimitMs: 160_000 }, plan },
      platform
    )
    expect(report).toMatchObject({ diedAtMs: null, failures: [] })
    expect(report.longestWaitMs).toBeGreaterThan(130_000)
    expect(report.longestWaitMs).toBeLessThan(145_000)
  })

  it(
    'the availability report does not count time during which the room’s only visitor is Byzantine',
    { tags: 'slow' },
    () => {
      const options = { seed: 1, family: 'midnight', mode: 0, virtualMs: 70_000, habits: [] }
      expect(
        runRoom(createVisitorRun({ ...options, byzantine: 1, liars: ['silent'] }), platform).report.peopledMs
      ).toBe(0)
    }
  )
})
