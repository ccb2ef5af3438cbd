import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { rootFromPath } from '../../encoding/merkle.ts'
import { plotLeaf } from '../../plots/leaves.ts'
import { bestProof, bestScore, createPlot, plotRoot } from './plot.ts'
import { contiguousRuns } from './leafRange.ts'
import type { LeafRange } from './leafRange.ts'
import { selectLeafRange } from './sampling.ts'
import type { Sampling } from './sampling.ts'
import { scoreOf } from '../../plots/challenge.ts'

const owner = taggedHash('test-key', u32le(1))
const other = taggedHash('test-key', u32le(2))
const seed = taggedHash('test-plot', u32le(0))
const challengeAt = (number: number) => taggedHash('challenge', new Uint8Array(32), u32le(number), u32le(0))
const every = (count: number) => Array.from({ length: count }, (_, i) => i)

describe('plot leaves', () => {
  it('computes entry i of a proof-of-space plot as the tagged SHA-256 of the owner’s key, the plot’s seed and i', () => {
    for (const index of [0, 1, 255, 2 ** 21 - 1]) {
      const number = Buffer.alloc(4)
      number.writeUInt32LE(index)
      const expected = createHash('sha256')
        .update('\x09plot-leaf')
        .update(owner)
        .update(seed)
        .update(number)
        .digest('hex')
      expect(toHex(plotLeaf(owner, seed, index))).toBe(expected)
      expect(plotLeaf(owner, seed, index)).toEqual(taggedHash('plot-leaf', owner, seed, u32le(index)))
    }
  })

  it('computes a different plot entry (leaf) when the owner, the seed or the index changes', () => {
    const leaves = [
      plotLeaf(owner, seed, 0),
      plotLeaf(other, seed, 0),
      plotLeaf(owner, other, 0),
      plotLeaf(owner, seed, 1),
      plotLeaf(seed, owner, 0)
    ]
    expect(new Set(leaves.map(toHex)).size).toBe(leaves.length)
  })

  it.each([2, 16, 256])(
    'computes the same Merkle root with plotRoot as with createPlot for a plot of %i leaves',
    leaves => {
      const plot = createPlot(owner, seed, leaves)
      expect(plotRoot(owner, seed, leaves)).toEqual(plot.root)
      expect(plotRoot(other, seed, leaves)).not.toEqual(plot.root)
      expect(plot.values).toHaveLength(32 * leaves)
    }
  )

  it('throws if a plot’s number of Merkle leaves is not a power of two', () => {
    expect(() => createPlot(owner, seed, 12)).toThrow('power of two')
  })
})

describe('plot proofs', () => {
  const plot = createPlot(owner, seed, 64)

  it('computes a proof’s score as the SHA-256 of the challenge and the plot entry (leaf)', () => {
    const leaf = plotLeaf(owner, seed, 7)
    expect(toHex(scoreOf(challengeAt(3), leaf))).toBe(
      createHash('sha256').update(challengeAt(3)).update(leaf).digest('hex')
    )
    expect(toHex(scoreOf(new Uint8Array(32), new Uint8Array(32))), 'known test vector: SHA-256 of 64 zero bytes').toBe(
      'f5a5fd42d16a20302798ef6ed309979b43003d2320d9f0e8ea9831a92759fb4b'
    )
  })

  it('returns the plot’s lowest-scoring entry and its Merkle path as the proof of space', async () => {
    await fc.assert(
      fc.property(fc.nat(), number => {
        const challenge = challengeAt(number % 2 ** 32)
        const scores = every(64).map(leaf => ({ leaf, score: scoreOf(challenge, plotLeaf(owner, seed, leaf)) }))
        const lowest = scores.sort((a, b) => compareBytes(a.score, b.score))[0]!
        const best = bestProof(plot, challenge)!
        expect({ leaf: best.leaf, score: best.score }).toEqual(lowest)
        expect(rootFromPath(plotLeaf(owner, seed, best.leaf), best.leaf, best.siblings)).toEqual(plot.root)
      }),
      { numRuns: 30 }
    )
  })

  it('returns no proof of space when the range of plot entries to scan is empty', () => {
    expect(bestProof(plot, challengeAt(0), { start: 0, count: 0 })).toBeNull()
  })
})

