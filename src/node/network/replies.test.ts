import { describe, expect, it, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { RankedRounds } from '#core/consensus/rankedRounds'
import { MAX_ROUND_ANNOUNCES, MAX_ROUND_VOTES } from '#core/limits'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { RoundDigest } from '#core/schema'
import { addBlock, createNetwork, makeBlock, signerAt, TEST_TIME, voteFor } from '#core/testing/network'
import { buildRoundsReply } from './replies.ts'
import { digestOf, PeerGaps } from './roundDigest.ts'

const VALIDATORS = 30
/** A number of votes that is one short of a quorum. */
const TOO_FEW = 20

describe('R7: the reply about unfinalised rounds', () => {
  const network = createNetwork(VALIDATORS, { minCommittee: 1, heartbeatTtl: 100_000 })
  const { signers, tree } = network
  const rounds = new RankedRounds(tree, { self: signerAt(99).publicKey }, TEST_TIME)
  const settle = (now: number): void => {
    while (rounds.advance(now).actions.length > 0);
  }
  const chain: BlockEntry[] = []
  for (let height = 1; height <= 12; height++) {
    const block = addBlock(tree, makeBlock(network, chain.at(-1) ?? tree.final))
    tree.stateOf(block)
    chain.push(block)
    rounds.noteBlock(block)
    const isLast = height === 12
    for (const signer of signers.slice(0, isLast ? TOO_FEW : VALIDATORS))
      rounds.addVote(voteFor(network, signer, block, VOTE_NOTARISE))
    for (const signer of isLast ? [] : signers.slice(0, TOO_FEW))
      rounds.addVote(voteFor(network, signer, block, VOTE_FINALISE))
    settle(block.header.timestamp)
  }
  // A Byzantine validator votes for hashes that no other node knows.
  for (let i = 0; i < 16; i++)
    rounds.addVote(voteFor(network, signers[29]!, { height: 12, hashBytes: new Uint8Array(32).fill(i + 1) }))

  it('includes the votes of the current round, however many votes the earlier rounds have', () => {
    expect([tree.final.height, rounds.round]).toEqual([0, 12])
    const { votes, certificates, announces } = buildRoundsReply(tree, rounds, 0, 13)
    expect(votes).toHaveLength(MAX_ROUND_VOTES)
    expect(votes.filter(({ hash }) => toHex(hash) === chain[11]!.hash)).toHaveLength(TOO_FEW)
    expect(certificates.map(({ height }) => height)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11])
    expect(announces.map(({ header }) => header.height)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])
  })

  it('includes the proposals of the current round, however many proposals the earlier rounds have', () => {
    const all = buildRoundsReply(tree, rounds, 0, 13).announces
    const at = tree.at.bind(tree)
    const crowd = vi
      .spyOn(tree, 'at')
      .mockImplementation(height => (height < 12 ? Array.from({ length: 30 }, () => at(height)[0]!) : at(height)))
    const { announces } = buildRoundsReply(tree, rounds, 0, 13)
    crowd.mockRestore()
    expect(announces).toHaveLength(MAX_ROUND_ANNOUNCES)
    expect(announces.at(-1)).toEqual(all.at(-1))
    expect(
      announces.filter(({ header }) => header.height === 1),
      'the lowest height has the next priority, because later blocks build on it'
    ).toHaveLength(30)
  })

  it("includes the node's executed proposal and its ancestors even after a flood of headers that claim the best proposer rank", () => {
    const at = tree.at.bind(tree)
    const real = at(12)[0]!
    const flood = Array.from({ length: 100 }, (_, i) => ({
      ...real,
      hash: `${i}`,
      state: null,
      header: { ...real.header, rank: 0 }
    }))
    const honest = { ...real, header: { ...real.header, rank: 3 } }
    const crowd = vi.spyOn(tree, 'at').mockImplementation(height => (height === 12 ? [...flood, honest] : at(height)))
    const { announces } = buildRoundsReply(tree, rounds, 0, 13)
    crowd.mockRestore()
    expect(announces.some(({ header }) => header.rank === 3)).toBe(true)
    expect(announces.filter(({ header }) => header.height < 12)).toHaveLength(11)
  })

  describe('to a digest', () => {
    const replyTo = (digest: RoundDigest) => buildRoundsReply(tree, rounds, 0, 13, new PeerGaps(rounds, digest))

    it('holds certificates in place of their votes, and each only once', () => {
      const { votes, certificates, announces } = replyTo({ from: 0, blocks: [], ballots: [] })
      expect(certificates).toHaveLength(11)
      expect(votes.filter(({ kind, height }) => kind === VOTE_NOTARISE && height < 12)).toEqual([])
      expect(announces).toHaveLength(12)
      expect(announces.flatMap(({ parentCertificate }) => parentCertificate)).toEqual([])
    })

    it('is empty for a peer that has everything', () => {
      expect(replyTo(digestOf(tree, rounds))).toEqual({ announces: [], votes: [], certificates: [] })
    })

    it('holds exactly the block, certificate and votes that the peer lacks', () => {
      const peer = new RankedRounds(tree, { self: signerAt(98).publicKey }, TEST_TIME)
      const all = replyTo({ from: 0, blocks: [], ballots: [] })
      const votes = [all.votes[0]!, all.votes[37]!]
      for (const vote of all.votes) if (!votes.includes(vote)) peer.addVote(vote)
      for (const certificate of all.certificates.slice(1)) peer.addCertificate(certificate)
      const digest = digestOf(tree, peer)
      expect(replyTo({ ...digest, blocks: digest.blocks.slice(0, -1) })).toEqual({
        announces: all.announces.slice(-1),
        votes,
        certificates: all.certificates.slice(0, 1)
      })
    })
  })

  it('is ordered by ascending height, so that parents precede their children', () => {
    const heights = buildRoundsReply(tree, rounds, 8, 13).votes.map(({ height }) => height)
    expect(heights).toEqual([...heights].sort((a, b) => a - b))
  })
})
