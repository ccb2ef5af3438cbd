import { expect, it } from 'vitest'
import { compareTally, NO_BLOCKS, withBlock } from './winTally.ts'

const tally = (won: number, blocks: number, proposers: number, from = NO_BLOCKS) =>
  Array.from({ length: blocks }, (_, i) => i < won).reduce((sum, isWon) => withBlock(sum, isWon, proposers), from)

it('follows the number of proposers', () =>
  expect(tally(5, 10, 2, tally(2, 8, 4))).toMatchObject({ blocks: 18, won: 7, fair: 7 }))

it('draws no conclusion from a few blocks, of either agent', () => {
  expect(compareTally(tally(12, 16, 2))).toBe('tooFew')
  expect(compareTally(tally(200, 400, 4), tally(0, 8, 4))).toBe('tooFew')
})

it('tells luck from a difference', () => {
  expect(compareTally(tally(201, 793, 4), tally(54, 258, 4))).toBe('same')
  expect([40, 30, 10].map(won => compareTally(tally(won, 100, 4)))).toEqual(['more', 'same', 'fewer'])
  expect(compareTally(tally(33, 100, 4), tally(15, 100, 4))).toBe('more')
})

it('does not credit an agent for rivals that have left', () =>
  expect(compareTally(tally(100, 200, 2), tally(50, 200, 4))).toBe('same'))
