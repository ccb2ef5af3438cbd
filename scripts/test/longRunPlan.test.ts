import { describe, expect, it } from 'vitest'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import {
  countFailures,
  renderResults,
  newProgress,
  nextSeedsPerCampaign,
  recordResult,
  restartCampaigns,
  resetFailedSlices,
  pickSamples,
  seedsDone,
  SLICE_SEEDS,
  remainingSlices,
  summariseRun
} from './longRunPlan'
import type { Campaign, LongRun, Progress, SeedResult } from './longRunPlan'

const campaign = (family: string, seeds: number): Campaign => ({ family, mode: null, nodes: 4, byzantine: 1, seeds })
const seedResult = (seed: number, invariant: string | null = null): SeedResult => ({
  seed,
  finalHeight: 10,
  messages: 100,
  logHash: `log ${seed}`,
  failed: invariant === null ? null : { invariant, message: 'broke', at: 1 }
})

describe('the plan that splits a long simulation into slices of seeds', () => {
  it('covers every seed exactly once, with a shorter last slice if needed', () => {
    const plan = [newProgress(campaign('chaos', 2 * SLICE_SEEDS + 3), 1000)]
    const seeds = remainingSlices(plan).flatMap(({ firstSeed, seeds: count }) =>
      Array.from({ length: count }, (_, i) => firstSeed + i)
    )
    expect(new Set(seeds).size).toBe(seeds.length)
    expect([Math.min(...seeds), Math.max(...seeds), seeds.length]).toEqual([
      1000,
      1000 + 2 * SLICE_SEEDS + 2,
      2 * SLICE_SEEDS + 3
    ])
  })

  it('puts fewer seeds in a slice when each seed takes longer to simulate', () => {
    const plan = [newProgress({ ...campaign('chaos', 50), minutes: 60 }, 0)]
    expect(remainingSlices(plan).map(({ seeds }) => seeds)).toEqual([8, 8, 8, 8, 8, 8, 2])
  })

  it('interleaves the slices of small and large seed ranges (campaigns), so that both advance at the same relative pace', () => {
    const plan = [
      newProgress(campaign('chaos', 40 * SLICE_SEEDS), 0),
      newProgress(campaign('vision', 10 * SLICE_SEEDS), 0)
    ]
    const firstHalf = remainingSlices(plan).slice(0, 25)
    expect(firstHalf.filter(slice => slice.campaign === 1)).toHaveLength(5)
  })

  it('resumes an interrupted slice and skips finished slices', () => {
    const plan = [newProgress(campaign('chaos', 2 * SLICE_SEEDS), 1000)]
    const progress = plan[0]!
    for (let i = 0; i < SLICE_SEEDS; i++) recordResult(progress, 0, seedResult(1000 + i))
    for (let i = 0; i < 7; i++) recordResult(progress, 1, seedResult(1000 + SLICE_SEEDS + i))
    expect(remainingSlices(plan)).toEqual([
      { campaign: 0, slice: 1, firstSeed: 1000 + SLICE_SEEDS + 7, seeds: SLICE_SEEDS - 7 }
    ])
    expect(seedsDone(progress)).toBe(SLICE_SEEDS + 7)
  })

  it('resets only the slices that contain failed seeds', () => {
    const plan = [newProgress(campaign('chaos', 2 * SLICE_SEEDS), 1000)]
    const progress = plan[0]!
    for (let i = 0; i < 2 * SLICE_SEEDS; i++)
      recordResult(progress, Math.floor(i / SLICE_SEEDS), seedResult(1000 + i, i === SLICE_SEEDS + 3 ? 'L2' : null))
    resetFailedSlices(progress)
    expect(remainingSlices(plan)).toEqual([
      { campaign: 0, slice: 1, firstSeed: 1000 + SLICE_SEEDS, seeds: SLICE_SEEDS }
    ])
    expect(countFailures(progress)).toEqual({ violations: 0, stalls: 0 })
  })

  it('does not count a slice’s liveness statistics twice when the slice is rerun', () => {
    const plan = [newProgress({ ...campaign('chaos', 2 * SLICE_SEEDS), attack: 'gate', minutes: 1 }, 0)]
    const progress = plan[0]!
    const healthy = { peopledMs: 1000, quietMs: 10, longestMs: 100, diedAtMs: null }
    const run = (slice: number, seed: number, failed: string | null, roomStats = healthy): void =>
      recordResult(progress, slice, { ...seedResult(seed, failed), ...roomStats })
    run(0, 0, null)
    run(1, SLICE_SEEDS, 'L7', { ...healthy, quietMs: 900, longestMs: 900 })
    run(1, SLICE_SEEDS + 1, 'L7')
    resetFailedSlices(progress)
    expect(progress.rooms).toEqual({ peopledMs: 1000, quietMs: 10, longestMs: 100, dead: 0 })
    run(1, SLICE_SEEDS, null)
    expect(progress.rooms).toEqual({ peopledMs: 2000, quietMs: 20, longestMs: 100, dead: 0 })
  })

  it('sums the liveness statistics of all consensus families into one table row', () => {
    const plan = ['chaos', 'vision'].map(family =>
      newProgress({ ...campaign(family, 100), attack: 'gate', minutes: 2 }, 0)
    )
    recordResult(plan[0]!, 0, { ...seedResult(0), peopledMs: 100_000, quietMs: 1000, longestMs: 6000, diedAtMs: null })
    recordResult(plan[0]!, 0, {
      ...seedResult(1, 'L7'),
      peopledMs: 20_000,
      quietMs: 9000,
      longestMs: 14_000,
      diedAtMs: 5000
    })
    recordResult(plan[1]!, 0, { ...seedResult(0), peopledMs: 80_000, quietMs: 0, longestMs: 2000, diedAtMs: null })
    const page = renderResults({ minutes: 10, commit: 'abc', processMs: 0, earlier: null, plan })
    expect(page).toContain('| attack: `gate` | chaos, vision | 3 of 200 | 2 min | 1 | 0 | 1 | 14.0 s | 5.0 % |')
    expect(page).toContain('Total: 3 seeds and 0.1 virtual hours')
  })

  it('reports the time simulated under randomised faults, and the number of runs that had too many Byzantine validators', () => {
    const mix = newProgress({ ...campaign('chaos', 100), mix: 'room', nodes: null, minutes: 4 }, 0)
    recordResult(mix, 0, { ...seedResult(0), virtualMs: 3_540_000, isOutOfBound: false })
    recordResult(mix, 0, { ...seedResult(1), virtualMs: 60_000, isOutOfBound: true })
    const plan = [mix, newProgress({ ...campaign('chaos', 100), attack: 'gate' }, 0)]
    expect(renderResults({ minutes: 10, commit: 'abc', processMs: 0, earlier: null, plan })).toContain(
      '| invited, any standard Byzantine behaviour | 2 of 100 | 1 h | 1 | 0 | 0 |'
    )
    expect(nextSeedsPerCampaign(remainingSlices(plan), 3).map(({ firstSeed, seeds }) => [firstSeed, seeds])).toEqual([
      [2, 3],
      [0, 3]
    ])
  })

  it('counts safety violations and liveness stalls separately', () => {
    const progress = newProgress(campaign('chaos', 10), 0)
    for (const result of [seedResult(0), seedResult(1, 'S1'), seedResult(2, 'L1'), seedResult(3, 'throw')])
      recordResult(progress, 0, result)
    expect(countFailures(progress)).toEqual({ violations: 2, stalls: 1 })
    expect(progress.failures.map(({ seed }) => seed)).toEqual([1, 2, 3])
  })
})

