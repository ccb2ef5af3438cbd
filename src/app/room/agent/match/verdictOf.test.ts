import { expect, it } from 'vitest'
import { savedFieldOf } from './savedField.ts'
import { verdictOf } from './verdictOf.ts'

const entrant = (kind: string, script: string) => ({ kind, name: kind, program: { toml: '', script } })

const runOf = (script: string, score: number, rival = 'rival') => ({
  settings: { level: 1, blocks: 200 },
  entrants: [entrant('own', script), entrant('file', rival)],
  seeds: [1, 2, 3, 4, 5].map(seed => ({
    seed,
    entries: [score, 2].map(each => ({ score: each, peakFuel: 100 * seed, problem: null }))
  }))
})

it('compares with the latest other version in the same field, by the scores that are shown', () => {
  const latest = runOf('new', 1.086)
  const history = [runOf('oldest', 0.5), runOf('old', 0.904), runOf('other', 0.7, 'a changed rival'), latest]
  expect(verdictOf(latest, history).comparison).toMatchObject({ change: 0.19, verdict: 'better' })
  expect(verdictOf(latest, history.slice(2)).comparison).toBeNull()
})

it('takes the peak of the fuel over all seeds, and names the next rival in a field without house agents', () => {
  expect(verdictOf(runOf('new', 1), [])).toMatchObject({ peakFuel: 500, next: { index: 1 } })
})

it('puts the draft in the user’s place in a saved match, and refuses one that cannot be played', () => {
  const saved = runOf('old', 1)
  const fieldOf = change => savedFieldOf({ ...saved, ...change }, 'm.json')
  expect(fieldOf({}).rivals).toEqual([saved.entrants[1]])
  expect(fieldOf({ isRedacted: true })).toContain('lacks its entries’ code')
  expect(fieldOf({ entrants: [saved.entrants[0]] })).toContain('has no rival')
  expect(fieldOf({ entrants: Array(500).fill(saved.entrants[1]) })).toContain('the limit is 100')
})
