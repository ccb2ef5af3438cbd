/** What a person who plays level 2 by hand is offered and told. */
import { expect, it } from 'vitest'
import { adviceFor } from './adviceFor.ts'
import { candidatesFor } from './courtship.ts'
import { reachableFrom, stepForPress } from './reach.ts'

const NAMES = ['You', 'Ann', 'Bob', 'Cy']

/** Entry 1 has three loves and entry 3 three likes. */
const turnWith = (ally: number | null, suitor: number | null = null) => ({
  entries: NAMES.map((_, entry) => ({ ally: entry === 0 ? ally : null, offer: entry === suitor ? 0 : null })),
  listeners: [1, 2, 3].map(() => ({ love: 1, like: 3 }))
})

it('offers only the squares of the map that are within a king’s move', () => {
  expect(
    [
      [9, 9],
      [0, 9],
      [31, 31]
    ].map(from => reachableFrom(from).length)
  ).toEqual([9, 6, 4])
  for (const from of [
    [9, 9],
    [0, 31]
  ])
    for (let x = 0; x < 32; x++)
      for (let y = 0; y < 32; y++) expect(reachableFrom(from)).toContainEqual(stepForPress(from, [x, y]))
})

it('steps in the direction of a press, and stays for a press on the meme', () => {
  const presses = [
    [30, 11],
    [20, 21],
    [8, 0],
    [10, 10]
  ]
  expect(presses.map(pressed => String(stepForPress([9, 9], pressed)))).toEqual(['10,9', '10,10', '9,8', '9,9'])
})

it('tells what each entry would lend, who is courting and who is ruled out', () => {
  const turns = [turnWith(2), turnWith(3, 1)]
  expect(candidatesFor(turns, 4, 0, 2)).toEqual([
    { entry: 1, standing: 'suitor', lends: 1 },
    { entry: 2, standing: 'former', lends: 0 },
    { entry: 3, standing: 'ally', lends: 0.5 }
  ])
  expect(candidatesFor(turns, 4, 0, 1)[1]).toEqual({ entry: 2, standing: 'other', lends: null })
})

it('points out a suitor only if it lends more than the present ally', () => {
  const advice = (ally: number, suitor: number) =>
    adviceFor({ level: 2, turns: Array(8).fill(turnWith(ally, suitor)), wanted: ally }, NAMES, 0)
  expect(advice(3, 1)).toMatch(/^Ann is courting you, and would have lent you 1\.0 tickets/)
  expect(advice(1, 3)).toMatch(/Walk towards a crowd’s path/)
})

it('names a former ally’s new partner', () => {
  const deserted = turnWith(null)
  deserted.entries[1]!.ally = 2
  expect(adviceFor({ level: 2, turns: [turnWith(1), deserted], wanted: null }, NAMES, 0)).toMatch(
    /^Ann is now allied with Bob/
  )
})
