/**
 * Summarises the blocks and votes that a node has above its final block, so that a peer's reply to
 * its poll holds only the rest (R7). A digest only ever withholds data from the node that sent it.
 */
import { hashBytesOf } from '#core/chain/blockTree'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { voterIndicesOf } from '#core/consensus/ballot'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { DIGEST_HASH_BYTES, MAX_DIGEST_BALLOTS, MAX_DIGEST_BLOCKS, MAX_VALIDATORS } from '#core/limits'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Certificate, RoundDigest, Vote } from '#core/schema'

type BallotDigest = RoundDigest['ballots'][number]

/** The size of a bitmap with one bit for each validator of the largest set. */
const VOTER_BYTES = MAX_VALIDATORS / 8
const ALL_VOTERS = new Uint8Array(VOTER_BYTES).fill(0xff)

const shorten = (hash: Uint8Array): Uint8Array => hash.slice(0, DIGEST_HASH_BYTES)
const keyOf = ({ kind, height, hash }: Omit<BallotDigest, 'voters'>): string =>
  `${kind}/${height}/${toHex(shorten(hash))}`

/** What does not fit is left out, and so may be sent again. */
export function digestOf(tree: BlockTree, rounds: RankedRounds): RoundDigest {
  const from = tree.final.height
  const blocks: Uint8Array[] = []
  const ballots: BallotDigest[] = []
  for (let height = from + 1; height <= Math.max(rounds.round, tree.top + 1); height++) {
    for (const { transactions, invalid, hashBytes } of tree.at(height))
      if (transactions !== null || invalid !== null) blocks.push(shorten(hashBytes))
    ballots.push(...ballotsAt(rounds, height))
  }
  return { from, blocks: blocks.slice(0, MAX_DIGEST_BLOCKS), ballots: ballots.slice(0, MAX_DIGEST_BALLOTS) }
}

/** Lists the certificates first and then the largest ballots, because a Byzantine voter can open many. */
function ballotsAt(rounds: RankedRounds, height: number): BallotDigest[] {
  const record = rounds.peek(height)
  const set = rounds.setAt(height)
  if (record === undefined || set === null) return []
  const certificates = [
    ...record.notarisations.values(),
    ...(record.finalisation === null ? [] : [record.finalisation])
  ]
  const certified = new Set(certificates.map(keyOf))
  const indices = voterIndicesOf(set.weights)
  const open = [VOTE_NOTARISE, VOTE_FINALISE]
    .flatMap(kind =>
      [...(kind === VOTE_NOTARISE ? record.notarise : record.finalise)].map(([hash, { votes }]) => ({
        kind,
        height,
        hash: hashBytesOf(hash),
        votes
      }))
    )
    .filter(ballot => !certified.has(keyOf(ballot)))
    .sort((a, b) => b.votes.length - a.votes.length)
  return [
    ...certificates.map(({ kind, hash }) => ({ kind, height, hash: shorten(hash), voters: ALL_VOTERS })),
    ...open.map(({ kind, hash, votes }) => ({ kind, height, hash: shorten(hash), voters: bitmapOf(votes, indices) }))
  ]
}

function bitmapOf(votes: readonly Vote[], indices: ReadonlyMap<string, number>): Uint8Array {
  const bitmap = new Uint8Array(VOTER_BYTES)
  for (const { voter } of votes) {
    const index = indices.get(cachedHex(voter))
    if (index !== undefined) bitmap[index >> 3]! |= 1 << (index & 7)
  }
  return bitmap
}

/** Tells from a peer's digest what would be of use to that peer. */
export class PeerGaps {
  readonly rounds: RankedRounds
  readonly #blocks: ReadonlySet<string>
  readonly #ballots: ReadonlyMap<string, Uint8Array>

  constructor(rounds: RankedRounds, { blocks, ballots }: RoundDigest) {
    this.rounds = rounds
    this.#blocks = new Set(blocks.map(hash => toHex(hash)))
    this.#ballots = new Map(ballots.map(ballot => [keyOf(ballot), ballot.voters]))
  }

  /** A digest lists no block without a body, so a bare header would be sent again and again. */
  needsBlock({ hash, transactions }: BlockEntry): boolean {
    return transactions !== null && !this.#blocks.has(hash.slice(0, 2 * DIGEST_HASH_BYTES))
  }

  needsCertificate(certificate: Certificate): boolean {
    return this.#ballots.get(keyOf(certificate))?.every(byte => byte === 0xff) !== true
  }

  /** @param votes the votes of one ballot, of which none is needed if a certificate stands for them */
  neededVotes(votes: readonly Vote[]): readonly Vote[] {
    const [first] = votes
    if (first === undefined) return votes
    const record = this.rounds.record(first.height)
    const hash = cachedHex(first.hash)
    const isCertified =
      first.kind === VOTE_NOTARISE
        ? record.notarisations.has(hash)
        : record.finalisation !== null && cachedHex(record.finalisation.hash) === hash
    if (isCertified) return []
    const known = this.#ballots.get(keyOf(first))
    const set = this.rounds.setAt(first.height)
    if (known === undefined || set === null) return votes
    const indices = voterIndicesOf(set.weights)
    return votes.filter(({ voter }) => {
      const index = indices.get(cachedHex(voter))
      return index === undefined || (known[index >> 3]! & (1 << (index & 7))) === 0
    })
  }
}
