import { expect, it } from 'vitest'
import { colouringOf, looksOf, MAX_COLOURED } from './entryLooks.ts'

const fieldOf = (size: number) => Array.from({ length: size }, (_, index) => ({ kind: 'file', name: `entry ${index}` }))
/** Scores whose order changes in every turn. */
const historyOf = (size: number) =>
  Array.from({ length: 25 }, (_, turn) => Array.from({ length: size }, (_, entry) => Math.sin(entry * (1 + turn / 30))))

function distance(one: string, other: string): number {
  const channel = (colour: string, at: number) => Number.parseInt(colour.slice(at, at + 2), 16)
  return Math.hypot(...[1, 3, 5].map(at => channel(one, at) - channel(other, at)))
}

it.each([2, 7, 8, 9, 100])('gives no two of %i entries a similar colour, in either theme', size => {
  const looks = looksOf(fieldOf(size), colouringOf(historyOf(size), 0, size - 1))
  const coloured = looks.filter(({ hasColour }) => hasColour)
  const shown = [...coloured, ...looks.filter(({ hasColour }) => !hasColour).slice(0, 1)]
  expect(coloured).toHaveLength(Math.min(size, MAX_COLOURED))
  expect([looks[0].hasColour, looks.at(-1).hasColour]).toEqual([true, true])
  for (const shade of ['fill', 'deep'])
    for (const [index, one] of shown.entries())
      for (const other of shown.slice(0, index)) expect(distance(one[shade], other[shade])).toBeGreaterThan(50)
})

it('lets an entry keep its colour while it stays among the leaders, and the user’s entry throughout', () => {
  const history = historyOf(30)
  const colourings = history.map((_, turn) => colouringOf(history.slice(0, turn + 1), 17))
  expect(new Set(colourings.flat()).size).toBeGreaterThan(2 * MAX_COLOURED)
  for (const [turn, before] of colourings.slice(0, -1).entries()) {
    const after = colourings[turn + 1]
    expect(after[0]).toBe(17)
    for (const entry of before.filter(each => after.includes(each)))
      expect(after.indexOf(entry)).toBe(before.indexOf(entry))
  }
})

it('marks house agents, but not a file that has the name of one', () => {
  const field = ['house', 'file'].map(kind => ({ kind, name: 'forecaster' }))
  expect(looksOf(field, [0, 1]).map(({ isHouse }) => isHouse)).toEqual([true, false])
})
