import { expect, it } from 'vitest'
import { podiumOf } from './podiumOf.ts'

/** Returns each step as its rank, its names and its further entries, and the ranks beside the steps. */
function arrange(ranks: number[]) {
  const { steps, beside } = podiumOf(ranks.map(rank => ({ rank })))
  return [
    steps.map(({ rank, named, unnamed }) => [rank, named.length, unnamed]).join(' '),
    beside.map(({ rank }) => rank)
  ]
}

it('puts all who share a place on one step', () => {
  expect(arrange([1, 2, 3, 4])).toEqual(['1,1,0 2,1,0 3,1,0', [4]])
  expect(arrange([1, 1, 3, 3, 3, 6])).toEqual(['1,2,0 3,3,0', [6]])
  expect(arrange([1, 1, 1, 1, 1, 6, 6])).toEqual(['1,5,0', [6, 6]])
})

it('counts those for whom a step has no room', () => {
  expect(arrange([1, ...Array(99).fill(2)])).toEqual(['1,1,0 2,24,75', []])
})
