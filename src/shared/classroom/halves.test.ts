import { expect, it } from 'vitest'
import { weighHalves } from './halves.ts'

it.each([
  [4, 4, 'left', [5, 4]],
  [2, 6, 'right', [2, 7]],
  [2, 1, 'right', [2, 2]],
  [15, 16, 'left', [16, 16]],
  [101, 3, 'left', [102, 3]]
])('puts the server beside students with %i and %i votes into the %s half', (left, right, serverSide, votes) => {
  expect(weighHalves({ left, right }, 1)).toEqual({ serverSide, votes: { left: votes[0], right: votes[1] } })
})

it('leaves out a server that takes no part', () => {
  expect(weighHalves({ left: 2, right: 1 }, undefined)).toEqual({ serverSide: null, votes: { left: 2, right: 1 } })
})
