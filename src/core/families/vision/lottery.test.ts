/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import {
  drawList,
  epochSalt,
  indexOfDraw,
  jitterOf,
  positionOfRank,
  rankOfPosition,
  rotationSeed,
  u64FromSeed
} from './lottery.ts'
import { DEFAULT_BACKUPS, DEFAULT_JITTER_MAX_MS, DEFAULT_JITTER_MIN_MS } from './parameters.ts'

const SIZE = DEFAULT_BACKUPS + 1
const keysOf = (n: number): Uint8Array[] =>
  Array.from({ length: n }, (_, i) => taggedHash('test-key', u32le(i))).sort(compareBytes)
const seedAt = (number: number): Uint8Array => taggedHash('test-seed', u32le(number))
const hexes = (list: readonly { publicKey: Uint8Array }[]): string[] => list.map(({ publicKey }) => toHex(publicKey))
const all = (): boolean => true
const anySeed = fc.uint8Array({ minLength: 32, maxLength: 32 })

describe('proposer lottery of the vision family', () => {
  it('never draws the same agent twice among the winner and its backup proposers, for one to a thousand candidates', () => {
    for (const n of [1, 2, 3, 6, 7, 8, 50, 1000]) {
      const roster = keysOf(n)
      for (let i = 0; i < 20; i++) {
        const list = hexes(drawList(seedAt(i), roster, all, SIZE))
        expect(list).toHaveLength(Math.min(n, SIZE))
        expect(new Set(list).size).toBe(list.length)
      }
    }
  })

  it('draws distinct agents as winner and backup proposers, whereas drawing with replacement would repeat some agents', () => {
    const namesWithReplacement = (n: number): number => {
      const named = new Set<number>()
      const drawn = seedAt(n)
      let names = 0
      for (let height = 0; height < 3000; height++) {
        named.clear()
        for (let i = 0; i < SIZE; i++)
          named.add(indexOfDraw(u64FromSeed(taggedHash('again', drawn, u32le(height), u32le(i))), n))
        names += named.size
      }
      return names / 3000
    }
    expect(namesWithReplacement(3)).toBeCloseTo(2.83, 1)
    expect(namesWithReplacement(8)).toBeCloseTo(4.86, 1)
    expect(drawList(seedAt(0), keysOf(3), all, SIZE)).toHaveLength(3)
    expect(drawList(seedAt(0), keysOf(8), all, SIZE)).toHaveLength(7)
  })

  it('picks the lottery winner by scaling a random 64-bit value to an index among the n agents', async () => {
    await fc.assert(
      fc.property(anySeed, fc.integer({ min: 1, max: 40 }), (seed, n) => {
        const roster = keysOf(n)
        const position = Number((u64FromSeed(seed) * BigInt(n)) / 2n ** 64n)
        expect(hexes(drawList(seed, roster, all, 1))).toEqual([toHex(roster[position]!)])
      })
    )
  })

  it('reads the random value as an unsigned integer and never returns an index past the last agent', () => {
    const top = new Uint8Array(32).fill(0xff)
    expect(u64FromSeed(top)).toBe(2n ** 64n - 1n)
    expect(indexOfDraw(2n ** 64n - 1n, 1)).toBe(0)
    expect(indexOfDraw(2n ** 64n - 1n, 1000)).toBe(999)
    expect(indexOfDraw(2n ** 63n, 2)).toBe(1)
    expect(indexOfDraw(2n ** 63n - 1n, 2)).toBe(0)
    expect(u64FromSeed(Uint8Array.from({ length: 32 }, (_, i) => (i === 0 ? 1 : 0))), 'little-endian').toBe(1n)
  })

  it('lets each of a thousand candidates win the lottery at least once, given enough draws', () => {
    const roster = keysOf(1000)
    const winners = new Set<string>()
    for (let i = 0; i < 12_000; i++) winners.add(toHex(drawList(seedAt(i), roster, all, 1)[0]!.publicKey))
    expect(winners.size).toBe(1000)
  })
})

describe('grinding resistance (R1)', () => {
  it('keeps the other proposers in the same order when one agent stops being eligible', async () => {
    await fc.assert(
      fc.property(anySeed, fc.integer({ min: 2, max: 30 }), fc.nat(), (seed, n, pick) => {
        const roster = keysOf(n)
        const gone = pick % n
        const before = hexes(drawList(seed, roster, all, n))
        const after = hexes(drawList(seed, roster, position => position !== gone, n))
        expect(after).toEqual(before.filter(key => key !== toHex(roster[gone]!)))
      })
    )
  })

  it('an attacker gains no lottery wins by choosing which of its agents are eligible, although it would in a naive draw among only the eligible agents', () => {
    const SLEEPERS = [4, 9, 14, 19, 24]
    const roster = keysOf(25)
    const own = new Set([12, ...SLEEPERS].map(position => toHex(roster[position]!)))
    // The attacker proposes the previous block. It can therefore include or omit the heartbeat of
    // each of five agents that it controls.
    const isAwake = (position: number, choice: number): boolean =>
      !SLEEPERS.includes(position) || ((choice >> SLEEPERS.indexOf(position)) & 1) === 0
    const indexOfPool = (seed: Uint8Array, choice: number): string => {
      const pool = roster.filter((_, position) => isAwake(position, choice))
      return toHex(pool[indexOfDraw(u64FromSeed(seed), pool.length)]!)
    }
    const fromRoster = (seed: Uint8Array, choice: number): string =>
      hexes(drawList(seed, roster, position => isAwake(position, choice), 1))[0]!
    const seeds = Array.from({ length: 500 }, (_, i) => seedAt(i))
    const wins = (draw: typeof fromRoster, choices: number): number =>
      seeds.filter(seed =>
        Array.from({ length: choices }, (_, choice) => draw(seed, choice)).some(winner => own.has(winner))
      ).length
    expect(wins(indexOfPool, 32), 'with pool indexing, grinding wins nearly twice as often').toBeGreaterThan(
      1.7 * wins(indexOfPool, 1)
    )
    expect(wins(fromRoster, 32)).toBe(wins(fromRoster, 1))
  })
})

