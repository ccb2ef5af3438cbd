import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { GenerationMap } from './generationMap.ts'

describe('GenerationMap', () => {
  it(
    'behaves as a bounded cache that returns current values and keeps at least the most recently used half of its capacity (S10)',
    { tags: 'slow' },
    async () => {
      const operations = fc.array(fc.tuple(fc.boolean(), fc.nat(14)), { minLength: 100, maxLength: 200 })
      await fc.assert(
        fc.property(fc.integer({ min: 2, max: 12 }), operations, (limit, list) => {
          const map = new GenerationMap<number, string>(limit)
          const written = new Map<number, string>()
          let recent: number[] = []
          const use = (key: number) =>
            (recent = [key, ...recent.filter(other => other !== key)].slice(0, Math.floor(limit / 2)))
          list.forEach(([write, key], i) => {
            if (write) {
              map.set(key, `${key}/${i}`)
              written.set(key, `${key}/${i}`)
              use(key)
            } else {
              const value = map.get(key)
              if (recent.includes(key)) expect(value).toBe(written.get(key))
              if (value !== undefined) {
                expect(value).toBe(written.get(key))
                use(key)
              }
            }
            expect(map.size).toBeLessThanOrEqual(limit)
          })
        }),
        { numRuns: 500 }
      )
    }
  )

  it.each([0, 1, 2.5, NaN, -2])('rejects %s as an invalid size limit', limit => {
    expect(() => new GenerationMap(limit)).toThrow(RangeError)
  })
})
