import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { SimClock } from './simClock.ts'
import { FAULT_FREE_CONDITIONS, LOST, SimNetwork } from './simNetwork.ts'
import { Random } from './random.ts'

const network = (nodes = 4, latency: readonly [number, number] = [10, 50]) =>
  new SimNetwork(nodes, latency, new Random(1))

describe('SimNetwork', () => {
  it('delivers within the latency range, and never instantly', () => {
    const faultFree = network()
    for (let i = 0; i < 500; i++)
      expect(faultFree.arrival(0, 1, 1000) - 1000).toSatisfy((ms: number) => ms >= 10 && ms <= 50)
    expect(network(2, [0, 0]).arrival(0, 1, 7)).toBe(8)
  })

  it('supports one-way and two-way partitions that overlap and heal independently', () => {
    const partitioned = network()
    const both = partitioned.partition([0, 1], false)
    const oneWay = partitioned.partition([0], true)
    expect([partitioned.arrival(0, 2, 0), partitioned.arrival(2, 0, 0), partitioned.arrival(0, 1, 0)]).toEqual([
      LOST,
      LOST,
      LOST
    ])
    expect(partitioned.arrival(1, 0, 0)).toBeGreaterThan(0)
    partitioned.heal(both)
    expect([partitioned.isPartitioned(2, 0), partitioned.isPartitioned(0, 2), partitioned.isPartitioned(0, 1)]).toEqual(
      [false, true, true]
    )
    partitioned.heal(oneWay)
    partitioned.heal(oneWay)
    for (let a = 0; a < 4; a++) for (let b = 0; b < 4; b++) expect(partitioned.isPartitioned(a, b)).toBe(false)
  })

  it('holds back messages on a clogged link and delivers them in one burst', () => {
    const clogged = network()
    clogged.clog(0, null, 5000)
    expect([1000, 2000, 4900].map(at => clogged.arrival(0, 1, at))).toEqual([5000, 5000, 5000])
    expect(clogged.arrival(1, 0, 1000)).toBeLessThan(1100)
    expect(clogged.arrival(0, 2, 6000)).toBeLessThan(6100)
  })

  it('loses, duplicates, delays and reorders messages at the configured rates', () => {
    const faulty = network()
    const permilleOf = (hit: () => boolean) => Array.from({ length: 4000 }, hit).filter(Boolean).length / 4
    faulty.conditions = { ...FAULT_FREE_CONDITIONS, lossMilli: 200 }
    expect(permilleOf(() => faulty.arrival(0, 1, 0) === LOST)).toSatisfy(
      (permille: number) => permille > 160 && permille < 240
    )
    faulty.conditions = { ...FAULT_FREE_CONDITIONS, duplicateMilli: 100 }
    expect(permilleOf(() => faulty.shouldDuplicate())).toSatisfy((permille: number) => permille > 70 && permille < 130)
    faulty.conditions = { ...FAULT_FREE_CONDITIONS, delayMilli: 300, delayMs: 3000, reorderMilli: 300, reorderMs: 300 }
    expect(permilleOf(() => faulty.arrival(0, 1, 0) > 350)).toSatisfy(
      (permille: number) => permille > 200 && permille < 330
    )
    expect(permilleOf(() => faulty.arrival(0, 1, 0) > 50)).toSatisfy(
      (permille: number) => permille > 400 && permille < 560
    )
  })
})

describe('SimClock', () => {
  it('finds the first simulated millisecond at which a node’s clock shows a given time, even after the clock’s drift changes', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: -100, max: 100 }),
        fc.integer({ min: -500, max: 500 }),
        fc.integer({ min: -100, max: 100 }),
        fc.nat(100_000),
        (rate, offset, drift, ahead) => {
          const clock = new SimClock(1_000_000, offset, rate)
          clock.drift(1_050_000, drift)
          const local = clock.at(1_050_000) + ahead
          const when = clock.when(local)
          expect(clock.at(when)).toBeGreaterThanOrEqual(local)
          expect(clock.at(when - 1)).toBeLessThan(local)
        }
      )
    )
  })

  it('runs 10 % fast while it drifts, and jumps back when it is resynchronised', () => {
    const clock = new SimClock(0, 5, 0)
    clock.drift(1000, 100)
    expect(clock.at(11_000)).toBe(12_005)
    clock.resync()
    expect(clock.at(11_000)).toBe(11_005)
  })
})
