import { expect, it } from 'vitest'
import { axisTicks, spacedIndexes, spreadLabels } from './chartScale.ts'

it('spans the values with round ticks, even if all values are equal', () => {
  expect(axisTicks(212, 688)).toEqual([200, 400, 600, 800])
  expect(axisTicks(0, 3)).toEqual([0, 1, 2, 3])
  expect(axisTicks(250, 250)).toEqual([250, 251])
})

it('keeps labels apart, in their order and above the limit', () => {
  expect(spreadLabels([50, 10, 52], 20, 200)).toEqual([50, 10, 70])
  expect(spreadLabels([100, 100, 100], 20, 100)).toEqual([60, 80, 100])
})

it('picks both ends and no index twice', () => {
  expect(spacedIndexes(41, 5)).toEqual([0, 10, 20, 30, 40])
  expect(spacedIndexes(2, 5)).toEqual([0, 1])
})
