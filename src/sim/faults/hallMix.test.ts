import { describe, expect, it } from 'vitest'
import { decodeRun, encodeRun } from '../engine/runFile.ts'
import { hallRun } from '../testing/halls.ts'
import { range } from '../testing/defaultRoom.ts'

describe('the hall mix', () => {
  const small = range(1, 60).map(seed => hallRun({ seed }))
  const large = hallRun({ seed: 2, nodes: 300 })

  it('can be saved as a run file', () => {
    for (const run of [...small, large]) expect(decodeRun(encodeRun(run))).toEqual(run)
  })

  it('has more members than seats, and more Byzantine ones than a committee tolerates only with an anchor', () => {
    for (const { scenario } of small) {
      expect(scenario.nodes).toBeGreaterThan(2 * scenario.committeeSize)
    }
    const captured = small.filter(({ scenario }) => 3 * scenario.byzantine >= scenario.committeeSize)
    expect(new Set(captured.map(({ scenario }) => scenario.recovery))).toEqual(new Set(['anchored']))
    expect(small.some(({ scenario }) => scenario.recovery === 'proven' && scenario.byzantine > 0)).toBe(true)
    for (const kind of ['hold', 'crowd', 'wipe'])
      expect(captured.some(({ plan }) => plan.some(fault => fault.kind === kind))).toBe(true)
    expect(large.scenario).toMatchObject({ committeeSize: 32, byzantine: 30 })
  })

  it('lets most of 300 members arrive within about a minute, and then lock, leave and be cut off', () => {
    const visits = large.plan.filter(({ kind }) => kind === 'visit')
    expect(visits.filter(({ at }) => at <= 65_000).length).toBeGreaterThan(260)
    expect(visits.filter(({ until }) => until <= large.scenario.healAtMs).length).toBeGreaterThan(20)
    expect(large.plan.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['goodbye', 'crash', 'sleep', 'partition', 'liar'])
    )
  })

  it('never restarts or wakes a member outside its visit', () => {
    for (const { plan } of [...small, large])
      for (const { kind, node, at, until } of plan) {
        if (node === 0 || (kind !== 'crash' && kind !== 'sleep')) continue
        const visit = plan.find(other => other.kind === 'visit' && other.node === node)
        expect(visit.at < at && until < visit.until).toBe(true)
      }
  })
})
