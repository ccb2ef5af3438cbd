import { expect, it } from 'vitest'
import { nextToBeat, rankMatch } from './matchRanking.ts'

/** Ranks an author's entry with this score among three house agents, over one seed. */
function nextFor(score: number): string | undefined {
  const scores = { mine: score, wanderer: 0.8, copier: 1.1, tracker: 1.4 }
  const entrants = Object.keys(scores).map(name => ({ name, kind: name === 'mine' ? 'file' : 'house' }))
  const entries = Object.values(scores).map(each => ({ score: each, problem: null }))
  const standings = rankMatch({ entrants, seeds: [{ seed: 1, entries }] })
  const own = standings.find(({ index }) => index === 0)
  return nextToBeat(standings, own)?.entrant.name
}

it('names the weakest house agent that an entry has not passed, and never one that it leads', () => {
  expect([0.5, 0.81, 1.1, 1.2, 1.5].map(nextFor)).toEqual(['wanderer', 'copier', 'copier', 'tracker', undefined])
})
