import { createPublicKey, verify } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { fromHex } from '../../encoding/bytes.ts'
import { ECVRF } from '../../crypto/vrfScheme.ts'
import { referenceTaggedHash, u32 } from '#scripts/test/referenceHash'
import { chaosVectors } from './testing/vectors.ts'

const FILE = new URL('../../../../vectors/chaos.json', import.meta.url)
/**
 * To regenerate the vectors, run `UPDATE_VECTORS=1 npx vitest run` on this file. Do so only for a
 * deliberate protocol change.
 */
const fresh = `${JSON.stringify(chaosVectors(), null, 2)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, fresh)

interface RankingEntry {
  publicKey: string
  ticket: string
}
interface BlockVector {
  height: number
  rankSeed: string
  memoryBefore: string
  memoryAfter: string
  ranking: RankingEntry[]
  missed: string[]
  proposer: string
  rank: number
  vrf: string
  seed: string
}
interface Chain {
  genesis: string
  networkId: string
  genesisSeed: string
  agents: string[]
  blocks: BlockVector[]
}
interface JudgementVector {
  type: string
  judge: string
  block: string
  facts: {
    own: boolean
    technical: number
    social: number
    meme: number | null
    fees: string
    offers: { amount: string; paid: boolean }[]
    drama: number
    seen: { approve: number; reject: number }
    equivocated: boolean
    acceptance: number
    standing: string
    mood: string
    slightAge: number | null
  }
  whim: number
  score: number
  verdict: string
  tasteSlots: number
}
interface Vectors {
  chain: Chain
  alone: Chain
  judgements: JudgementVector[]
  opinion: { networkId: string; signedBytes: string; message: string; signature: string }
}
const stored = readFileSync(FILE, 'utf8')
const vectors = JSON.parse(stored) as Vectors
const chains = [vectors.chain, vectors.alone]

const outputOf = (vrf: string) => Buffer.from(ECVRF.output(fromHex(vrf)!)!)
const cycleIn = (memory: string) => ({
  start: Buffer.from(memory, 'hex').readUInt32LE(0),
  seed: memory.slice(8, 72),
  last: memory.slice(72)
})
const ZERO_TICKET = '0'.repeat(64)

describe('golden vectors of the chaos family', () => {
  it('generates vectors that match the stored file byte for byte', () => {
    expect(stored).toBe(fresh)
    expect(`${JSON.stringify(chaosVectors(), null, 2)}\n`).toBe(fresh)
  })

  it('derives the random beacon from VRF outputs and not from block contents', () => {
    for (const { genesis, networkId, genesisSeed, blocks } of chains) {
      expect(referenceTaggedHash('genesis', genesis)).toBe(networkId)
      expect(referenceTaggedHash('seed', networkId)).toBe(genesisSeed)
      let seed = genesisSeed
      let previous = referenceTaggedHash('seed', seed)
      for (const block of blocks) {
        expect(block.rankSeed, `height ${block.height}: the rank seed is the beacon of two heights earlier`).toBe(
          previous
        )
        previous = seed
        seed = referenceTaggedHash('seed', seed, outputOf(block.vrf), u32(block.height))
        expect(block.seed).toBe(seed)
      }
    }
  })

  it('orders producers by the hash H("rotation", cycle seed, public key), starting after the previous height’s top-ranked producer (R1)', () => {
    for (const { blocks } of chains) {
      for (const { height, memoryBefore, memoryAfter, rankSeed, ranking, proposer, rank } of blocks) {
        const before = cycleIn(memoryBefore)
        const after = cycleIn(memoryAfter)
        const fits = (cycle: { seed: string }) =>
          ranking.every(({ publicKey, ticket }) => ticket === referenceTaggedHash('rotation', cycle.seed, publicKey))
        const circle = ranking.map(({ ticket }) => ticket).sort()
        if (after.start === height && before.start !== height) {
          expect(after.seed, 'a new cycle uses the rank seed of its first height').toBe(rankSeed)
          expect(ranking[0]!.ticket, 'a new cycle starts at the lowest ticket').toBe(circle[0])
        } else expect({ start: after.start, seed: after.seed }).toEqual({ start: before.start, seed: before.seed })
        expect(fits(after), `height ${height}`).toBe(true)
        const last = after.start === height ? ZERO_TICKET : before.last
        const first = circle.findIndex(ticket => ticket > last)
        expect(ranking.map(({ ticket }) => ticket)).toEqual([...circle.slice(first), ...circle.slice(0, first)])
        expect(after.last, 'the pointer moves to rank 0, regardless of who proposed the block').toBe(ranking[0]!.ticket)
        expect(ranking[rank]!.publicKey).toBe(proposer)
      }
    }
  })

  it('records the producers that missed their turn to propose in rank order, even while producers join and leave', () => {
    const { blocks, agents } = vectors.chain
    for (const { missed, ranking, rank } of blocks)
      expect(missed).toEqual(ranking.slice(0, rank).map(({ publicKey }) => publicKey))
    expect(blocks.some(({ ranking }) => ranking.some(({ ticket }) => ticket >= '8') && ranking[0]!.ticket < '8')).toBe(
      true
    )
    expect(blocks.at(-1)!.ranking.some(({ publicKey }) => !agents.includes(publicKey))).toBe(true)
    expect(blocks.at(-1)!.ranking.map(({ publicKey }) => publicKey)).not.toContain(agents[3])
    expect(
      vectors.alone.blocks.map(({ memoryAfter }) => cycleIn(memoryAfter).start),
      'with a single producer, every height starts a new cycle'
    ).toEqual([1, 2, 3])
  })

  it('ranks an agent first exactly once in a round-robin cycle if the agent is a producer throughout that cycle', () => {
    const byCycle = new Map<number, BlockVector[]>()
    for (const block of vectors.chain.blocks) {
      const { start } = cycleIn(block.memoryAfter)
      byCycle.set(start, [...(byCycle.get(start) ?? []), block])
    }
    const complete = [...byCycle.values()].slice(0, -1)
    expect(complete.length).toBeGreaterThanOrEqual(3)
    for (const blocks of complete) {
      const firsts = blocks.map(({ ranking }) => ranking[0]!.publicKey)
      const always = vectors.chain.agents.filter(agent =>
        blocks.every(({ ranking }) => ranking.some(({ publicKey }) => publicKey === agent))
      )
      expect(new Set(firsts).size).toBe(firsts.length)
      for (const agent of always) expect(firsts).toContain(agent)
    }
  })
})

/**
 * An independent copy of the parameters with which each validator personality scores blocks. A row
 * holds four weights (technical, social, meme and extra), the approval threshold and the range of
 * random noise.
 */
const TABLE: Record<string, [number, number, number, number, number, number]> = {
  lawful: [700, 200, 100, 0, 600, 0],
  neutral: [400, 400, 200, 0, 500, 30],
  chaotic: [300, 400, 300, 0, 500, 300],
  memetic: [200, 200, 600, 0, 500, 80],
  greedy: [300, 250, 100, 350, 500, 50],
  dramatic: [200, 250, 250, 300, 500, 150],
  rational: [650, 200, 150, 0, 550, 0],
  emotional: [200, 600, 200, 0, 500, 120],
  strategic: [300, 500, 200, 0, 520, 20]
}
const clampPermille = (value: number) => Math.min(1000, Math.max(0, value))

/** An independent implementation of the score that a personality gives a block. */
function scoreOf({ type, facts, judge, block }: JudgementVector): number {
  const [wT, wS, wM, wX, threshold, chaos] = TABLE[type]!
  if (facts.own)
    return Math.max(0, scoreOf({ ...({ type, judge, block } as JudgementVector), facts: { ...facts, own: false } }))
  if (type === 'lawful' && facts.equivocated) return -600
  const mood = type === 'chaotic' ? facts.mood : 'neutral'
  const technical = clampPermille(facts.technical + (mood === 'excited' ? 100 : 0))
  const friendly = type === 'rational' ? facts.acceptance : facts.social
  const social = clampPermille(friendly + (mood === 'frustrated' ? -100 : mood === 'neutral' ? 0 : 100))
  const meme = clampPermille(
    (facts.meme ?? (type === 'memetic' ? 200 : 500)) + (mood === 'happy' || mood === 'excited' ? 100 : 0)
  )
  const paid = facts.offers
    .filter(offer => offer.paid)
    .reduce((sum, { amount }) => sum + Number(amount), Number(facts.fees))
  const { approve, reject } = facts.seen
  const share = approve + reject < 2 ? 0 : approve / (approve + reject)
  const extra = clampPermille(
    type === 'greedy' ? Math.floor((1000 * paid) / 10) : 100 * facts.drama + (share >= 0.4 && share <= 0.6 ? 200 : 0)
  )
  const range = chaos + (mood === 'frustrated' ? 200 : 0)
  const whim =
    Number(
      BigInt(
        `0x${Buffer.from(referenceTaggedHash('vote', judge, block), 'hex')
          .subarray(0, 8)
          .reverse()
          .toString('hex')}`
      ) % BigInt(2 * range + 1)
    ) - range
  let score = Math.floor((technical * wT + social * wS + meme * wM + extra * wX) / 1000) + whim - threshold
  if (type === 'emotional')
    score +=
      (facts.mood === 'neutral' ? 0 : facts.mood === 'frustrated' ? -100 : 100) -
      (facts.slightAge !== null && facts.slightAge <= 20 ? 100 : 0)
  if (type === 'strategic') score += facts.standing === 'ally' ? 150 : facts.standing === 'rival' ? -150 : 0
  if (type === 'neutral' && Math.abs(score) < 100 && approve !== reject)
    return approve > reject ? Math.abs(score) : -Math.max(1, Math.abs(score))
  return score
}

describe('golden vectors of personality scores', () => {
  it('the scores that the nine validator personalities give six sample blocks match an independent computation', () => {
    expect(vectors.judgements).toHaveLength(54)
    for (const vector of vectors.judgements) {
      const about = `${vector.type} on ${vector.block.slice(0, 8)}`
      expect(vector.score, about).toBe(scoreOf(vector))
      expect(vector.verdict, about).toBe(vector.score >= 0 ? 'approve' : 'reject')
      expect(vector.tasteSlots, about).toBe(vector.score >= 0 ? 0 : Math.min(7, 1 + Math.floor(-vector.score / 100)))
    }
    expect(new Set(vectors.judgements.map(({ verdict }) => verdict)).size).toBe(2)
    expect(
      new Set(vectors.judgements.map(({ tasteSlots }) => tasteSlots)).size,
      'the vectors cover several different delays'
    ).toBeGreaterThanOrEqual(4)
  })

  it('encodes a validator’s signed approval or disapproval of a block as message kind 6, and Node’s crypto module verifies the signature', () => {
    const { networkId, signedBytes, message, signature } = vectors.opinion
    const tag = Buffer.from('quorumble/opinion/1').toString('hex')
    expect(signedBytes.startsWith(tag + networkId)).toBe(true)
    const body = signedBytes.slice(tag.length + networkId.length)
    expect(message.slice(0, 2)).toBe('06')
    // The number of hex digits before the signature in an encoded opinion (a validator's verdict on
    // a block). They hold the height, hash, agent, verdict, score and the offset of the reasons.
    // The signature field is all zeros in the signed bytes.
    const fixed = 2 * (4 + 32 + 32 + 1 + 2 + 4)
    expect(body.slice(fixed, fixed + 128)).toBe('0'.repeat(128))
    expect(message.slice(2)).toBe(body.slice(0, fixed) + signature + body.slice(fixed + 128))
    const agent = body.slice(8 + 64, 8 + 128)
    const key = createPublicKey({
      key: Buffer.from(`302a300506032b6570032100${agent}`, 'hex'),
      format: 'der',
      type: 'spki'
    })
    expect(verify(null, Buffer.from(signedBytes, 'hex'), key, Buffer.from(signature, 'hex'))).toBe(true)
  })
})
