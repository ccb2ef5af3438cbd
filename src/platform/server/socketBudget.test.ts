import { expect, it } from 'vitest'
import { socketBudget } from './socketBudget.ts'

const limits = (files: number) =>
  `Max processes             63446                63446                processes\nMax open files            ${files}                 524288               files\n`

it('leaves file descriptors for the store, and sets no limit where the system states none', () => {
  expect([socketBudget(limits(1024)), socketBudget(limits(256)), socketBudget('')]).toEqual([768, 64, Infinity])
})
