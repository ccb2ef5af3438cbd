import { expect, it } from 'vitest'
import { ringAngles } from './ringLayout'
import { RingPlacement } from './ringPlacement'

const MIN_STEP = 0.3
const nodes = (names: string) => names.split('').map(publicKey => ({ publicKey }))

it('moves no node of a held ring when others come and go, and spaces them evenly afterwards', () => {
  const placement = new RingPlacement()
  const [m, s] = placement.angles(nodes('ms'), false, MIN_STEP)
  const grown = placement.angles(nodes('mabcs'), true, MIN_STEP)
  expect([grown[0], grown[4]]).toEqual([m, s])
  const sorted = grown.toSorted((a, b) => a - b)
  expect(Math.min(...sorted.slice(1).map((angle, i) => angle - sorted[i]!))).toBeGreaterThan(MIN_STEP)
  expect(placement.angles(nodes('mbcs'), true, MIN_STEP)).toEqual(grown.toSpliced(1, 1))
  expect(placement.angles(nodes('mbcs'), false, MIN_STEP)).toEqual(ringAngles(4))
})

it('spaces a held ring again rather than put one node on another', () => {
  const placement = new RingPlacement()
  placement.angles(nodes('abcdefghijkl'), false, MIN_STEP)
  expect(placement.angles(nodes('abcdefghijklm'), true, MIN_STEP)).toEqual(ringAngles(13))
})
