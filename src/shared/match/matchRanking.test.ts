import { describe, expect, it } from 'vitest'
import { Random } from '#sim/engine/random'
import { compareVersions } from './compareVersions.ts'
import { formatChange, nextToBeat, rankMatch, shownDifference } from './matchRanking.ts'
import { practiceField } from './practiceField.ts'
import { houseEntrant } from './runMatch.ts'

/** Each entry has its score in each seed. All but `mine` are house agents. */
function matchOf(scores: Record<string, number[]>, settings = {}) {
  const columns = Object.values(scores)
  return {
    settings: { blocks: 200, ...settings },
    entrants: Object.keys(scores).map(name => ({ name, kind: name === 'mine' ? 'file' : 'house' })),
    seeds: columns[0].map((_, seed) => ({ seed, entries: columns.map(each => ({ score: each[seed], problem: null })) }))
  }
}

const ranksOf = (scores: Record<string, number[]>) => rankMatch(matchOf(scores)).map(({ rank }) => rank)
/** Ten scores with this mean. */
const around = (mean: number, swing = 0) => Array.from({ length: 10 }, (_, seed) => mean + (seed % 2 ? swing : -swing))

/** Ten seeds for each mean, with about the noise of a real match. */
function noisyField(means: number[], random: Random) {
  const noise = () => [1, 2, 3, 4].reduce(sum => sum + random.below(1001) / 1000 - 0.5, 0) / 9
  return Object.fromEntries(means.map((mean, i) => [`entry ${i}`, around(mean).map(score => score + noise())]))
}

describe('places', () => {
  it('are shared up to the lead that a paired t-test calls clear', () => {
    // The standard error is 0.03, and t is 2.262 for ten seeds, so the limit is 0.0679.
    expect(ranksOf({ a: around(1.067, 0.09), b: around(1) })).toEqual([1, 1])
    expect(ranksOf({ a: around(1.069, 0.09), b: around(1) })).toEqual([1, 2])
    // The standard error is 0.01, and t is 2.776 for five seeds.
    const five = (mean: number) => [mean - 0.03, mean - 0.01, mean, mean + 0.01, mean + 0.03]
    expect(ranksOf({ a: five(1.027), b: [1, 1, 1, 1, 1] })).toEqual([1, 1])
    expect(ranksOf({ a: five(1.028), b: [1, 1, 1, 1, 1] })).toEqual([1, 2])
  })

  it('ignore the luck that a seed brings to both', () => {
    expect(ranksOf({ a: around(1.01, 0.3), b: around(1, 0.3) })).toEqual([1, 2])
  })

  it('are not merged by an erratic entry', () => {
    expect(ranksOf({ erratic: around(1.3, 0.8), good: around(1.2), poor: around(1) })).toEqual([1, 1, 3])
    expect(ranksOf({ good: around(1.2), erratic: around(1.1, 0.6), poor: around(1) })).toEqual([1, 1, 3])
  })

  it('break a chain of near ties, and never contradict the scores', () => {
    const means = Array.from({ length: 100 }, (_, i) => 0.5 + i / 100)
    const standings = rankMatch(matchOf(noisyField(means, new Random(1, 0))))
    const ranks = standings.map(({ rank }) => rank)
    const scores = standings.map(({ score }) => score.mean)
    expect(ranks).toEqual(ranks.toSorted((a, b) => a - b))
    expect(scores).toEqual(scores.toSorted((a, b) => b - a))
    for (const [row, rank] of ranks.entries()) expect(scores[rank - 1] - scores[row]).toBeLessThan(0.2)
    expect(standings.filter(({ rank, clearLead }, row) => clearLead && ranks[row + 1] === rank)).toEqual([])
  })

  it('break such a chain with only five seeds', () => {
    const means = Array.from({ length: 30 }, (_, i) => 0.5 + i / 30)
    const field = Object.entries(noisyField(means, new Random(1, 0))).map(([name, each]) => [name, each.slice(0, 5)])
    const standings = rankMatch(matchOf(Object.fromEntries(field)))
    for (const { rank, score } of standings) expect(standings[rank - 1].score.mean - score.mean).toBeLessThan(0.2)
  })

  it.each([2, 7, 30, 100])('put all of %i equal entries first in most matches', size => {
    const random = new Random(1, size)
    const fields = Array.from({ length: 50 }, () => noisyField(Array(size).fill(1), random))
    expect(fields.filter(field => ranksOf(field).at(-1) === 1).length).toBeGreaterThanOrEqual(42)
  })

  it('follow the scores of one seed, and claim no clear lead', () => {
    expect(rankMatch(matchOf({ a: [1.2], b: [1], c: [1] }))).toMatchObject([
      { rank: 1, isShared: false, clearLead: null },
      { rank: 2, isShared: true, clearLead: null },
      { rank: 2, isShared: true, clearLead: null }
    ])
  })
})

it('names the weakest house agent that an entry has not passed, and never one that it leads', () => {
  const house = { wanderer: around(0.8), copier: around(1.1), tracker: around(1.4) }
  function nextFor(score: number): string | undefined {
    const standings = rankMatch(matchOf({ mine: around(score, 0.1), ...house }))
    const own = standings.find(({ index }) => index === 0)
    return nextToBeat(standings, own)?.entrant.name
  }
  expect([0.5, 0.81, 1.1, 1.2, 1.5].map(nextFor)).toEqual(['wanderer', 'copier', 'copier', 'tracker', undefined])
})

it('shows a difference that agrees with the scores shown', () => {
  expect(formatChange(shownDifference(1.086, 0.904))).toBe('+0.19')
  expect(formatChange(shownDifference(0.904, 1.086))).toBe('−0.19')
  expect(formatChange(shownDifference(1.001, 1.004))).toBe('+0.00')
})

describe('two versions of an entry', () => {
  const version = (mine: number[], settings = {}) => matchOf({ mine, yes: around(0.5) }, settings)
  const first = version(around(1, 0.3))

  it.each([
    [around(1.05, 0.31), 'better'],
    [around(0.95, 0.31), 'worse'],
    [around(1.05, 0.1), 'unclear'],
    [around(1, 0.3), 'same']
  ])('are compared seed by seed, case %#', (scores, verdict) => {
    expect(compareVersions(first, version(scores), 0)).toMatchObject({ seeds: 10, verdict })
  })

  it('are compared on the seeds that both have played', () => {
    const comparison = { seeds: 1, before: 0.7, after: 1.5, change: 0.8, margin: null, verdict: 'unclear' }
    expect(compareVersions(first, version([1.5]), 0)).toEqual(comparison)
  })

  it('are not compared across levels, fields or seats', () => {
    expect(compareVersions(first, version(around(1), { level: 2 }), 0)).toBeNull()
    expect(compareVersions(first, matchOf({ mine: around(1), copier: around(1) }), 0)).toBeNull()
    expect(compareVersions(first, matchOf({ yes: around(1), mine: around(1) }), 0)).toBeNull()
  })
})

it('fills a practice field with numbered house agents, and favours the strongest', () => {
  const house = ['yes', 'copier', 'tracker'].map(name => houseEntrant(name, ''))
  const namesOf = (count: number) => practiceField(house, count).map(({ name }) => name)
  expect(namesOf(1)).toEqual(['tracker'])
  expect(namesOf(5)).toEqual(['yes', 'copier', 'copier 2', 'tracker', 'tracker 2'])
  expect(new Set(namesOf(99)).size).toBe(99)
})