describe('the recorded results of a long simulation', () => {
  const runOf = (...plan: Progress[]): LongRun => ({
    minutes: 10,
    commit: 'abc',
    processMs: 7_200_000,
    earlier: null,
    plan
  })
  const progressAfter = (results: SeedResult[]): Progress => {
    const progress = newProgress(campaign('chaos', 2 * SLICE_SEEDS), 1000)
    for (const result of results) recordResult(progress, 0, result)
    return progress
  }

  it('get a different digest when one seed’s event history changes or the histories are reordered', () => {
    const digests = [
      progressAfter([seedResult(1000), seedResult(1001)]),
      progressAfter([seedResult(1000), { ...seedResult(1001), logHash: 'other' }]),
      progressAfter([seedResult(1001), seedResult(1000)]),
      progressAfter([seedResult(1000)])
    ].map(({ slices }) => slices[0]!.digest)
    expect(new Set(digests).size).toBe(4)
    expect(progressAfter([seedResult(1000), seedResult(1001)]).slices[0]).toEqual({
      done: 2,
      first: 'log 1000',
      digest: digests[0]
    })
  })

  it('get the same digest whether or not the run was interrupted', () => {
    const whole = progressAfter([seedResult(1000), seedResult(1001), seedResult(1002)])
    const resumed = JSON.parse(JSON.stringify(progressAfter([seedResult(1000), seedResult(1001)]))) as Progress
    recordResult(resumed, 0, seedResult(1002))
    expect(resumed).toEqual(whole)
  })

  it('are spot-checked by replaying a seed from each started batch (slice) in rotation', () => {
    const progress = newProgress(campaign('chaos', 3 * SLICE_SEEDS), 1000)
    const run = runOf(progress, newProgress(campaign('vision', 10), 1000))
    expect(pickSamples(run, 5)).toEqual([])
    for (const slice of [0, 2]) recordResult(progress, slice, seedResult(1000 + slice * SLICE_SEEDS))
    const seeds = [0, 1, 2].map(turn => pickSamples(run, turn).map(({ seed, logHash }) => [seed, logHash]))
    expect(seeds).toEqual([
      [[1000, 'log 1000']],
      [[1000 + 2 * SLICE_SEEDS, `log ${1000 + 2 * SLICE_SEEDS}`]],
      [[1000, 'log 1000']]
    ])
  })

  it('are never spot-checked by replaying a failed seed, because a bug fix changes that seed’s event history', () => {
    expect(pickSamples(runOf(progressAfter([seedResult(1000, 'S1')])), 0)).toEqual([])
    expect(pickSamples(runOf(progressAfter([seedResult(1000), seedResult(1001, 'S1')])), 0)).toMatchObject([
      { seed: 1000 }
    ])
  })

  it('can be reset entirely, or for one consensus family while the other families keep their progress', () => {
    const earlier = runOf(
      progressAfter([seedResult(1000), seedResult(1001, 'S1')]),
      newProgress(campaign('vision', SLICE_SEEDS), 1000)
    )
    recordResult(earlier.plan[1]!, 0, seedResult(1000))
    const next = {
      ...runOf(newProgress(campaign('chaos', SLICE_SEEDS), 1000), newProgress(campaign('vision', SLICE_SEEDS), 1000)),
      processMs: 0
    }
    const whole = restartCampaigns(earlier, () => true, next)
    expect([whole.plan.map(seedsDone), whole.processMs, whole.earlier]).toMatchObject([
      [0, 0],
      0,
      { seeds: 3, violations: 1 }
    ])
    const one = restartCampaigns(earlier, ({ family }) => family === 'chaos', next)
    expect([one.plan.map(seedsDone), one.processMs, one.earlier]).toMatchObject([
      [0, 1],
      earlier.processMs,
      { seeds: 2, violations: 1 }
    ])
  })

  it('include overall totals of seeds, virtual hours, safety violations and liveness stalls', () => {
    const run = runOf(
      progressAfter([seedResult(1, 'S1'), seedResult(2), seedResult(3, 'L2')]),
      progressAfter([seedResult(1), seedResult(2), seedResult(3)])
    )
    expect(summariseRun(run)).toEqual({ commit: 'abc', seeds: 6, virtualHours: 1, violations: 1, stalls: 1 })
  })

  it('match the tables in docs/FIGURES.md', () => {
    const read = (path: string): string =>
      readFileSync(fileURLToPath(new URL(`../../${path}`, import.meta.url)), 'utf8')
    for (const record of ['longRun', 'roomRun'])
      expect(read('docs/FIGURES.md'), record).toContain(
        renderResults(JSON.parse(read(`vectors/${record}.json`)) as LongRun)
      )
  })
})
