/** @module-tag slow */
import { parseArgs } from 'node:util'
import { expect, it } from 'vitest'
import { FAMILIES } from '#core/families/registry'
import { planCampaign } from '#sim/cli/campaign'
import { FLAGS, readOptions } from '#sim/cli/flags'
import { ALL_ADVERSARY_KINDS } from '#sim/engine/scenario'
import { limitSeeds, planBatches, simulatorArgs } from './longRunPlan.ts'
import type { Batch, Selection } from './longRunPlan.ts'

/** Returns about as many batches as two cores run in two hours. */
function firstBatches(firstSeed: number, selection?: Selection): Batch[] {
  const batches = planBatches(firstSeed, selection)
  return Array.from({ length: 900 }, () => batches.next().value)
}

const batches = firstBatches(1_000_000)
const valuesOf = (flag: string, some = batches) => new Set(some.flatMap(({ flags }) => flags[flag] ?? []))

it('plans only batches that the simulator accepts, and never repeats a seed', () => {
  const seeds = batches.flatMap(batch => {
    const campaign = planCampaign(readOptions(parseArgs({ args: simulatorArgs(batch), options: FLAGS }).values))
    expect(campaign.createRun(campaign.jobs[0]!).scenario.seed).toBe(batch.firstSeed)
    return campaign.jobs.map(({ seed }) => seed)
  })
  expect(seeds).toEqual(seeds.map((_, index) => 1_000_000 + index))
})

it('runs every scenario in every mode of every family, and Byzantine lenders with backing', () => {
  const variants = new Set(FAMILIES.flatMap(({ name, modes }) => modes.map(mode => `${name}:${mode}`)))
  for (const name of new Set(batches.map(({ scenario }) => scenario))) {
    const own = batches.filter(({ scenario }) => scenario === name)
    const expected = name.startsWith('lenders') ? new Set(['midnight:backed']) : variants
    expect(new Set(own.map(({ flags }) => `${flags.family}:${flags.mode}`)), name).toEqual(expected)
  }
})

it('runs Byzantine lenders in rooms that have more members than seats, and social load', () => {
  const halls = batches.filter(({ scenario }) => scenario === 'lenders in a hall')
  expect(halls).not.toEqual([])
  for (const batch of halls) {
    const campaign = planCampaign(readOptions(parseArgs({ args: simulatorArgs(batch), options: FLAGS }).values))
    for (const { scenario } of campaign.jobs.map(job => campaign.createRun(job))) {
      expect(scenario).toMatchObject({ byzantine: 1, liars: ['lender'] })
      expect(scenario.committeeSize).toBeGreaterThan(0)
      expect(scenario.committeeSize).toBeLessThan(scenario.nodes)
      expect(scenario.socialPerMinute).toBeGreaterThan(0)
    }
  }
})

it('covers every Byzantine behaviour, rooms of 4 to 16 nodes and halls of up to 300, with fewer than a third Byzantine', () => {
  expect(new Set([...valuesOf('adversaries'), ...valuesOf('attack')])).toEqual(new Set(ALL_ADVERSARY_KINDS))
  expect(valuesOf('nodes')).toEqual(
    new Set([...Array.from({ length: 13 }, (_, index) => 4 + index), 33, 34, 40, 64, 300])
  )
  expect(batches.filter(({ flags }) => 3 * Number(flags.byzantine) >= Number(flags.nodes))).toEqual([])
})

it('repeats the same sequence for the same first seed only', () => {
  expect(firstBatches(1_000_000)).toEqual(batches)
  expect(firstBatches(1_000_001).map(({ flags }) => flags)).not.toEqual(batches.map(({ flags }) => flags))
})

it('can be restricted to rooms, to one family and to one size', () => {
  const selected = firstBatches(1, { rooms: true, family: 'vision', nodes: 9 })
  expect(['mix', 'family', 'nodes', 'visitors'].map(flag => [...valuesOf(flag, selected)])).toEqual([
    ['room'],
    ['vision'],
    [9],
    []
  ])
})

const countSeeds = (some: Batch[]) => some.reduce((sum, { seeds }) => sum + seeds, 0)

it('keeps to each limit on seeds, and ends when the limits leave nothing to run', () => {
  const even = [...limitSeeds(planBatches(1), { perScenario: 7 })]
  for (const name of new Set(batches.map(({ scenario }) => scenario)))
    expect(countSeeds(even.filter(({ scenario }) => scenario === name))).toBe(7)

  const small = [...limitSeeds(planBatches(1), { total: 2000, fromSevenNodes: 5, perOtherMode: 0 })]
  expect(countSeeds(small)).toBe(2000)
  expect(countSeeds(small.filter(({ flags }) => Number(flags.nodes) >= 7))).toBe(5)
  expect(valuesOf('mode', small)).toEqual(new Set(FAMILIES.map(({ modes }) => modes[0])))

  expect(countSeeds([...limitSeeds(planBatches(1, { nodes: 7 }), { fromSevenNodes: 3 })])).toBe(3)
})
