import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { fromHex } from '../../encoding/bytes.ts'
import { ECVRF } from '../../crypto/vrfScheme.ts'
import { midnightVectors } from '../../testing/midnightVectors.ts'
import { referenceTaggedHash, u32 } from '#scripts/test/referenceHash'

const FILE = new URL('../../../../vectors/midnight.json', import.meta.url)
/**
 * Running this test file with `UPDATE_VECTORS=1` rewrites the vector file. Do that only for a
 * deliberate protocol change.
 */
const generated = `${JSON.stringify(midnightVectors(), null, 2)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, generated)

interface BlockVector {
  height: number
  ranking: { publicKey: string; ticket: string }[]
  rankSeed: string
  vrf: string
  vrfOutput: string
  seed: string
  memory: string
  proposer: string
  rank: number
  fees: number
  balances: { publicKey: string; balance: string; missed: number }[]
}

interface Vectors {
  agents: { publicKey: string; agentId: string; deposit: string }[]
  chains: {
    mode: number
    name: string
    genesis: string
    networkId: string
    genesisSeed: string
    blocks: BlockVector[]
  }[]
  lottery: { seed: string; draw: string; candidates: { publicKey: string; weight: number }[]; leader: string }[]
  rewards: {
    scale: number
    pools: { masternodes: number; pool: string }[]
    oneOfEachTier: { pool: string; treasury: string; shares: { to: string; amount: string }[] }
  }
  dailyPeriods: { version: number; parent: number; slotMs: number; decidedIntervalMs: number | null; due: number }[]
}
const stored = readFileSync(FILE, 'utf8')
const vectors = JSON.parse(stored) as Vectors

/** Voting power and reward weight for each deposit tier. */
const POWER: Record<string, [voting: number, reward: number]> = {
  '0': [0, 1],
  '1000000': [1, 10],
  '10000000': [10, 100],
  '100000000': [100, 1000]
}
const powerOf = (publicKey: string) => POWER[vectors.agents.find(agent => agent.publicKey === publicKey)!.deposit]!

/**
 * Draws the leader with an independent implementation of the lottery. It sorts the candidates by
 * key and gives each candidate one ticket per unit of weight. It returns the owner of the drawn
 * ticket.
 */
function leaderOf(seed: string, candidates: { publicKey: string; weight: number }[]): string {
  const tickets = [...candidates]
    .sort((a, b) => (a.publicKey < b.publicKey ? -1 : 1))
    .flatMap(({ publicKey, weight }) => Array<string>(weight).fill(publicKey))
  return tickets[Number((BigInt(`0x${referenceTaggedHash('leader', seed)}`) * BigInt(tickets.length)) / (1n << 256n))]!
}

const weighted = (block: BlockVector) =>
  block.ranking.map(({ publicKey }) => ({ publicKey, weight: Math.max(1, powerOf(publicKey)[0]) }))
const bytes = (hex: string) => fromHex(hex)!

describe('golden vectors of the midnight family', () => {
  it('generates vectors that match the stored file byte for byte, on two runs in a row', () => {
    expect(stored).toBe(generated)
    expect(`${JSON.stringify(midnightVectors(), null, 2)}\n`).toBe(generated)
  })

  it('contains test vectors for twelve heights in each of the four consensus modes', () => {
    expect(vectors.chains.map(({ name }) => name)).toEqual(['lowestHash', 'vrf', 'firstToQuorum', 'leader'])
    for (const { blocks } of vectors.chains)
      expect(blocks.map(({ height }) => height)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])
  })

  it('derives the network id and agent ids with the tagged hashes in docs/internals/protocol.md', () => {
    for (const { genesis, networkId, genesisSeed } of vectors.chains) {
      expect(referenceTaggedHash('genesis', genesis)).toBe(networkId)
      expect(referenceTaggedHash('seed', networkId)).toBe(genesisSeed)
    }
    for (const { publicKey, agentId } of vectors.agents)
      expect(referenceTaggedHash('agent', publicKey).slice(0, 40)).toBe(agentId)
  })

  it('derives each beacon value only from the previous value, the proposer’s VRF output and the height', () => {
    for (const { networkId, genesisSeed, blocks } of vectors.chains) {
      let seed = genesisSeed
      let previous = referenceTaggedHash('seed', seed)
      for (const block of blocks) {
        expect(block.rankSeed, `height ${block.height} must rank by the beacon of two heights earlier`).toBe(previous)
        const alpha = bytes(referenceTaggedHash('vrf', networkId, u32(block.height), seed))
        expect(ECVRF.verify(bytes(block.proposer), alpha, bytes(block.vrf))).toEqual(bytes(block.vrfOutput))
        previous = seed
        seed = referenceTaggedHash('seed', seed, block.vrfOutput, u32(block.height))
        expect(block.seed).toBe(seed)
      }
    }
  })

  it('ranks the leader first, if there is one, and orders the other proposers by a hash of the rank seed and their key (R1)', () => {
    for (const { mode, genesisSeed, blocks } of vectors.chains) {
      const leaders = [
        leaderOf(referenceTaggedHash('seed', genesisSeed), weighted(blocks[0]!)),
        leaderOf(genesisSeed, weighted(blocks[0]!))
      ]
      const led: string[] = []
      for (const block of blocks) {
        const { ranking, rankSeed, proposer, rank } = block
        const order = ranking
          .map(({ publicKey }) => ({ publicKey, ticket: referenceTaggedHash('rank', rankSeed, publicKey) }))
          .sort((a, b) => (a.ticket < b.ticket ? -1 : 1))
        const leader = leaders.shift()!
        const hasLeader = (mode === 1 || mode === 3) && order.some(({ publicKey }) => publicKey === leader)
        if (hasLeader) led.push(leader)
        const expected = hasLeader
          ? [
              { publicKey: leader, ticket: referenceTaggedHash('leader', rankSeed) },
              ...order.filter(({ publicKey }) => publicKey !== leader)
            ]
          : order
        expect(ranking, `mode ${mode}, height ${block.height}`).toEqual(expected)
        expect(ranking[rank]!.publicKey).toBe(proposer)
        // The leader is drawn from the candidates that existed before this block. No candidate can
        // therefore be added or removed once the block's beacon value is known.
        leaders.push(leaderOf(block.seed, weighted(block)))
        expect(block.memory).toBe(mode === 1 || mode === 3 ? leaders.join('') : '')
      }
      expect(led.length > 0, 'modes 1 and 3 have leaders').toBe(mode === 1 || mode === 3)
    }
  })

  it('adds an agent to the proposer ranking three blocks after it registers, and removes an agent one block after it leaves', () => {
    for (const { blocks } of vectors.chains) {
      const ranked = (height: number, number: number) =>
        blocks[height - 1]!.ranking.some(({ publicKey }) => publicKey === vectors.agents[number]!.publicKey)
      expect([4, 5, 6].map(height => ranked(height, 4))).toEqual([false, false, true])
      expect([6, 7, 8].map(height => ranked(height, 3))).toEqual([true, false, false])
    }
  })

  it('picks the expected leader for random values across the lottery’s whole range', () => {
    for (const { seed, draw, candidates, leader } of vectors.lottery) {
      expect(referenceTaggedHash('leader', seed)).toBe(draw)
      expect(leaderOf(seed, candidates)).toBe(leader)
    }
    expect(new Set(vectors.lottery.map(({ draw }) => draw.slice(0, 2)))).toEqual(
      new Set(['00', '3f', '7f', '80', 'c0', 'ff'])
    )
    expect(vectors.lottery.some(({ candidates }) => candidates.length === 1)).toBe(true)
  })

  it('computes the reward pool and divides it among the agents according to the size class of their deposits', () => {
    const { scale, pools, oneOfEachTier } = vectors.rewards
    for (const { masternodes, pool } of pools)
      expect(Math.abs(Number(pool) - scale * Math.log(1 + masternodes / 50))).toBeLessThanOrEqual(1)
    const shared = BigInt(oneOfEachTier.pool) - BigInt(oneOfEachTier.pool) / 10n
    const shares = vectors.agents
      .slice(0, 4)
      .map(({ publicKey }) => ({ to: publicKey, amount: String((shared * BigInt(powerOf(publicKey)[1])) / 1111n) }))
    expect(oneOfEachTier.shares).toEqual(shares.sort((a, b) => (a.to < b.to ? -1 : 1)))
    expect(shares.reduce((sum, { amount }) => sum + BigInt(amount), BigInt(oneOfEachTier.treasury))).toBe(
      BigInt(oneOfEachTier.pool)
    )
  })

  it('pays the rewards that the vectors list for block 1, in every consensus mode', () => {
    for (const { blocks } of vectors.chains) {
      const paid = blocks[0]!.balances.map(({ publicKey, balance }) => ({
        to: publicKey,
        amount: String(BigInt(balance) - 100_000n)
      }))
      expect(paid.sort((a, b) => (a.to < b.to ? -1 : 1))).toEqual(vectors.rewards.oneOfEachTier.shares)
    }
  })

  it('from rules version 5, schedules a daily block for the first 00:00 UTC that is at least one slot after its parent, unless a shorter block interval is scheduled (R10)', () => {
    const DAY_MS = 86_400_000
    const firstFrom = (periodMs: number, time: number) => Math.ceil(time / periodMs) * periodMs
    for (const { version, parent, slotMs, decidedIntervalMs, due } of vectors.dailyPeriods)
      expect(due).toBe(
        version === 4 ? firstFrom(DAY_MS, parent + DAY_MS) : firstFrom(decidedIntervalMs ?? DAY_MS, parent + slotMs)
      )
    expect(new Set(vectors.dailyPeriods.map(({ version }) => version))).toEqual(new Set([4, 5]))
  })

  it('records missed turns to propose only in the consensus mode where the leader proposes first', () => {
    for (const { mode, blocks } of vectors.chains) {
      for (const block of blocks) {
        const skipped = block.ranking
          .slice(0, block.rank)
          .map(({ publicKey }) => block.balances.find(entry => entry.publicKey === publicKey)!.missed)
        for (const missed of skipped) expect(missed > 0).toBe(mode === 3)
      }
      expect(blocks.filter(({ rank }) => rank > 0)).toHaveLength(4)
    }
  })
})
