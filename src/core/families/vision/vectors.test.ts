import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { referenceTaggedHash, u32 } from '#scripts/test/referenceHash'
import { visionVectors } from '../../testing/visionVectors.ts'

const FILE = new URL('../../../../vectors/vision.json', import.meta.url)
/**
 * To regenerate the vectors, run `UPDATE_VECTORS=1 npx vitest run` on this file. Do so only for a
 * deliberate protocol change.
 */
const fresh = `${JSON.stringify(visionVectors(), null, 2)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, fresh)

interface Vectors {
  genesis: string
  networkId: string
  settlingBlocks: number
  epochSalt: string
  blocks: {
    height: number
    rankSeed: string
    began: number
    registered: { publicKey: string; registeredAt: number; active: boolean }[]
    pool: string[]
    list: { publicKey: string; ticket: string; jitterMs: number }[]
    missed: string[]
    proposer: string
    rank: number
    claim: string
    timestamp: number
    seed: string
  }[]
  edges: { seed: string; draw: string; indexOf1: number; indexOf2: number; indexOf7: number; indexOf1000: number }[]
}
const stored = readFileSync(FILE, 'utf8')
const vectors = JSON.parse(stored) as Vectors

function u64(value: number): Buffer {
  const bytes = Buffer.alloc(8)
  bytes.writeBigUInt64LE(BigInt(value))
  return bytes
}

const drawOf = (hash: string): bigint => Buffer.from(hash, 'hex').readBigUInt64LE(0)

/**
 * An independent implementation of the proposer draw. It shuffles all registered agents, removes
 * those that are not eligible and truncates the result.
 */
function shuffled(
  block: Vectors['blocks'][number],
  rotation: number,
  size: number
): { publicKey: string; ticket: string }[] {
  const seed = referenceTaggedHash('mining', block.rankSeed, u64(block.height), vectors.epochSalt, u32(rotation))
  const left = block.registered
    .filter(({ registeredAt }) => registeredAt === 0 || registeredAt + vectors.settlingBlocks <= block.height)
    .map(({ publicKey }) => publicKey)
    .sort()
  const order: { publicKey: string; ticket: string }[] = []
  for (let i = 0; left.length > 0; i++) {
    const ticket = i === 0 ? seed : referenceTaggedHash('reroll', seed, u32(i - 1))
    const at = Number((drawOf(ticket) * BigInt(left.length)) / 2n ** 64n)
    order.push({ publicKey: left[at]!, ticket })
    // Fisher–Yates moves the first remaining entry into the gap.
    left[at] = left[0]!
    left.shift()
  }
  return order.filter(({ publicKey }) => block.pool.includes(publicKey)).slice(0, size)
}

/**
 * Returns the proposer order that applies after the eight drawn proposer lists have produced no
 * block. Eligible agents come first, followed by the remaining founders. Each group is sorted by
 * lottery ticket. The founders are the validators at every height in the vectors.
 */
function fallbackOrderOf({ rankSeed, pool, registered }: Vectors['blocks'][number]): string[] {
  const byTicket = (keys: string[]): string[] =>
    keys.sort((a, b) => (referenceTaggedHash('rank', rankSeed, a) < referenceTaggedHash('rank', rankSeed, b) ? -1 : 1))
  const founders = registered.filter(({ registeredAt }) => registeredAt === 0).map(({ publicKey }) => publicKey)
  return [...byTicket([...pool]), ...byTicket(founders.filter(key => !pool.includes(key)))]
}

describe('golden vectors of the vision family', () => {
  it('generates vectors that match the stored file byte for byte', () => {
    expect(stored).toBe(fresh)
    expect(`${JSON.stringify(visionVectors(), null, 2)}\n`).toBe(fresh)
  })

  it('derives the lottery salt from a domain tag, the chain id and the height at which the vision family took effect', () => {
    expect(vectors.networkId).toBe(referenceTaggedHash('genesis', vectors.genesis))
    expect(vectors.epochSalt).toBe(referenceTaggedHash('mining-epoch-v1', vectors.networkId, u32(0)))
    for (const { began } of vectors.blocks) expect(began).toBe(0)
  })

  it('matches an independent draw of the winning proposer and its backups at every height', () => {
    expect(vectors.blocks.length).toBeGreaterThanOrEqual(12)
    for (const block of vectors.blocks) {
      const list = block.list.map(({ publicKey, ticket }) => ({ publicKey, ticket }))
      expect(list, `height ${block.height}`).toEqual(shuffled(block, 0, Math.min(7, block.pool.length)))
    }
    // Check that the vectors include agents that are not eligible, and a newcomer that eventually
    // becomes eligible.
    expect(vectors.blocks.some(({ pool, registered }) => pool.length < registered.length - 1)).toBe(true)
    const guest = vectors.blocks.at(-1)!.registered.find(({ registeredAt }) => registeredAt > 0)!.publicKey
    expect(vectors.blocks.filter(({ pool }) => pool.includes(guest)).map(({ height }) => height)[0]).toBe(7)
  })

  it('confirms that each block’s proposer holds the rank in its header, and that skipped proposers are recorded as having missed a turn', () => {
    let parentTime: number | null = null
    for (const block of vectors.blocks) {
      const claim = Buffer.from(block.claim, 'hex')
      const rotation = claim.readUInt32LE(0)
      const slot = claim.readUInt8(4)
      const size = block.list.length
      expect([claim.length, block.rank]).toEqual([5, rotation * size + slot])
      const drawn = rotation < 8
      const list = drawn
        ? shuffled(block, rotation, size).map(({ publicKey }) => publicKey)
        : fallbackOrderOf(block).slice((rotation - 8) * size)
      expect(list[slot]).toBe(block.proposer)
      expect(block.missed).toEqual(drawn ? list.slice(0, slot) : [])
      if (parentTime !== null) expect(block.timestamp).toBe(parentTime + 2000 + block.rank * 1200)
      parentTime = block.timestamp
    }
    expect(
      vectors.blocks.some(({ rank, list }) => rank >= 8 * list.length),
      'at least one block comes from a last-resort rank'
    ).toBe(true)
  })

  it('matches an independent computation of each proposer’s random delay (jitter)', () => {
    for (const block of vectors.blocks) {
      const seed =
        block.list[0] === undefined
          ? ''
          : referenceTaggedHash('mining', block.rankSeed, u64(block.height), vectors.epochSalt, u32(0))
      for (const { publicKey, jitterMs } of block.list)
        expect(jitterMs).toBe(Number(drawOf(referenceTaggedHash('jitter', seed, publicKey)) % 350n) + 50)
    }
  })

  it('maps the smallest and largest 64-bit random values to the correct list indices', () => {
    for (const { seed, draw, indexOf1, indexOf2, indexOf7, indexOf1000 } of vectors.edges) {
      expect(String(drawOf(seed))).toBe(draw)
      const index = (n: bigint): number => Number((BigInt(draw) * n) / 2n ** 64n)
      expect([indexOf1, indexOf2, indexOf7, indexOf1000]).toEqual([index(1n), index(2n), index(7n), index(1000n)])
    }
    expect(vectors.edges.at(-1)).toMatchObject({ indexOf1: 0, indexOf2: 1, indexOf7: 6, indexOf1000: 999 })
  })
})
