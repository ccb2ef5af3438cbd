/**
 * Holds what a node knows about the rounds above its final block: votes, certificates, the
 * validator sets that they are counted against, and which blocks are certified. All inputs have
 * already been verified. The rules that act on this knowledge are in rankedRounds.ts.
 */
import { cachedHex, toHex } from '../encoding/bytes.ts'
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema.ts'
import type { Certificate, FallbackStatus, Vote } from '../schema.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { anchorOf, checkAnchorVote, hasSeat } from './anchor.ts'
import { AnchorLock } from './anchorLock.ts'
import { checkCertificate } from './certificates.ts'
import type { ConsensusAction } from './consensusAction.ts'
import { DecidedSets } from './decidedSets.ts'
import { Fallback } from './fallback.ts'
import { ForkChoice } from './forkChoice.ts'
import { Leak } from './leak.ts'
import { PendingCheckpoint } from './pendingCheckpoint.ts'
import { RoundIndex } from './roundIndex.ts'
import type { RoundRecord } from './roundRecord.ts'
import { isEquivocation } from './equivocation.ts'
import type { VoteRow } from './voteGuard.ts'

export class KnownRounds {
  readonly tree: BlockTree
  protected readonly records = new RoundIndex()
  protected readonly sets: DecidedSets
  protected readonly pendingCheckpoint = new PendingCheckpoint()
  readonly forks: ForkChoice
  protected readonly leak: Leak
  /**
   * The actions that the node has yet to perform, in order. The consensus rules append to this
   * list, and `advance` returns and clears it.
   */
  protected actions: ConsensusAction[] = []
  /** Whether an input of the rules has changed since they were last evaluated. */
  protected dirty = true
  /**
   * The unfinalised blocks that this node's own checkpoint is about to finalise, or null unless such
   * a checkpoint is being stored.
   */
  protected checkpointBranch: ReadonlySet<string> | null = null
  /** Whether this node has met valid finalisation certificates for two blocks of one height. */
  hasSeenFork = false
  /** Null unless this node is the room's anchor (R23). */
  readonly anchorLock: AnchorLock | null
  readonly #anchor: string | null
  readonly #selfHex: string
  readonly #keepsBlocksOf: ReadonlySet<string>

  constructor(tree: BlockTree, self: Uint8Array) {
    this.tree = tree
    this.#selfHex = toHex(self)
    this.#keepsBlocksOf = new Set([this.#selfHex, toHex(tree.rules.genesis.authority)])
    this.#anchor = anchorOf(tree.rules.genesis)
    this.anchorLock = this.#anchor === this.#selfHex ? new AnchorLock(tree, this.#selfHex) : null
    this.sets = new DecidedSets(tree.rules.genesis.epochLength)
    this.forks = new ForkChoice(tree)
    this.leak = new Leak(tree, this.forks.bestFirst)
    this.learnSets(tree.final)
  }

  record(height: number): RoundRecord {
    return this.records.at(height)
  }

  /**
   * Returns the votes and certificates recorded for a height. Unlike `record`, this does not create
   * a record if there is none.
   */
  peek(height: number): RoundRecord | undefined {
    return this.records.peek(height)
  }

  /**
   * Requests a re-evaluation of the consensus rules, for example after a block body arrives or a
   * vote is written to storage.
   */
  markDirty(): void {
    this.dirty = true
  }

  // -------------------------------------------------------------------------------- validator sets

  /**
   * Returns the validator set of a height, or null if the block that decides it is not yet final on
   * this node (R9).
   */
  setAt(height: number): ValidatorSet | null {
    return this.sets.at(height) ?? this.leak.setAt(height)
  }