describe('sampling strategies', () => {
  const root = plotRoot(owner, seed, 64)
  const leavesIn = (range: LeafRange, leaves: number) =>
    contiguousRuns(range, leaves).flatMap(({ start, count }) => every(count).map(i => start + i))
  const read = (sampling: Sampling, number: number, leaves = 64) =>
    leavesIn(selectLeafRange(sampling, root, leaves, challengeAt(number)), leaves)
  const distinct = (numbers: readonly number[]) => new Set(numbers).size === numbers.length
  const STRATEGIES: Sampling[] = [
    { kind: 'full' },
    { kind: 'sample', leaves: 10 },
    { kind: 'filter', zeroBits: 2 },
    { kind: 'fraction', oneIn: 4 }
  ]

  it('the full scan strategy reads every entry of a proof-of-space plot exactly once', () => {
    expect(read({ kind: 'full' }, 0)).toEqual(every(64))
  })

  it.each(STRATEGIES)(
    'the $kind scan strategy reads no plot entry twice, and always reads the same entries for the same challenge',
    sampling => {
      for (let number = 0; number < 200; number++) {
        const leaves = read(sampling, number)
        expect(distinct(leaves)).toBe(true)
        expect(leaves.every(leaf => leaf >= 0 && leaf < 64)).toBe(true)
        expect(read(sampling, number)).toEqual(leaves)
      }
    }
  )

  it('the scan strategies "sample" and "fraction" read the requested number of plot entries, but no more than the plot holds', () => {
    expect(STRATEGIES.map(sampling => read(sampling, 1).length).toSpliced(2, 1)).toEqual([64, 10, 16])
    expect(read({ kind: 'sample', leaves: 100 }, 1)).toHaveLength(64)
    expect(read({ kind: 'fraction', oneIn: 100 }, 1), 'a fraction is rounded up').toHaveLength(1)
  })

  it('the scan strategy "sample" reads consecutive entries of a proof-of-space plot', () => {
    const leaves = read({ kind: 'sample', leaves: 16 }, 5)
    for (let i = 1; i < leaves.length; i++) expect(leaves[i]).toBe((leaves[i - 1]! + 1) % 64)
  })

  it('the scan strategy "filter" reads the whole plot for one in every 2^k challenges, and reads nothing for the other challenges', () => {
    const sizes = every(4000).map(number => read({ kind: 'filter', zeroBits: 3 }, number).length)
    const passed = sizes.filter(size => size > 0)
    expect(new Set(passed)).toEqual(new Set([64]))
    // The expected number of challenges that pass the filter is 500, with a standard deviation of
    // 21.
    expect(passed.length).toBeGreaterThan(400)
    expect(passed.length).toBeLessThan(600)
    expect(read({ kind: 'filter', zeroBits: 0 }, 0)).toHaveLength(64)
  })

  it.each([{ kind: 'sample', leaves: 4 } as const])(
    'the $kind scan strategy reads every plot entry about equally often over many challenges',
    sampling => {
      const times = every(64).map(() => 0)
      for (let number = 0; number < 4000; number++) for (const leaf of read(sampling, number)) times[leaf]!++
      // Each leaf is expected to be read 250 times. χ² with 63 degrees of freedom exceeds 103.4
      // with probability 0.001. The bound here is higher because the reads for one challenge are
      // not independent.
      expect(times.reduce((sum, count) => sum + (count - 250) ** 2 / 250, 0)).toBeLessThan(130)
      const evenSteps = new Set(every(4000).flatMap(() => every(4).map(i => (i * 64) / 4)))
      expect(evenSteps.size).toBe(4)
    }
  )

  it('samples different ranges of entries from two proof-of-space plots that have the same owner', () => {
    const again = selectLeafRange({ kind: 'sample', leaves: 10 }, plotRoot(owner, other, 64), 64, challengeAt(0))
    expect(again).not.toEqual(selectLeafRange({ kind: 'sample', leaves: 10 }, root, 64, challengeAt(0)))
  })

  it('finds the best-scoring plot entry within the sampled range', () => {
    const plot = createPlot(owner, seed, 64)
    const range = selectLeafRange({ kind: 'sample', leaves: 8 }, plot.root, 64, challengeAt(9))
    const found = bestScore(plot, challengeAt(9), range)!
    expect(leavesIn(range, 64)).toContain(found.leaf)
    for (const leaf of leavesIn(range, 64))
      expect(compareBytes(found.score, scoreOf(challengeAt(9), plotLeaf(owner, seed, leaf)))).toBeLessThanOrEqual(0)
  })
})
