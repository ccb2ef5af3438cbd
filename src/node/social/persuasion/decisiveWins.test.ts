import { expect, it } from 'vitest'
import { rivalWins } from './decisiveWins.ts'

/** The proposer votes for its own block at once. */
const race = (own: number[], rival: number[]) =>
  rivalWins(
    [{ weight: 1, own: 0, rival: Infinity }, ...own.map((slot, i) => ({ weight: 1, own: slot, rival: rival[i]! }))],
    3
  )

it('gives the turn to a rival only if a quorum votes for it first', () => {
  expect(race([3, 4, 4], [2, 1, 3])).toBe(true)
  expect(race([3, 4, 4], [3, 1, 1]), 'a tie goes to the better rank').toBe(false)
  expect(race([2, 2, 4], [1, 1, 3]), 'all prefer the rival, but its last vote is too late').toBe(false)
  expect(race([4, 4, 4], [1, 1, Infinity]), 'an unknown opinion').toBe(false)
})
