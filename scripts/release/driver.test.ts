import fc from 'fast-check'
import { expect, it } from 'vitest'
import { load, THIS_CHECKOUT } from './checkouts'
import { compare } from './driver'
import type { Accepted } from './driver'

const run = (changed: (n: number) => unknown, accepted: Accepted<number>[] = [], runs = 100) =>
  compare({ inputs: fc.nat(1000), observe: async n => ({ results: [{ n, list: [1] }, changed(n)] }) }, accepted, {
    name: 'numbers',
    seed: 1,
    runs
  })
const planted = (n: number) => ({ n: Math.min(n, 499), list: [1] })

it('reports a planted difference with its smallest input, and a command that finds it again', async () => {
  const { passed, failed, lines } = await run(planted)
  expect(failed).toBeGreaterThan(0)
  expect(passed + failed).toBe(100)
  expect(lines.slice(0, 2)).toEqual(['DIFFERENT numbers, at result.n:', '500'])
  const runs = Number(/--only numbers --seed 1 --runs (\d+)/.exec(lines.join('\n'))?.[1])
  expect((await run(planted, [], runs)).failed).toBe(1)
})

it('allows a new field, but not a lost field or a longer list', async () => {
  expect((await run(n => ({ n, list: [1], added: true }))).failed).toBe(0)
  expect((await run(n => ({ n }))).failed).toBe(100)
  expect((await run(n => ({ n, list: [1, 2] }))).failed).toBe(100)
})

it('does not let an accepted difference hide another in the same result', async () => {
  const accepted: Accepted<number>[] = [{ reason: 'capped', applies: ({ after }) => after === 499 }]
  expect((await run(planted, accepted)).failed).toBe(0)
  expect((await run(n => ({ ...planted(n), list: [2] }), accepted)).failed).toBe(100)
})

it('names a module or an export that has moved', async () => {
  await expect(load(THIS_CHECKOUT, 'src/gone.ts', 'x')).rejects.toThrow(/gone\.ts does not exist/)
  await expect(load(THIS_CHECKOUT, 'scripts/release/driver.ts', 'x')).rejects.toThrow('does not export x')
})
