import { expect, it } from 'vitest'
import { waitColumns } from './waitColumns.ts'

it('counts every wait once, in columns that neither overlap nor leave the axis', () => {
  const wait = (from: number, ms: number) => ({ from, to: from + ms })
  const runs = [
    { name: 'Chaos', waits: [wait(1500, 200), wait(1800, 100), wait(9900, 50)] },
    { name: 'Midnight', waits: [] },
    { name: 'Vision', waits: [wait(1000, 400), wait(2000, 700)] }
  ]
  expect(waitColumns(runs, time => time / 10, { width: 1000, columnPx: 100 })).toEqual([
    {
      left: 100,
      waits: [
        { name: 'Chaos', ms: 300 },
        { name: 'Vision', ms: 400 }
      ]
    },
    { left: 200, waits: [{ name: 'Vision', ms: 700 }] },
    { left: 900, waits: [{ name: 'Chaos', ms: 50 }] }
  ])
})
