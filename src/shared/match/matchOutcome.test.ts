import { expect, it } from 'vitest'
import { outcomeOf } from './matchOutcome.ts'

interface Played {
  score: number
  love?: number
  like?: number
  lent?: number
  failedTurns?: number
}

/** A match whose seeds all have these scores, and whose replay is one turn. */
function matchOf(field: Record<string, Played>, seeds = 1) {
  const played = Object.values(field)
  const listeners = played.flatMap(({ love = 0, like = 0 }, entry) => [
    ...Array.from({ length: love }, () => ({ love: entry, like: null })),
    ...Array.from({ length: like }, () => ({ love: null, like: entry }))
  ])
  const replay = { seed: 1, turns: [{ listeners, entries: played.map(({ lent = 0 }) => ({ ally: null, lent })) }] }
  const entries = played.map(({ score, failedTurns = 0 }) => ({ score, failedTurns, problem: null }))
  return {
    entrants: Object.keys(field).map(name => ({ name, kind: 'file' })),
    seeds: Array.from({ length: seeds }, (_, index) => ({ seed: index + 1, entries, ...(index === 0 && { replay }) }))
  }
}

const FIELD = {
  ann: { score: 1.5, love: 6, like: 2, lent: 3 },
  bob: { score: 1, love: 4, like: 5 },
  cy: { score: 0.5, failedTurns: 2 }
}

it('names the winner, and what it had more of than the runner-up, by the tickets that this brought', () => {
  expect(outcomeOf(matchOf(FIELD))).toEqual({
    winner: 'ann won with 1.50.',
    why: 'ann beat bob on allies (3.0 tickets a turn against 0.0) and love (6.0 listeners a turn against 4.0).'
  })
})

it('compares the winner with a reader who has lost, and counts the turns that errors cost in every seed', () => {
  const nameOf = ({ name }, startsSentence) => (name !== 'cy' ? name : startsSentence ? 'You' : 'you')
  expect(outcomeOf(matchOf(FIELD, 5), nameOf, 2).why).toMatch(
    /^In the first seed, ann beat you on love .*\. You lost 10 turns to errors\.$/
  )
})

it('gives no reason from a replay in which the winner earned less', () => {
  const { why } = outcomeOf(matchOf({ ann: { score: 1.5, like: 3 }, bob: { score: 1, love: 4 } }, 5))
  expect(why).toBe('In the first seed, ann earned no more than bob, so the lead comes from the others.')
})

it('names the first few who share first place, and no winner of a field of one', () => {
  const equals = names => matchOf(Object.fromEntries(names.map(name => [name, { score: 1 }])))
  expect(outcomeOf(equals(['a', 'b']))).toEqual({ winner: 'a and b share first place.', why: '' })
  expect(outcomeOf(equals(['a', 'b', 'c', 'd']), undefined, 3).winner).toBe('d, a, b and 1 more share first place.')
  expect(outcomeOf(equals(['a', 'b', 'c', 'd', 'e'])).winner).toBe('a, b, c and 2 more share first place.')
  expect(outcomeOf(equals(['a']))).toBeNull()
})
