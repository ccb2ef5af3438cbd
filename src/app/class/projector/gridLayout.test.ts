import { expect, it } from 'vitest'
import { fitGrid } from './gridLayout.ts'

/** The space for the students during an experiment on a 1280 × 720 projector. */
const BOX = { width: 1200, height: 380 }

it('spreads a small class across one row at the largest size', () => {
  expect(fitGrid(4, BOX, 40, true)).toEqual({ columns: 4, fontPx: 40, isBeside: false })
})

it('keeps the names of a full class readable by moving the avatars beside them', () => {
  const { fontPx, isBeside } = fitGrid(64, BOX, 40, true)
  expect(isBeside).toBe(true)
  expect(fontPx).toBeGreaterThan(18)
})
