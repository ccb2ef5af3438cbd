import { expect, it } from 'vitest'
import { selectLeafRange } from '#core/families/spacetime/sampling'
import { samplingOf } from './sampling.ts'

const [self, rival] = [1, 2].map(byte => new Uint8Array(32).fill(byte))

it.each([
  ['sample', 1 << 15, 256, 1 / 16],
  ['sample', 1 << 24, 256, 1 / 16],
  ['adaptive', 1 << 15, 1 << 15, 1],
  ['adaptive', 1 << 15, 256, 1 / 4],
  ['adaptive', 1 << 15, 0, 1]
])('a %s scan of %i leaves against %i rival leaves reads %f of the plot', (mode, own, others, fraction) => {
  const plots = [
    { owner: self, leaves: own },
    { owner: rival, leaves: others }
  ]
  const pages = own / 8
  expect(selectLeafRange(samplingOf(mode, plots, self), self, pages, rival).count).toBe(fraction * pages)
})
