/**
 * Records the votes, the certificates and this node's own signatures at one height. The rules that
 * use this data are in rankedRounds.ts.
 */
import { equalBytes, cachedHex, toHex } from '../encoding/bytes.ts'
import { MAX_PROPOSALS_PER_HEIGHT } from '../limits.ts'
import { assert } from '../result.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema.ts'
import type { BlockTree } from '../chain/blockTree.ts'
import type { Turn } from '../families/family.ts'
import type { Certificate, Vote } from '../schema.ts'
import { isQuorum } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { Ballot } from './ballot.ts'
import { certificateOf } from './certificates.ts'
import type { Fallback } from './fallback.ts'
import { RankedBlocks } from './rankedBlocks.ts'

/**
 * The maximum number of block hashes that one voter may vote for at a height. Beyond it, the
 * voter's votes for unknown blocks are ignored. Votes for known blocks have a higher limit, the
 * block tree's capacity per height, because an honest node may have to vote for any of those
 * blocks.
 */
export const MAX_HASHES_PER_VOTER = 16

type Votes = Map<string, Ballot>

export class RoundRecord {
  readonly height: number
  /** The local time at which this node entered the round, or null if it has not. */
  enteredAt: number | null = null
  left = false
  /** Votes by block hash. */
  readonly notarise: Votes = new Map()
  readonly finalise: Votes = new Map()
  /** Notarisation certificates by block hash, in order of arrival. */
  readonly notarisations = new Map<string, Certificate>()
  finalisation: Certificate | null = null
  /** The `parent/proposer` keys of proposers that equivocated (R3). */
  readonly disqualified = new Set<string>()
  /**
   * The hashes of the blocks that this node has committed to notarise. The commitment binds the
   * node even while its vote is still being written to storage (R5).
   */
  readonly ownNotarisations = new Set<string>()
  /** The hash that this node has committed to finalise. */
  ownFinalisation: string | null = null
  /**
   * The blocks whose body this node must fetch. The node is about to vote for them and has no
   * better block (see `Family.compact`).
   */
  readonly wanted = new Set<string>()
  /** The hashes of the parents on which this node has proposed. */
  readonly proposedOn = new Set<string>()
  /**
   * This node's right to propose (its turn) on each parent block, by parent hash. The value is null
   * if the node may not propose on that parent.
   */
  readonly turns = new Map<string, Turn | null>()
  readonly ranked = new RankedBlocks()
  /** The agreement that precedes the votes if no round can follow this one (R18), or null. */
  fallback: Fallback | null = null
  /** Voters whose conflicting votes have already been reported. */
  readonly #reportedVoters = new Set<string>()
  /**
   * The block hash named by the first vote, and whether any later vote named another block. Until
   * one does, there is no need to look for conflicting votes.
   */
  #firstHash: string | null = null
  #isContested = false

  constructor(height: number) {
    this.height = height
  }

  /** Whether validators have voted for more than one block. */
  get isContested(): boolean {
    return this.#isContested || this.notarisations.size > 1
  }

  ballot(kind: number, hash: string): Ballot | undefined {
    return (kind === VOTE_NOTARISE ? this.notarise : this.finalise).get(hash)
  }

