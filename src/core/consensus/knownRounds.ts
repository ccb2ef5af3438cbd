/**
 * What a node knows about the rounds above its final block: votes and certificates that count, the
 * sets that they count by, and the blocks that are proven by them. Everything that comes in has
 * been verified. What follows from it is decided in rankedRounds.ts.
 */
import { hexOf, toHex } from '../bytes'
import type { BlockEntry, BlockTree } from '../chain/blockTree'
import { fail } from '../result'
import type { Failure } from '../result'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema'
import type { Certificate, Vote } from '../schema'
import type { ValidatorSet } from '../state/worldState'
import { checkCertificate } from './certificates'
import type { ConsensusAction } from './consensusAction'
import { DecidedSets } from './decidedSets'
import { ForkChoice } from './forkChoice'
import { Leak } from './leak'
import { PendingAnchor } from './pendingAnchor'
import { RoundBook } from './roundBook'
import type { RoundRecord } from './roundRecord'
import { isTwin } from './twins'
import type { VoteRow } from './voteGuard'

export class KnownRounds {
  protected readonly book = new RoundBook()
  protected readonly sets: DecidedSets
  protected readonly pendingAnchor = new PendingAnchor()
  protected readonly forks: ForkChoice
  protected readonly leak: Leak
  /** What has to be done, in order; the rules add to it and hand it out. */
  protected actions: ConsensusAction[] = []
  /** Something that the rules look at has changed since they last looked. */
  protected dirty = true
  readonly #selfHex: string

  constructor(
    readonly tree: BlockTree,
    self: Uint8Array
  ) {
    this.#selfHex = toHex(self)
    this.sets = new DecidedSets(tree.rules.genesis.epochLength)
    this.forks = new ForkChoice(tree)
    this.leak = new Leak(tree, this.forks.bestFirst)
    this.learnSets(tree.final)
  }

  record(height: number): RoundRecord {
    return this.book.at(height)
  }

  /** Like `record`, without making one. */
  peek(height: number): RoundRecord | undefined {
    return this.book.peek(height)
  }

  /** Something that the rules look at has changed: a body has arrived, a promise is on the disk. */
  touch(): void {
    this.dirty = true
  }

  // ------------------------------------------------------------------------------------- who votes

  /**
   * R9: the validator set of a height, or null while the block that decides it is not final here.
   */
  setAt(height: number): ValidatorSet | null {
    return this.sets.at(height) ?? this.leak.setAt(height)
  }

