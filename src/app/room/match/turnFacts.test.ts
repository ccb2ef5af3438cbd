import { expect, it } from 'vitest'
import { scoreIn, tableOfScores } from './turnFacts.ts'

it('gives scores that look equal the same rank during a game', () => {
  expect(tableOfScores([1.231, 1.234, 0.9, 1.236]).ranks).toEqual([2, 2, 4, 1])
})

it('never shows the same score for two places', () => {
  const table = { scores: [1.234, 1.231, 0.901, 0.899], ranks: [1, 2, 3, 3] }
  expect([0, 1, 2, 3].map(entry => scoreIn(table, entry))).toEqual(['1.234', '1.231', '0.90', '0.90'])
})