  /**
   * Returns the validator set against which votes for this block are counted. Normally this is the
   * set of the block's height. During an inactivity leak (R12), it is the set in the state of the
   * block's own branch.
   */
  #setFor(height: number, hash: string): ValidatorSet | null {
    return this.leak.after === 0 || this.sets.at(height) !== null ? this.setAt(height) : this.leak.setFor(height, hash)
  }

  isValidator(height: number): boolean {
    return this.setAt(height)?.weights.has(this.#selfHex) ?? false
  }

  /** Whether the room has an anchor with a seat. Only a checkpoint changes that, for all later heights at once (R23). */
  get isAnchorSeated(): boolean {
    return hasSeat(this.#anchor, this.setAt(this.tree.final.height + 1)!)
  }

  /**
   * Whether this is the last height whose validator set is known, so that no round can follow it
   * until another block is final (R9).
   */
  protected isLastKnown(height: number): boolean {
    return this.sets.at(height + 1) === null && this.sets.at(height) !== null
  }

  protected learnSets(final: BlockEntry): void {
    this.sets.learn(this.pendingCheckpoint.setsAfter(final))
  }

  // ---------------------------------------------------------------------------------------- inputs

  /**
   * Registers a new block. If its proposer already has another block on the same parent, emits both
   * as evidence of equivocation (R3).
   */
  noteBlock(entry: BlockEntry): void {
    this.dirty = true
    const rival = this.tree.proposedBy(entry.header).find(other => isEquivocation(other, entry))
    if (rival !== undefined) this.actions.push({ do: 'evidence', first: rival, second: entry })
  }

  /**
   * Counts a verified vote.
   * @param now The local time, recorded for display only.
   * @returns The reason the vote was not counted, or null if it was.
   */
  addVote(vote: Vote, now = 0): Failure | null {
    if (vote.height <= this.tree.final.height) return BELOW_FINAL
    const hash = cachedHex(vote.hash)
    const set = this.#setFor(vote.height, hash)
    if (set === null) return UNKNOWN_SET
    if (!set.weights.has(cachedHex(vote.voter))) return NOT_A_MEMBER
    const record = this.record(vote.height)
    const counted = record.count(vote, set, this.tree, now)
    if (counted === 'duplicate') return DUPLICATE
    if (counted === 'too-many') return fail(counted)
    if (counted !== null && checkAnchorVote(counted, set, this.#anchor) === null) this.recordCertificate(counted)
    // The anchor may be waiting for this vote before it signs its own.
    if (record.ownFinalisation === null && this.anchorLock?.completesQuorum(record, vote.kind, hash, set))
      this.dirty = true
    const conflict = record.contradiction(vote)
    if (conflict !== null) {
      this.actions.push({ do: 'voteEvidence', first: conflict.first, second: conflict.second })
      this.dirty = true
    }
    return null
  }

  /**
   * Records a verified certificate.
   * @param hasBlocks whether it comes with the blocks that it makes final. It then replaces a rival: a forced restart
   *   can discard a block whose finalisation this node has, and the node would wait for that block for ever.
   * @returns The reason it was not recorded, or null if it was.
   */
  addCertificate(certificate: Certificate, { hasBlocks = false } = {}): Failure | null {
    if (certificate.height <= this.tree.final.height) return BELOW_FINAL
    const set = this.#setFor(certificate.height, toHex(certificate.hash))
    if (set === null) return UNKNOWN_SET
    const bad = checkCertificate(certificate, set) ?? checkAnchorVote(certificate, set, this.#anchor)
    if (bad !== null) return bad
    return this.recordCertificate(certificate, hasBlocks) ? null : DUPLICATE
  }

  fallbackAt(height: number): Fallback {
    return (this.record(height).fallback ??= new Fallback(height))
  }

  /**
   * Records a validator's verified status in the fallback (R18).
   * @returns The reason it was not recorded, or null if it was.
   */
  addFallbackStatus(status: FallbackStatus): Failure | null {
    if (status.height <= this.tree.final.height) return BELOW_FINAL
    const set = this.sets.at(status.height)
    if (set === null) return UNKNOWN_SET
    if (!set.weights.has(cachedHex(status.signer))) return NOT_A_MEMBER
    const bad = status.certificate[0] === undefined ? null : checkCertificate(status.certificate[0], set)
    if (bad !== null) return bad
    this.fallbackAt(status.height).receive(status)
    this.dirty = true
    return null
  }

  protected recordCertificate(certificate: Certificate, replacesRival = false): boolean {
    this.dirty = true
    const record = this.record(certificate.height)
    if (record.isRivalFinalisation(certificate)) {
      this.hasSeenFork = true
      if (replacesRival) record.finalisation = null
    }
    return record.addCertificate(certificate)
  }

  /**
   * Restores a certificate from storage. The final block's certificate is retained too, because
   * peers that are one block behind need it.
   */
  restoreCertificate(certificate: Certificate): void {
    if (certificate.height === this.tree.final.height && toHex(certificate.hash) === this.tree.final.hash)
      this.recordCertificate(certificate)
    else this.addCertificate(certificate)
  }

  protected commitToFinalise(record: RoundRecord, hash: string): void {
    record.ownFinalisation = hash
    this.anchorLock?.lockOn({ height: record.height, hash })
  }

  /** Restores one of this node's vote records from storage at start-up. */
  restore(row: VoteRow): void {
    this.dirty = true
    const record = this.record(row.height)
    if (row.kind === 'propose') record.proposedOn.add(row.parent)
    else if (row.kind === 'notarise') record.ownNotarisations.add(row.hash)
    else this.commitToFinalise(record, row.hash)
    // A stored vote at a height with no decided validator set must have been cast during an
    // inactivity leak. Such a vote shows that the node had already abandoned all lower rounds
    // (R12).
    if (this.leak.after > 0 && row.kind !== 'propose' && this.sets.at(row.height) === null)
      this.leak.closeBelow(row.height)
  }

  // ------------------------------------------------------------------------------ certified blocks

  /**
   * Returns whether the next round may build on this block. The block must either be the latest
   * final block, or be notarised and execute successfully.
   */
  isNotarised(entry: BlockEntry): boolean {
    if (entry === this.tree.final) return true
    return (
      entry.height > this.tree.final.height &&
      (this.peek(entry.height)?.notarisations.has(entry.hash) ?? false) &&
      this.#mayBuildOn(entry)
    )
  }

  #mayBuildOn(entry: BlockEntry): boolean {
    if (this.tree.stateOf(entry) === null || !this.isOnLiveBranch(entry)) return false
    return this.anchorLock === null || !this.isAnchorSeated || this.anchorLock.accepts(entry)
  }

  /**
   * Whether certificates for this executed block count. An anchor's checkpoint does not wait for the
   * old set to stop (R23), and votes do not name their set. Old votes on a branch that the checkpoint
   * has cut off could otherwise pass for a certificate of the new set.
   */
  protected isOnLiveBranch(entry: BlockEntry): boolean {
    return this.#anchor === null || (this.tree.isAncestor(this.tree.final, entry) && this.followsCheckpoint(entry))
  }

  /**
   * Returns whether this block's branch contains the pending recovery checkpoint, if there is one.
   * A validator votes only for such blocks (R15).
   */
  protected followsCheckpoint(entry: BlockEntry): boolean {
    const { final } = this.tree
    return !final.state!.features.recovery || this.pendingCheckpoint.isOnBranch(() => this.tree.path(final, entry))
  }

  /**
   * Returns the blocks of a height that the next round may build on, ordered by rank and then by
   * hash.
   */
  notarisedAt(height: number): BlockEntry[] {
    const { final } = this.tree
    if (height <= final.height) return height === final.height ? [final] : []
    if (height === this.leak.height) return this.leak.parentsAt(height)
    const entries: BlockEntry[] = []
    for (const hash of this.peek(height)?.notarisations.keys() ?? []) {
      const entry = this.tree.get(hash)
      if (entry?.height === height && this.#mayBuildOn(entry)) entries.push(entry)
    }
    return entries.length > 1 ? entries.sort(this.forks.bestFirst) : entries
  }

  /**
   * Returns whether the block tree must keep this block. It must if the block has a quorum
   * certificate, this node has proposed it or voted for it, or the fallback or a checkpoint needs it.
   * The authority's blocks stay too, because a recovery may have no others (R14).
   */
  readonly isWanted = (height: number, hash: string): boolean => {
    if (this.checkpointBranch?.has(hash) === true) return true
    const proposer = this.tree.get(hash)?.header.proposer
    if (proposer !== undefined && this.#keepsBlocksOf.has(cachedHex(proposer))) return true
    const record = this.peek(height)
    if (record === undefined) return false
    return (
      record.ownNotarisations.has(hash) ||
      record.ownFinalisation === hash ||
      record.proofOf(hash) !== null ||
      record.fallback?.wanted.includes(hash) === true
    )
  }

  /**
   * Returns the notarisation or finalisation certificate that makes this block a valid parent.
   * Returns null for genesis and for blocks built without a quorum.
   */
  parentProof(entry: BlockEntry): Certificate | null {
    return this.peek(entry.height)?.proofOf(entry.hash) ?? null
  }

  /**
   * Returns the voting weight that this node has counted for a block, and the total weight of the
   * set.
   */
  weights(entry: BlockEntry): { notarised: number; finalised: number; total: number } {
    const set = this.setAt(entry.height)
    const record = this.peek(entry.height)
    if (set === null || record === undefined) return { notarised: 0, finalised: 0, total: set?.total ?? 0 }
    return {
      notarised: record.weightOf(VOTE_NOTARISE, entry.hash),
      finalised: record.weightOf(VOTE_FINALISE, entry.hash),
      total: set.total
    }
  }
}

// These failures account for most ignored messages, so they are allocated only once.
const BELOW_FINAL = fail('below-final')
const NOT_A_MEMBER = fail('not-a-member')
const DUPLICATE = fail('duplicate')
const UNKNOWN_SET = fail('unknown-set', 'the validator set of that height is not yet final on this node')
