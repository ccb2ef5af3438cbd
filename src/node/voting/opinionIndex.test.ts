import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { POINTS_OFFSET, VERDICT_APPROVE, VERDICT_REJECT } from '#core/schema'
import type { Opinion } from '#core/schema'
import { MAX_OPINIONS_PER_AGENT, OpinionIndex } from './opinionIndex.ts'

const bytes = (fill: number) => new Uint8Array(32).fill(fill)
const opinion = (
  agent: number,
  hash: number,
  verdict = VERDICT_APPROVE,
  height = 5,
  codes: number[] = []
): Opinion => ({
  height,
  hash: bytes(hash),
  agent: bytes(agent),
  verdict,
  score: POINTS_OFFSET + (verdict === VERDICT_APPROVE ? 1 : -1),
  reasons: codes.map(code => ({ code, points: POINTS_OFFSET })),
  signature: new Uint8Array(64)
})
const hashOf = (fill: number) => toHex(bytes(fill))

describe('OpinionIndex', () => {
  it('counts approvals, rejections and reasons for each block', () => {
    const index = new OpinionIndex()
    for (const given of [
      opinion(1, 9, VERDICT_APPROVE, 5, [1, 3]),
      opinion(2, 9, VERDICT_REJECT, 5, [3]),
      opinion(3, 9, VERDICT_REJECT),
      opinion(1, 8)
    ])
      expect(index.add(given)).toBeNull()
    expect(index.tally(5, hashOf(9))).toEqual({
      approve: 1,
      reject: 2,
      reasons: new Map([
        [1, 1],
        [3, 2]
      ])
    })
    expect(index.tally(5, hashOf(8))).toMatchObject({ approve: 1, reject: 0 })
    expect(index.tally(6, hashOf(9))).toMatchObject({ approve: 0, reject: 0 })
    expect(index.forBlock(5, hashOf(9)).map(({ agent }) => agent[0])).toEqual([1, 2, 3])
    expect(index.find(5, hashOf(9), toHex(bytes(2)))?.verdict).toBe(VERDICT_REJECT)
    expect(index.find(5, hashOf(8), toHex(bytes(2)))).toBeNull()
  })

  it('counts only an agent’s first opinion of a block', () => {
    const index = new OpinionIndex()
    index.add(opinion(1, 9))
    expect(index.add(opinion(1, 9))).toMatchObject({ code: 'duplicate' })
    expect(index.add(opinion(1, 9, VERDICT_REJECT))).toMatchObject({ code: 'duplicate' })
    expect(index.tally(5, hashOf(9))).toMatchObject({ approve: 1, reject: 0 })
  })

  it('limits the number of block opinions that one agent can add per height, and still accepts those of other agents (S10)', () => {
    const index = new OpinionIndex()
    for (let hash = 0; hash < MAX_OPINIONS_PER_AGENT; hash++) expect(index.add(opinion(1, hash))).toBeNull()
    expect(index.add(opinion(1, 200))).toMatchObject({ code: 'too-many' })
    expect(index.add(opinion(2, 200))).toBeNull()
    expect(index.add(opinion(1, 200, VERDICT_APPROVE, 6))).toBeNull()
    expect(index.size).toBe(MAX_OPINIONS_PER_AGENT + 2)
  })

  it('drops the opinions of all blocks below a given height', () => {
    const index = new OpinionIndex()
    for (let height = 1; height <= 10; height++) index.add(opinion(1, 9, VERDICT_APPROVE, height))
    index.forgetBelow(8)
    expect(index.size).toBe(3)
    expect(index.forBlock(7, hashOf(9))).toEqual([])
    expect(index.forBlock(8, hashOf(9))).toHaveLength(1)
  })

  it('counts the same totals in whichever order opinions arrive, provided that no agent contradicts itself', async () => {
    const all = Array.from({ length: 12 }, (_, i) =>
      opinion(i, i % 3, i % 2 === 0 ? VERDICT_APPROVE : VERDICT_REJECT, 5, [(i % 4) + 1])
    )
    const tallies = (order: readonly Opinion[]) => {
      const index = new OpinionIndex()
      for (const given of order) index.add(given)
      return [0, 1, 2].map(hash => index.tally(5, hashOf(hash)))
    }
    await fc.assert(
      fc.property(fc.shuffledSubarray(all, { minLength: 12 }), order => {
        expect(tallies(order)).toEqual(tallies(all))
      })
    )
  })
})
