/**
 * Creates this node's proposals and votes, and persists each before it is published (R6).
 *
 * `propose` and `vote` emit a `store` effect. `takeStored` publishes the block or vote once the
 * store has confirmed the write.
 */
import { toHex } from '#core/encoding/bytes'
import { alwaysWanted, hashBytesOf, rootEntry } from '#core/chain/blockTree'
import type { BlockEntry } from '#core/chain/blockTree'
import { buildBlock } from '#core/chain/execute'
import { prioritiseDuties } from '#core/chain/dutyPriority'
import { mustWithholdVote } from '#core/consensus/nonVoters'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type { Turn } from '#core/families/family'
import { assert } from '#core/result'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Vote } from '#core/schema'
import { blockHash, proposalBytes, signVote } from '#core/crypto/signing'
import type { ProposalAnnouncer } from '../network/proposalAnnouncer.ts'
import { storedBlock } from '../storage/storedBlock.ts'
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { BlockIntake } from '../chain/blockIntake.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { Finality } from '../chain/finality.ts'
import type { Production } from '../production/production.ts'
import type { TurnTracker } from '../production/turnTracker.ts'

export class ConsensusSigner {
  readonly context: NodeContext
  readonly checkpoints: RecoveryCheckpoints
  readonly intake: BlockIntake
  readonly finality: Finality
  readonly turns: TurnTracker
  readonly production: Production
  readonly announcer: ProposalAnnouncer
  /** This node's proposals that are waiting for the store, keyed by hash. */
  readonly #proposals = new Map<string, BlockEntry>()
  #deferredVotes: VoteRow[] = []

  constructor(
    context: NodeContext,
    checkpoints: RecoveryCheckpoints,
    intake: BlockIntake,
    finality: Finality,
    turns: TurnTracker,
    production: Production,
    announcer: ProposalAnnouncer
  ) {
    this.context = context
    this.checkpoints = checkpoints
    this.intake = intake
    this.finality = finality
    this.turns = turns
    this.production = production
    this.announcer = announcer
  }

  /** Restores a vote or proposal record that was loaded from the store at start-up. */
  restore(row: VoteRow): void {
    const { rounds, tree } = this.context
    if (row.height <= tree.final.height) return
    rounds.restore(row)
    if (row.kind === 'propose') return
    if (rounds.isValidator(row.height)) this.#signAndCount(row)
    else this.#deferredVotes.push(row)
  }

  /**
   * Publishes the stored votes that could not be published at start-up, because the validator set
   * of their height was still unknown.
   */
  publishDeferredVotes(): void {
    const { context } = this
    if (this.#deferredVotes.length === 0) return
    const open = this.#deferredVotes.filter(row => row.height > context.tree.final.height)
    this.#deferredVotes = open.filter(row => !context.rounds.isValidator(row.height))
    for (const row of open)
      if (!this.#deferredVotes.includes(row)) context.publish('vote', 'vote', this.#signAndCount(row))
  }

  vote(row: VoteRow, entry: BlockEntry): void {
    const { publicKey, tree } = this.context
    if (row.kind === 'notarise' && mustWithholdVote(tree, tree.get(entry.parent) ?? tree.final, publicKey)) return
    if (row.kind === 'finalise') this.finality.storeNotarisation(entry)
    this.finality.storeVote(row, entry)
  }

  propose(parent: BlockEntry, turn: Turn, now: number): void {
    const { context } = this
    const { state } = parent
    assert(state !== null, 'the parent of a proposal must have been executed')
    // Record the use of this turn before building the block. The claim fails if this node has
    // already tried to propose on this parent.
    if (!this.turns.claim(parent, turn, now)) return
    const timestamp = context.rules.familyOf(state).timestamp(state, turn, now)
    const at = { height: parent.height + 1, tip: parent.hash, rank: turn.rank }
    const { candidates, limits } = this.production.select(at, context.mempool, context.publicKey, now)
    const checkpoint = this.checkpoints.toIncludeAfter(parent)
    const inOrder = prioritiseDuties(candidates, state, context.genesis, limits)
    const waiting = checkpoint === null ? inOrder : [checkpoint, ...inOrder]
    const built = buildBlock(context.rules, state, parent.hashBytes, context.signer, turn, timestamp, waiting, limits)
    const hash = blockHash(context.networkId, built.header)
    this.production.built(at, toHex(hash), built, now)
    const signature = context.signer.sign(proposalBytes(context.networkId, hash))
    const entry = { ...rootEntry(hash, built.header, built.state, signature, built.transactions), seenAt: now }
    for (const [key, { height }] of this.#proposals)
      if (height <= context.tree.final.height) this.#proposals.delete(key)
    this.#proposals.set(entry.hash, entry)
    this.#storeProposal(entry)
  }

  #storeProposal(entry: BlockEntry): void {
    const row = { kind: 'propose' as const, height: entry.height, hash: entry.hash, parent: entry.parent }
    this.context.effect({ type: 'store', row, blocks: [storedBlock(entry)] })
  }

  /** Repeats a failed write with the same record, because the store may hold it all the same. */
  storeAgain(row: VoteRow): void {
    const entry = row.kind === 'propose' ? this.#proposals.get(row.hash) : this.context.tree.get(row.hash)
    if (entry === undefined) return
    if (row.kind === 'propose') this.#storeProposal(entry)
    else this.vote(row, entry)
  }

  /**
   * Handles the store's answer for a vote or proposal. Publishes the message if the store accepted
   * its record, and withholds it otherwise.
   * @param outcome null if the store failed
   */
  takeStored(row: VoteRow, outcome: VoteOutcome | null, now: number): void {
    const { context } = this
    const proposal = this.#proposals.get(row.hash)
    if (outcome === null) context.rounds.noteFailedWrite(row)
    else this.#proposals.delete(row.hash)
    this.finality.noteWritten(row, outcome?.ok === true)
    if (outcome === null || !outcome.ok) {
      if (row.kind === 'propose') this.turns.failed(row, outcome?.code ?? 'store-failed', now)
      return context.noteRefusedVote(row, outcome)
    }
    if (row.height <= context.tree.final.height) return
    if (row.kind !== 'propose') {
      context.votedAt = now
      context.publish('vote', 'vote', this.#signAndCount(row))
    } else if (proposal !== undefined) this.#announce(proposal, now)
  }

  /** Adds a stored proposal to this node's tree and announces it to peers. */
  #announce(proposal: BlockEntry, now: number): void {
    const { context } = this
    // The node's own block is exempt from the limits that the tree applies to blocks from peers.
    const added = context.tree.add(
      proposal.hashBytes,
      proposal.header,
      proposal.signature,
      proposal.transactions,
      now,
      alwaysWanted
    )
    if (!added.ok) return
    const { value: entry } = added
    context.tree.adoptState(entry, proposal.state!)
    this.intake.onAdded(entry, '', now)
    this.announcer.add(entry)
    this.production.announced({ height: entry.height, tip: entry.parent }, now)
    context.event({
      kind: 'proposed',
      height: entry.height,
      hash: entry.hash,
      tentative: entry.height > context.rounds.round
    })
    this.turns.produced(entry)
  }

  #signAndCount(row: VoteRow): Vote {
    const { context } = this
    const kind = row.kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE
    const vote = signVote(
      context.networkId,
      { kind, height: row.height, hash: context.tree.get(row.hash)?.hashBytes ?? hashBytesOf(row.hash) },
      context.signer
    )
    context.rounds.addVote(vote, context.now)
    return vote
  }
}
