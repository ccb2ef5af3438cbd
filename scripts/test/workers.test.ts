import { expect, it } from 'vitest'
import { workersFor } from './workers.ts'

it.each([
  [1, 1, { total: 2, unit: 2, besideUnit: 1 }],
  [2, 24, { total: 2, unit: 2, besideUnit: 1 }],
  [4, 16, { total: 4, unit: 3, besideUnit: 1 }],
  [8, 16, { total: 8, unit: 6, besideUnit: 2 }],
  [8, 8, { total: 4, unit: 3, besideUnit: 1 }],
  [64, 256, { total: 10, unit: 8, besideUnit: 2 }]
])('%i cores and %i GiB of memory run %j', (cores, gibibytes, workers) => {
  expect(workersFor(cores, gibibytes * 2 ** 30)).toEqual(workers)
})
