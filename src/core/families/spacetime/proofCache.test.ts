import { expect, it } from 'vitest'
import { plotSeedAt } from '#agent/plotting'
import { PAGE_FUNCTION } from '../../plots/leafFunctions.ts'
import { signerAt } from '../../testing/network.ts'
import { ProofCache } from './proofCache.ts'
import { plotRoot } from './plot.ts'

const { publicKey: owner } = signerAt(0)
const plotAt = (number: number, leaves: number, root: Uint8Array) => ({
  number,
  plot: { owner, seed: plotSeedAt(number), leaves, leafFunction: PAGE_FUNCTION, root, registeredAt: 0 }
})
const challenge = new Uint8Array(32).fill(1)
const [small, large] = [
  plotAt(3, 256, plotRoot(owner, plotSeedAt(3), 256, PAGE_FUNCTION)),
  plotAt(1, 1 << 20, new Uint8Array(32).fill(9))
]

it('returns evidence of disk space immediately for data held in memory, but waits for the miner’s scan for data stored on disk', () => {
  const cache = new ProofCache()
  const own = Array.from({ length: 32 }, (_, page) => ({ plot: 3, page }))
  expect(cache.shares([small], challenge, 256, true)).toEqual(own)
  expect(cache.shares([small, large], challenge, 256, true), 'waits for the miner’s answer').toBeNull()
  expect(cache.shares([small, large], challenge, 256, false), 'does not wait if no miner has the plot').toEqual(own)
  cache.add(challenge, { proof: null, shares: [{ root: large.plot.root, pages: [7, 900] }] })
  expect(cache.hasAnswer(challenge)).toBe(true)
  expect(cache.shares([small, large], challenge, 256, true)).toEqual([
    { plot: 1, page: 7 },
    { plot: 1, page: 900 },
    ...own
  ])
  expect(
    cache.shares([{ ...small, plot: { ...small.plot, root: new Uint8Array(32) } }], challenge, 256, true),
    'a plot with a false root has no shares'
  ).toEqual([])
})
