import { expect, it } from 'vitest'
import { ringAngles } from './ringLayout.ts'
import { RingPlacement } from './ringPlacement.svelte.ts'

const MIN_STEP = 0.3
const nodes = (names: string) => names.split('').map(publicKey => ({ publicKey }))

it('moves no node of a held ring when others come and go, and spaces them evenly afterwards', () => {
  const placement = new RingPlacement()
  const [m, s] = placement.angles(nodes('ms'), MIN_STEP)
  placement.isHeld = true
  const grown = placement.angles(nodes('mabcs'), MIN_STEP)
  expect([grown[0], grown[4]]).toEqual([m, s])
  const sorted = grown.toSorted((a, b) => a - b)
  expect(Math.min(...sorted.slice(1).map((angle, i) => angle - sorted[i]!))).toBeGreaterThan(MIN_STEP)
  expect(placement.angles(nodes('mbcs'), MIN_STEP)).toEqual(grown.toSpliced(1, 1))
  placement.isHeld = false
  expect(placement.angles(nodes('mbcs'), MIN_STEP)).toEqual(ringAngles(4))
})

it('spaces a held ring again rather than put one node on another', () => {
  const placement = new RingPlacement()
  placement.angles(nodes('abcdefghijkl'), MIN_STEP)
  placement.isHeld = true
  expect(placement.angles(nodes('abcdefghijklm'), MIN_STEP)).toEqual(ringAngles(13))
})