  /**
   * The set by which votes for this block count: that of its height, or on a leaking branch (R12)
   * the branch's own.
   */
  #setFor(height: number, hash: string): ValidatorSet | null {
    return this.leak.after === 0 || this.sets.at(height) !== null ? this.setAt(height) : this.leak.setFor(height, hash)
  }

  isValidator(height: number): boolean {
    return this.setAt(height)?.weights.has(this.#selfHex) ?? false
  }

  protected learnSets(final: BlockEntry): void {
    this.sets.learn(this.pendingAnchor.setsAfter(final))
  }

  // --------------------------------------------------------------------------------- what comes in

  /**
   * R3: a second block of one proposer on one parent disqualifies it for the round, and both
   * together are evidence.
   */
  noteBlock(entry: BlockEntry): void {
    this.dirty = true
    const rival = this.tree.madeBy(entry.header).find(other => isTwin(other, entry))
    if (rival !== undefined) this.actions.push({ do: 'evidence', first: rival, second: entry })
  }

  /** @param now this node's clock, for people to see. @returns why the vote does not count, or null */
  addVote(vote: Vote, now = 0): Failure | null {
    if (vote.height <= this.tree.final.height) return BELOW_FINAL
    const hash = hexOf(vote.hash)
    const set = this.#setFor(vote.height, hash)
    if (set === null) return UNKNOWN_SET
    if (!set.weights.has(hexOf(vote.voter))) return NOT_A_MEMBER
    const record = this.record(vote.height)
    const counted = record.count(vote, set, this.tree, now)
    if (counted === 'duplicate') return DUPLICATE
    if (counted === 'too-many') return fail(counted)
    if (counted !== null) this.keep(counted)
    const lie = record.contradiction(vote)
    if (lie !== null) {
      this.actions.push({ do: 'voteEvidence', first: lie.first, second: lie.second })
      this.dirty = true
    }
    return null
  }

  /** @returns why the certificate does not count, or null */
  addCertificate(certificate: Certificate): Failure | null {
    if (certificate.height <= this.tree.final.height) return BELOW_FINAL
    const set = this.#setFor(certificate.height, toHex(certificate.hash))
    if (set === null) return UNKNOWN_SET
    const bad = checkCertificate(certificate, set)
    if (bad !== null) return bad
    return this.keep(certificate) ? null : DUPLICATE
  }

  protected keep(certificate: Certificate): boolean {
    this.dirty = true
    return this.record(certificate.height).keep(certificate)
  }

  /**
   * A certificate read back from the store: that of the final block proves it to those who are one
   * behind.
   */
  restoreCertificate(certificate: Certificate): void {
    if (certificate.height === this.tree.final.height && toHex(certificate.hash) === this.tree.final.hash) this.keep(certificate)
    else this.addCertificate(certificate)
  }

  /** A promise read back from the store at a start. */
  restore(row: VoteRow): void {
    this.dirty = true
    const record = this.record(row.height)
    if (row.kind === 'propose') record.proposedOn.add(row.parent)
    else if (row.kind === 'notarise') record.promised.add(row.hash)
    else record.finalisePromise = row.hash
    // A vote where no certain set reaches was given by a branch's own: everything below it has been
    // left (R12).
    if (this.leak.after > 0 && row.kind !== 'propose' && this.sets.at(row.height) === null) this.leak.closeBelow(row.height)
  }

  // -------------------------------------------------------------------------------- what is proven

  /** The block is final, or has a certificate, and has been executed: a parent to build on. */
  isNotarised(entry: BlockEntry): boolean {
    if (entry === this.tree.final) return true
    return entry.height > this.tree.final.height && (this.peek(entry.height)?.notarisations.has(entry.hash) ?? false) && this.tree.stateOf(entry) !== null
  }

  /** Blocks of a height that the next round may build on, best rank first, then smaller hash. */
  notarisedAt(height: number): BlockEntry[] {
    const { final } = this.tree
    if (height <= final.height) return height === final.height ? [final] : []
    if (height === this.leak.height) return this.leak.parentsAt(height)
    const entries: BlockEntry[] = []
    for (const hash of this.peek(height)?.notarisations.keys() ?? []) {
      const entry = this.tree.get(hash)
      if (entry?.height === height && this.tree.stateOf(entry) !== null) entries.push(entry)
    }
    return entries.length > 1 ? entries.sort(this.forks.bestFirst) : entries
  }

  /**
   * A quorum has notarised or finalised this block, or this node has voted for it: it has to be
   * here.
   */
  readonly isWanted = (height: number, hash: string): boolean => {
    const record = this.peek(height)
    return record !== undefined && (record.promised.has(hash) || record.proofOf(hash) !== null)
  }

  /**
   * A certificate that shows this block to be a fit parent: notarised or final; null on a tentative
   * chain and for genesis.
   */
  parentProof(entry: BlockEntry): Certificate | null {
    return this.peek(entry.height)?.proofOf(entry.hash) ?? null
  }

  /** Weight that has notarised or finalised a block, as counted here. */
  weights(entry: BlockEntry): { notarised: number; finalised: number; total: number } {
    const set = this.setAt(entry.height)
    const record = this.peek(entry.height)
    if (set === null || record === undefined) return { notarised: 0, finalised: 0, total: set?.total ?? 0 }
    return { notarised: record.weightOf(VOTE_NOTARISE, entry.hash), finalised: record.weightOf(VOTE_FINALISE, entry.hash), total: set.total }
  }
}

// Made once: most messages that do not count are of these kinds.
const BELOW_FINAL = fail('below-final')
const NOT_A_MEMBER = fail('not-a-member')
const DUPLICATE = fail('duplicate')
const UNKNOWN_SET = fail('unknown-set', 'the validator set of that height is not final here')
