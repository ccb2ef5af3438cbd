/**
 * What one node knows and has promised at one height. Plain bookkeeping; the rules are in
 * rankedRounds.ts.
 */
import { equalBytes, hexOf, toHex } from '../bytes'
import { MAX_PROPOSALS_PER_HEIGHT } from '../limits'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema'
import type { BlockTree } from '../chain/blockTree'
import type { Turn } from '../families/family'
import type { Certificate, Vote } from '../schema'
import { isQuorum } from '../state/worldState'
import type { ValidatorSet } from '../state/worldState'
import { Ballot } from './ballot'
import { certificateOf } from './certificates'
import { RankedBlocks } from './rankedBlocks'

/**
 * Different hashes one voter may notarise at a height before those of unknown blocks are ignored.
 * Of known ones as many count as the tree holds at once: an honest node may need any of them.
 */
export const MAX_HASHES_PER_VOTER = 16

type Votes = Map<string, Ballot>

export class RoundRecord {
  /** This node's clock when it entered the round; null while it has not. */
  enteredAt: number | null = null
  left = false
  /** Votes by block hash. */
  readonly notarise: Votes = new Map()
  readonly finalise: Votes = new Map()
  /** By block hash, in the order in which they became known. */
  readonly notarisations = new Map<string, Certificate>()
  finalisation: Certificate | null = null
  /** `parent/proposer` of those caught with two blocks on one parent (R3). */
  readonly disqualified = new Set<string>()
  /** Hashes this node has promised to notarise, stored or being stored: both bind (R5). */
  readonly promised = new Set<string>()
  /** The hash this node has promised to finalise. */
  finalisePromise: string | null = null
  /**
   * Blocks without a body whose time comes near while nothing better is here (`Family.compact`).
   */
  readonly wanted = new Set<string>()
  /** Parents this node has proposed on. */
  readonly proposedOn = new Set<string>()
  /** This node's own turn by parent hash; null: none. */
  readonly turns = new Map<string, Turn | null>()
  readonly ranked = new RankedBlocks()
  /** Voters whose contradiction has been told. */
  readonly #exposed = new Set<string>()
  /** The block of the first vote, and whether any was for another: without that nobody contradicts itself. */
  #firstHash: string | null = null
  #isContested = false

  constructor(readonly height: number) {}

  ballot(kind: number, hash: string): Ballot | undefined {
    return (kind === VOTE_NOTARISE ? this.notarise : this.finalise).get(hash)
  }

  /**
   * Counts one verified vote of a member, per kind and hash.
   * @param tree tells whether the block is here
   * @param now this node's clock, ms
   * @returns the certificate it completes; null when it completes none; else why it does not count
   */
  count(vote: Vote, set: ValidatorSet, tree: Pick<BlockTree, 'get'>, now: number): Certificate | null | 'duplicate' | 'too-many' {
    const votes = vote.kind === VOTE_NOTARISE ? this.notarise : this.finalise
    const hash = hexOf(vote.hash)
    const voter = hexOf(vote.voter)
    let ballot = votes.get(hash)
    if (ballot?.has(voter)) return 'duplicate'
    if (ballot === undefined) {
      // Per voter only: a bound on all hashes together would let liars crowd out the hash that the
      // others vote for.
      const bound = tree.get(hash) === undefined ? MAX_HASHES_PER_VOTER : MAX_PROPOSALS_PER_HEIGHT
      if (hashesOf(votes, voter) >= bound) return 'too-many'
      votes.set(hash, (ballot = new Ballot(set, now)))
      if ((this.#firstHash ??= hash) !== hash) this.#isContested = true
    }
    ballot.add(vote, voter, set.weights.get(voter) ?? 0, now)
    if (!isQuorum(ballot.weight, set.total)) return null
    const known = vote.kind === VOTE_NOTARISE ? this.notarisations.has(hash) : this.finalisation !== null
    return known ? null : certificateOf(vote.kind, vote.height, vote.hash, ballot.inOrder())
  }

  /** @returns false: there is one already */
  keep(certificate: Certificate): boolean {
    const hash = hexOf(certificate.hash)
    if (certificate.kind === VOTE_FINALISE ? this.finalisation !== null : this.notarisations.has(hash)) return false
    if (certificate.kind === VOTE_FINALISE) this.finalisation = certificate
    else this.notarisations.set(hash, certificate)
    return true
  }

  /** The certificate that this block has, of either kind. */
  proofOf(hash: string): Certificate | null {
    const notarisation = this.notarisations.get(hash)
    if (notarisation !== undefined) return notarisation
    return this.finalisation !== null && hexOf(this.finalisation.hash) === hash ? this.finalisation : null
  }

  /**
   * Two finalisations, or a finalisation beside a notarisation of another block, by the voter of
   * this vote. Told once per voter.
   * @returns the two votes in the order in which evidence takes them
   */
  contradiction(vote: Vote): { first: Vote; second: Vote } | null {
    if (!this.#isContested || this.finalise.size === 0) return null
    const voter = hexOf(vote.voter)
    if (this.#exposed.has(voter)) return null
    const first = voteOf(this.finalise, voter, null)
    if (first === null) return null
    const second = voteOf(this.finalise, voter, first) ?? voteOf(this.notarise, voter, first)
    if (second === null) return null
    this.#exposed.add(voter)
    return second.kind === VOTE_FINALISE && toHex(first.hash) > toHex(second.hash) ? { first: second, second: first } : { first, second }
  }

  /** The validator set of this height was replaced. */
  forgetVotes(): void {
    this.notarise.clear()
    this.finalise.clear()
    this.notarisations.clear()
    this.finalisation = null
    this.left = false
    this.turns.clear()
  }

  /** Weight that has voted for this block, by the set that the votes were counted under. */
  weightOf(kind: number, hash: string): number {
    return this.ballot(kind, hash)?.weight ?? 0
  }
}

const hashesOf = (votes: Votes, voter: string): number => [...votes.values()].filter(others => others.has(voter)).length

/** A vote of this voter for another hash than `other`'s. */
function voteOf(votes: Votes, voter: string, other: Vote | null): Vote | null {
  for (const others of votes.values()) {
    const vote = others.get(voter)
    if (vote !== undefined && (other === null || !equalBytes(vote.hash, other.hash))) return vote
  }
  return null
}
