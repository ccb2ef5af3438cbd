/**
 * Checks the simulated attacks against the theory. Every comparison uses a 99.9 % confidence
 * interval, because the tests make dozens of them. The seeds are fixed, so the results are too.
 * @module-tag slow
 */
import { describe, expect, it, vi } from 'vitest'
import type { ApiResult } from '#shared/apiResult'
import { giveUpDeficit, type Attack, type AttackBatch } from '#shared/lab/longestChainAttacks'
import { runAttacks } from '#sim/longestChain/attacks/runAttack'
import { proportionOf, shareOf, sumOf, type Estimate } from './estimates.ts'
import { measureDoubleSpend, measureSelfishMining } from './measurements.ts'
import { exactSuccess, nakamotoSuccess, selfishShare } from './theory.ts'

const Z_999 = 3.29
const api = { runAttacks: async (batch: AttackBatch) => runAttacks(batch) }

function valueOf<T>(result: ApiResult<T>): T {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

/** @param runs a multiple of 100 */
const talliesOf = (attack: Attack, runs: number) =>
  Array.from({ length: runs / 100 }, (_, batch) =>
    valueOf(runAttacks({ attack, seed: 1, first: 100 * batch + 1, count: 100 }))
  ).flat()
const successRate = (percent: number, confirmations: number, attempts: number) =>
  proportionOf(sumOf(talliesOf({ kind: 'doubleSpend', percent, confirmations }, attempts)), Z_999)
const share = (attack: Attack, runs: number) => shareOf(talliesOf(attack, runs), Z_999)

function expectWithin({ low, high }: Estimate, theory: number) {
  expect(theory).toBeGreaterThanOrEqual(low)
  expect(theory).toBeLessThanOrEqual(high)
}

describe('the measured success rate of a double spend', () => {
  it.each([
    [10, 1],
    [10, 2],
    [20, 4],
    [30, 2],
    [30, 6]
  ])('agrees with the exact formula at %i per cent and %i confirmations', (percent, confirmations) => {
    expectWithin(successRate(percent, confirmations, 1000), exactSuccess(percent / 100, confirmations))
  })

  it.each([10, 20, 30, 40, 45])('agrees with the exact formula over 5,000 attempts at %i per cent', percent => {
    for (const depth of [1, 3, 6, 10])
      expectWithin(successRate(percent, depth, 5000), exactSuccess(percent / 100, depth))
  })

  it("is higher than Nakamoto's approximation at ten confirmations", () => {
    const measured = successRate(30, 10, 2500)
    expectWithin(measured, exactSuccess(0.3, 10))
    expect(measured.low).toBeGreaterThan(nakamotoSuccess(0.3, 10))
  })

  it('is 100 per cent for a clear majority, however long the merchant waits', () => {
    expect(successRate(60, 10, 500).rate).toBe(1)
  })

  it('falls short of certainty in an even race, by as much as giving up explains', () => {
    const measured = successRate(50, 10, 3000)
    expect(measured.high).toBeLessThan(1)
    expectWithin(measured, exactSuccess(0.5, 10, giveUpDeficit(50)))
  })

  it('loses less than 0.1 percentage points to giving up, up to 45 per cent of the hash power', () => {
    for (let percent = 1; percent <= 45; percent++)
      for (let depth = 0; depth <= 10; depth++) {
        const patient = exactSuccess(percent / 100, depth)
        expect(patient - exactSuccess(percent / 100, depth, giveUpDeficit(percent))).toBeLessThan(0.001)
      }
  })
})

describe("a selfish miner's measured share", () => {
  it.each([
    [20, 0, 'less'],
    [40, 0, 'more'],
    [35, 50, 'more'],
    [25, 100, 'more']
  ])('agrees with the formula at %i per cent and gamma %i: %s than honest mining', (percent, gammaPercent, gain) => {
    const measured = share({ kind: 'selfishMining', percent, gammaPercent }, 100)
    expectWithin(measured, selfishShare(percent / 100, gammaPercent / 100))
    expect(gain === 'more' ? measured.low - percent / 100 : percent / 100 - measured.high).toBeGreaterThan(0)
  })

  it.each([0, 50, 100])('agrees with the formula over 1,000 runs at gamma %i', gammaPercent => {
    for (const percent of [10, 25, 35, 45])
      expectWithin(
        share({ kind: 'selfishMining', percent, gammaPercent }, 1000),
        selfishShare(percent / 100, gammaPercent / 100)
      )
  })
})

describe('a measurement', () => {
  it('reports its progress, and the attempts that succeeded', async () => {
    const onProgress = vi.fn<(partial: unknown, done: number) => void>()
    const { points } = valueOf(await measureDoubleSpend(api, { percent: 10 }, { runs: 125, onProgress }))
    expect(onProgress.mock.calls.map(([, done]) => done)).toEqual([0.8, 1])
    expect(points.map(({ measured }) => measured.total)).toEqual(Array.from({ length: 11 }, () => 125))
    const attack: Attack = { kind: 'doubleSpend', percent: 10, confirmations: 1 }
    const batch = { attack, seed: 1, first: points[1]!.successes[0]!, count: 1 }
    expect(valueOf(runAttacks(batch))).toEqual([{ hits: 1, total: 1 }])
  })

  it('starts no further batch after it is cancelled', async () => {
    const controller = new AbortController()
    const counting = { runAttacks: vi.fn(api.runAttacks) }
    const measuring = measureSelfishMining(counting, { gammaPercent: 0 }, { signal: controller.signal })
    controller.abort()
    expect(await measuring).toMatchObject({ ok: false, code: 'cancelled' })
    expect(counting.runAttacks).toHaveBeenCalledOnce()
  })
})
