import { expect, it } from 'vitest'
import { sideChainsOf } from './sideChains.ts'

const row = (side, finalHeight, height) => ({ side, status: { finalHeight, height } })
const figuresOf = rows =>
  sideChainsOf(rows).map(({ side, nodes, finalHeight, tentative }) => [side, nodes.length, finalHeight, tentative])

it('describes each side by its most advanced node', () => {
  expect(figuresOf([row('b', 4, 12), row('a', 6, 7), row('a', 5, 9), row('a', 6, 8)])).toEqual([
    ['a', 3, 6, 2],
    ['b', 1, 4, 8]
  ])
})

it('has one side without a split, also before any node has reported', () => {
  expect(figuresOf([{ side: 'a', status: null }])).toEqual([['a', 1, 0, 0]])
})