  /**
   * Counts a member's verified vote towards its kind and block hash.
   * @param tree Used to check whether the block is known.
   * @param now The local time in ms.
   * @returns The certificate that the vote completes, null if it was counted without completing
   *   one, or the reason it was not counted.
   */
  count(
    vote: Vote,
    set: ValidatorSet,
    tree: Pick<BlockTree, 'get'>,
    now: number
  ): Certificate | null | 'duplicate' | 'too-many' {
    assert(vote.height === this.height, 'a vote counts only at its own height')
    const votes = vote.kind === VOTE_NOTARISE ? this.notarise : this.finalise
    const hash = cachedHex(vote.hash)
    const voter = cachedHex(vote.voter)
    let ballot = votes.get(hash)
    if (ballot?.has(voter)) return 'duplicate'
    if (ballot === undefined) {
      // The limit on the number of block hashes applies to each voter separately. A shared limit
      // would let Byzantine voters crowd out the hash that the honest voters vote for.
      const bound = tree.get(hash) === undefined ? MAX_HASHES_PER_VOTER : MAX_PROPOSALS_PER_HEIGHT
      if (countHashesVotedBy(votes, voter) >= bound) return 'too-many'
      votes.set(hash, (ballot = new Ballot(set, now)))
      if ((this.#firstHash ??= hash) !== hash) this.#isContested = true
    }
    ballot.add(vote, voter, set.weights.get(voter) ?? 0, now)
    if (!isQuorum(ballot.weight, set.total)) return null
    const known = vote.kind === VOTE_NOTARISE ? this.notarisations.has(hash) : this.finalisation !== null
    return known ? null : certificateOf(vote.kind, vote.height, vote.hash, ballot.inOrder())
  }

  /** @returns False if an equivalent certificate is already recorded, or too many others are. */
  addCertificate(certificate: Certificate): boolean {
    const hash = cachedHex(certificate.hash)
    if (certificate.kind === VOTE_FINALISE ? this.finalisation !== null : this.notarisations.has(hash)) return false
    if (certificate.kind === VOTE_FINALISE) this.finalisation = certificate
    // The tree keeps every notarised block, and in an anchored room a quorum may be Byzantine.
    else if (this.notarisations.size >= MAX_PROPOSALS_PER_HEIGHT) return false
    else this.notarisations.set(hash, certificate)
    return true
  }

  /** Whether the certificate finalises another block than the recorded one. */
  isRivalFinalisation({ kind, hash }: Certificate): boolean {
    return kind === VOTE_FINALISE && this.finalisation !== null && cachedHex(this.finalisation.hash) !== cachedHex(hash)
  }

  /** Returns this block's certificate of either kind, or null if it has none. */
  proofOf(hash: string): Certificate | null {
    const notarisation = this.notarisations.get(hash)
    if (notarisation !== undefined) return notarisation
    return this.finalisation !== null && cachedHex(this.finalisation.hash) === hash ? this.finalisation : null
  }

  /**
   * Finds conflicting votes by this vote's voter: two finalisations, or a finalisation and a
   * notarisation of another block. Each voter is reported only once.
   * @returns The two votes in the order required for evidence, or null.
   */
  contradiction(vote: Vote): { first: Vote; second: Vote } | null {
    if (!this.#isContested || this.finalise.size === 0) return null
    const voter = cachedHex(vote.voter)
    if (this.#reportedVoters.has(voter)) return null
    const first = voteOf(this.finalise, voter, null)
    if (first === null) return null
    const second = voteOf(this.finalise, voter, first) ?? voteOf(this.notarise, voter, first)
    if (second === null) return null
    this.#reportedVoters.add(voter)
    return second.kind === VOTE_FINALISE && toHex(first.hash) > toHex(second.hash)
      ? { first: second, second: first }
      : { first, second }
  }

  /**
   * Discards the counted votes and certificates after the validator set of this height is replaced.
   */
  forgetVotes(): void {
    this.notarise.clear()
    this.finalise.clear()
    this.notarisations.clear()
    this.finalisation = null
    this.left = false
    this.turns.clear()
  }

  /**
   * Returns the total weight of the votes for this block. Each vote is weighted by the validator
   * set that was in force when the vote was counted.
   */
  weightOf(kind: number, hash: string): number {
    return this.ballot(kind, hash)?.weight ?? 0
  }
}

const countHashesVotedBy = (votes: Votes, voter: string): number =>
  [...votes.values()].filter(others => others.has(voter)).length

/**
 * Returns a vote that this voter cast for a block other than the one in `other`. If `other` is
 * null, returns any vote by this voter.
 */
function voteOf(votes: Votes, voter: string, other: Vote | null): Vote | null {
  for (const others of votes.values()) {
    const vote = others.get(voter)
    if (vote !== undefined && (other === null || !equalBytes(vote.hash, other.hash))) return vote
  }
  return null
}
