import { afterEach, describe, expect, it, vi } from 'vitest'
import { u32le } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { RUN_LEAVES } from './scoreCode.ts'
import { plotLeaf } from './leaves.ts'
import { MAX_SHARES } from '../limits.ts'
import { isShare, scoreOf } from './challenge.ts'

const leafAt = (leaves, i) => leaves.subarray(32 * i, 32 * i + 32)
const owner = taggedHash('test-key', u32le(1))
/** Repeats the same 64 leaves up to `count`, except at the indices that `changes` overrides. */
function makeLeaves(count, changes = {}) {
  const leaves = new Uint8Array(32 * count)
  const few = Array.from({ length: 64 }, (_, i) => plotLeaf(owner, owner, i))
  for (let i = 0; i < count; i++) leaves.set(changes[i] ?? few[i % 64], 32 * i)
  return leaves
}
const bestByBruteForce = (challenge, leaves) => {
  let best = null
  for (let index = 0; index < leaves.length / 32; index++) {
    const score = scoreOf(challenge, leafAt(leaves, index))
    if (best === null || Buffer.compare(score, best.score) < 0) best = { index, score }
  }
  return best
}

afterEach(() => void vi.unstubAllGlobals())

describe.each(['with SIMD', 'without SIMD'])('scanning leaves %s', how => {
  /** Loads a fresh copy of the module, so that it detects SIMD support again. */
  const loadScanner = async () => {
    vi.resetModules()
    if (how === 'without SIMD')
      vi.stubGlobal('WebAssembly', {
        Module: function () {
          throw new Error('CompileError')
        }
      })
    return (await import('./fastScan.ts')).scanLeavesFast
  }

  it('finds the same best score as hashing each leaf separately', async () => {
    // The SHA-256 library also uses WebAssembly, so it must be loaded before the stub is installed.
    const scan = await loadScanner()
    for (const count of [1, 2, 3, 4, 5, 64, 999]) {
      const challenge = taggedHash('test-challenge', u32le(count))
      const leaves = makeLeaves(count)
      expect(scan(challenge, leaves, null).best).toEqual(bestByBruteForce(challenge, leaves))
    }
  })

  it('reports the best leaf only if its score is below the given bound', async () => {
    const scan = await loadScanner()
    const challenge = taggedHash('test-challenge', u32le(0))
    const leaves = makeLeaves(64)
    const { best } = scan(challenge, leaves, null)
    expect(scan(challenge, leaves, best.score).best).toBeNull()
    const above = best.score.slice()
    above[31] ^= above[31] === 255 ? 0 : 255 - above[31]
    expect(scan(challenge, leaves, above).best).toEqual(best)
  })

  it('returns up to MAX_SHARES leaves that meet the difficulty target, regardless of the score bound for the best leaf', async () => {
    const scan = await loadScanner()
    for (const difficulty of [256, 300, 2560, 25_600]) {
      const challenge = taggedHash('test-challenge', u32le(difficulty))
      const leaves = Uint8Array.from({ length: 32 * 999 }, (_, i) => (i * 7919) >> (i % 5))
      const all = Array.from({ length: 999 }, (_, i) => i).filter(i =>
        isShare(scoreOf(challenge, leafAt(leaves, i)), difficulty)
      )
      const shares = all.slice(0, MAX_SHARES)
      const { best } = scan(challenge, leaves, null)
      expect(scan(challenge, leaves, null, difficulty)).toEqual({ best, shares })
      expect(scan(challenge, leaves, best.score, difficulty)).toEqual({ best: null, shares })
      expect(all.length / ((999 * 256) / difficulty)).toBeGreaterThan(0.8)
    }
  })
})

it('finds the best-scoring leaf even if it is not in the first batch of leaves', async () => {
  const { scanLeavesFast: scan } = await import('./fastScan.ts')
  const challenge = taggedHash('test-challenge', u32le(7))
  // Find a leaf that scores lower than all 64 repeated leaves.
  let winner = 0
  const bound = bestByBruteForce(challenge, makeLeaves(64)).score
  while (Buffer.compare(scoreOf(challenge, plotLeaf(owner, challenge, winner)), bound) >= 0) winner++
  const winnerIndex = RUN_LEAVES + 5
  expect(
    scan(challenge, makeLeaves(RUN_LEAVES + 9, { [winnerIndex]: plotLeaf(owner, challenge, winner) }), null).best
  ).toMatchObject({ index: winnerIndex })
})
