import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { IndexedHeap } from './indexedHeap.ts'

it('always has the smallest value on top, whichever keys are set or deleted', async () => {
  const step = fc.tuple(fc.nat({ max: 30 }), fc.option(fc.nat({ max: 50 }), { freq: 3 }))
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 150, size: 'max' }), steps => {
      const heap = new IndexedHeap<number, number>((a, b) => a - b)
      const model = new Map<number, number>()
      const deletions = steps.map(([key]) => [key, null] as const)
      for (const [key, value] of [...steps, ...deletions]) {
        for (const each of [heap, model])
          if (value === null) each.delete(key)
          else each.set(key, value)
        expect(heap.top ?? Infinity).toBe(Math.min(...model.values()))
      }
    })
  )
})

it('replaces the top of 4,096 values with at most three comparisons per level', () => {
  let comparisons = 0
  const heap = new IndexedHeap<number, number>((a, b) => {
    comparisons++
    return a - b
  })
  for (let i = 0; i < 4096; i++) heap.set(i, i)
  comparisons = 0
  heap.delete(0)
  heap.set(0, 0)
  expect(comparisons).toBeLessThanOrEqual(3 * 12)
})
