import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex, u32le } from '../../encoding/bytes'
import { taggedHash } from '../../crypto/hash'
import { playgroundConfig } from '../../chain/genesis'
import { createNetwork, makeBlock } from '../../testing/network'
import { lowestTicketFirst } from '../common'
import { leaderFirst, midnight } from './rules'
import { selectCanonical } from './selection'
import type { Proposal } from './selection'

const [A, B, C, LEADER] = [0, 1, 2, 3] as const
const keys = Array.from({ length: 4 }, (_, i) => taggedHash('test-key', u32le(i)))
const seed = taggedHash('seed', u32le(7))
const proposalOf = (proposer: Uint8Array, weight = 0, content = 0): Proposal => ({
  proposer,
  hash: taggedHash('block', proposer, u32le(content)),
  weight
})
const order = lowestTicketFirst(seed, keys)
/** A ranking whose leader does not have the lowest ticket. */
const leaderRanking = leaderFirst(seed, order[2]!.publicKey, keys)
const all = keys.map(key => proposalOf(key))
const chosen = (selection: ReturnType<typeof selectCanonical>) =>
  selection.ok ? toHex(selection.value.proposal.proposer) : selection.code

describe('selectCanonical', () => {
  it('returns a failure for no proposals, only unranked proposers or an unknown mode', () => {
    for (const mode of [A, B, C, LEADER])
      expect(selectCanonical(mode, [], { ranking: order, total: 4 })).toMatchObject({ ok: false, code: 'no-proposal' })
    for (const mode of [A, B])
      expect(
        selectCanonical(mode, all, { ranking: [], total: 4 }),
        'proposals from unranked proposers are ignored'
      ).toMatchObject({ code: 'no-proposal' })
    expect(selectCanonical(9, all, { ranking: order, total: 4 })).toMatchObject({ code: 'unknown-mode' })
  })

  it('lowestHash: selects the lowest ticket present, in any arrival order', () => {
    fc.assert(
      fc.property(fc.shuffledSubarray(all, { minLength: 1 }), present => {
        const best = order.find(({ publicKey }) => present.some(({ proposer }) => proposer === publicKey))!
        expect(selectCanonical(A, present, { ranking: order, total: 4 })).toMatchObject({
          ok: true,
          value: { proposal: { proposer: best.publicKey }, fallback: null }
        })
      })
    )
  })

  it('vrf: selects the leader’s proposal if it is present', () => {
    fc.assert(
      fc.property(fc.shuffledSubarray(all, { minLength: 4 }), present => {
        const selection = selectCanonical(B, present, { ranking: leaderRanking, total: 4 })
        expect(selection).toMatchObject({
          ok: true,
          value: { proposal: { proposer: leaderRanking[0]!.publicKey }, fallback: null }
        })
      })
    )
  })

  it('reports a missing leader and selects the next rank', () => {
    for (const mode of [B, LEADER]) {
      const present = all.filter(({ proposer }) => proposer !== leaderRanking[0]!.publicKey)
      const selection = selectCanonical(mode, present, { ranking: leaderRanking, total: 4 })
      expect(selection).toMatchObject({
        ok: true,
        value: { proposal: { proposer: leaderRanking[1]!.publicKey }, fallback: { ok: false, code: 'leader-missing' } }
      })
      expect(leaderRanking[1]!.publicKey, 'the next rank has the lowest ticket').toBe(order[0]!.publicKey)
    }
  })

  it('firstToQuorum: selects the first proposal with a quorum, and fails until there is one', () => {
    const none = keys.map(key => proposalOf(key, 2))
    expect(selectCanonical(C, none, { ranking: order, total: 4 })).toMatchObject({ code: 'no-quorum' })
    const [w, x, y, z] = keys.map(key => proposalOf(key, 3)) as [Proposal, Proposal, Proposal, Proposal]
    expect(chosen(selectCanonical(C, [proposalOf(w.proposer, 2), y, x], { ranking: order, total: 4 }))).toBe(
      toHex(y.proposer)
    )
    expect(chosen(selectCanonical(C, [z, y, x, w], { ranking: order, total: 4 }))).toBe(toHex(z.proposer))
  })

  it('does not combine votes for different blocks into a quorum', () => {
    expect(
      selectCanonical(C, [proposalOf(keys[0]!, 2), proposalOf(keys[1]!, 1)], { ranking: order, total: 4 })
    ).toMatchObject({ code: 'no-quorum' })
  })

  it('breaks a tie between two blocks from one proposer independently of arrival order', () => {
    const equivocating = [proposalOf(order[0]!.publicKey, 0, 1), proposalOf(order[0]!.publicKey, 0, 2)]
    const [first, second] = [equivocating, [...equivocating].reverse()].map(present =>
      selectCanonical(A, present, { ranking: order, total: 4 })
    )
    expect(first).toEqual(second)
  })

  it('selects the same block that the consensus rounds prefer (R3)', () => {
    for (const mode of [A, B, LEADER]) {
      const network = createNetwork(4, { config: playgroundConfig(midnight.defaultConfig(mode)) })
      const parent = network.tree.final
      const family = network.rules.familyOf(parent.state!)
      const blocks = [0, 1, 2, 3].map(rank => makeBlock(network, parent, { rank }))
      for (let mask = 1; mask < 16; mask++) {
        const present = blocks.filter((_, i) => (mask >> i) & 1)
        const preferred = [...present].sort((a, b) => family.compare(a.header, b.header))[0]!
        const proposals = present.map(({ header, hashBytes }) => ({
          proposer: header.proposer,
          hash: hashBytes,
          weight: 0
        }))
        expect(chosen(selectCanonical(mode, proposals, { ranking: family.ranking(parent.state!), total: 4 }))).toBe(
          toHex(preferred.header.proposer)
        )
      }
    }
  })
})