describe('rotation seeds and ranks', () => {
  it('derives a different lottery seed when the beacon value, the height, the salt or the number of earlier draws at that height changes', () => {
    const salt = epochSalt(seedAt(1), 0)
    const base = toHex(rotationSeed(seedAt(0), 7, salt, 0))
    const others = [
      rotationSeed(seedAt(2), 7, salt, 0),
      rotationSeed(seedAt(0), 8, salt, 0),
      rotationSeed(seedAt(0), 7, epochSalt(seedAt(2), 0), 0),
      rotationSeed(seedAt(0), 7, salt, 1)
    ].map(toHex)
    expect(new Set([base, ...others]).size).toBe(5)
  })

  it('derives a different lottery salt for a different network or start height', () => {
    const salts = [epochSalt(seedAt(0), 0), epochSalt(seedAt(1), 0), epochSalt(seedAt(0), 16)].map(toHex)
    expect(new Set(salts).size).toBe(3)
  })

  it('converts a proposer’s rank to a lottery draw number and a position within that draw, and back', () => {
    for (const size of [1, 3, 7])
      for (let rank = 0; rank < 50; rank++) {
        const position = positionOfRank(rank, size)
        expect(position.slot).toBeLessThan(size)
        expect(rankOfPosition(position, size)).toBe(rank)
      }
  })
})

describe('jitter', () => {
  it('delays a proposal by a random time from 50 to 399 ms inclusive', () => {
    const seen = new Set<number>()
    const [key] = keysOf(1)
    for (let i = 0; i < 6000; i++) seen.add(jitterOf(seedAt(i), key!, DEFAULT_JITTER_MIN_MS, DEFAULT_JITTER_MAX_MS))
    expect(Math.min(...seen)).toBe(50)
    expect(Math.max(...seen)).toBe(399)
  })

  it('gives a node the same random proposal delay for the same seed, and gives different nodes different delays', () => {
    const [a, b] = keysOf(2)
    expect(jitterOf(seedAt(0), a!, 50, 400)).toBe(jitterOf(seedAt(0), a!, 50, 400))
    expect(jitterOf(seedAt(0), a!, 50, 400)).not.toBe(jitterOf(seedAt(0), b!, 50, 400))
  })
})

describe('fairness of the lottery', () => {
  const HEIGHTS = 10_000
  /**
   * The critical value of χ² for 9 degrees of freedom at p = 0.001. The seeds are fixed, so the
   * test is deterministic.
   */
  const CRITICAL = 27.88
  const chiSquare = (counts: readonly number[]): number => {
    const expected = counts.reduce((sum, count) => sum + count, 0) / counts.length
    return counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0)
  }

  /**
   * Counts how often each of ten agents is drawn as the winner and as each backup proposer. It uses
   * the real lottery code and seeds.
   */
  const winsBySlot = (chain: number, inPool: (position: number) => boolean = all): number[][] => {
    const roster = keysOf(10)
    const salt = epochSalt(seedAt(chain), 0)
    const counts = Array.from({ length: SIZE }, () => roster.map(() => 0))
    let rankSeed = seedAt(chain + 1000)
    for (let height = 1; height <= HEIGHTS; height++) {
      drawList(rotationSeed(rankSeed, height, salt, 0), roster, inPool, SIZE).forEach(
        ({ publicKey }, slot) => counts[slot]![roster.indexOf(publicKey)]!++
      )
      rankSeed = taggedHash('seed', rankSeed, u32le(height))
    }
    return counts
  }

  it.each([1, 2, 3])(
    'passes a chi-square test that ten agents are equally likely to be the winner, first backup and last backup over 10,000 heights (sample chain %i)',
    chain => {
      const counts = winsBySlot(chain)
      for (const slot of [0, 1, 6]) expect(chiSquare(counts[slot]!), `slot ${slot}`).toBeLessThan(CRITICAL)
    }
  )

  it('draws the eligible agents equally often when some other agents are not eligible', () => {
    const winners = winsBySlot(4, position => position % 3 !== 0)[0]!
    expect(winners.filter((_, position) => position % 3 === 0)).toEqual([0, 0, 0, 0])
    expect(
      chiSquare(winners.filter((_, position) => position % 3 !== 0)),
      'χ² with 5 degrees of freedom at p = 0.001'
    ).toBeLessThan(20.52)
  })

  it('the chi-square test detects one of ten agents winning 20% more often than it should', () => {
    expect(chiSquare([1200, ...Array.from({ length: 9 }, () => 8800 / 9)])).toBeGreaterThan(CRITICAL)
  })
})
