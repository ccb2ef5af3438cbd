/**
 * Handles newly final blocks by emitting their events and committing them to the store in one
 * batch.
 */
import { cachedHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import type { VoteRow } from '#core/consensus/voteGuard'
import { Certificate, VOTE_FINALISE } from '#core/schema'
import type { Transaction } from '#core/schema'
import {
  payloadOf,
  TX_EVIDENCE,
  TX_LEAVE,
  TX_CHECKPOINT,
  TX_REGISTER,
  TX_VOTE_EVIDENCE
} from '#core/transactions/dispatcher'
import { storedBlock } from '../storage/storedBlock.ts'
import type { RecoveryCheckpoints } from './recoveryCheckpoints.ts'
import { restoreCheckpointLabels } from './checkpointLabels.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { CoreEvent } from '../base/messages.ts'
import { EMPTY_BATCH } from '../ports.ts'
import type { CommitBatch, Stored, StoredStateHeader } from '../ports.ts'
import { socialTransactionsForFeed } from '../base/socialTransactions.ts'

const keyOf = ({ kind, hash, parent }: VoteRow): string => `${kind}/${hash}/${parent}`

export class Finality {
  readonly context: NodeContext
  readonly checkpoints: RecoveryCheckpoints
  /** Hashes of the blocks that are stored but not yet final. */
  readonly #stored = new Set<string>()
  /** The blocks that are being written with each vote record. */
  readonly #writing = new Map<string, BlockEntry[]>()
  /**
   * The most recently stored notarisation certificate and its encoding. They are cached because the
   * certificate is written again when its block becomes final.
   */
  #lastNotarisation: { proof: Certificate; bytes: Uint8Array } | null = null
  /** The block that `storeCheckpoint` last wrote as final, ahead of the tree. */
  #checkpointed: BlockEntry | null = null

  constructor(context: NodeContext, checkpoints: RecoveryCheckpoints, stored: Stored | null) {
    this.context = context
    this.checkpoints = checkpoints
    for (const block of stored?.blocks ?? []) this.#stored.add(block.hash)
    if (stored !== null) restoreCheckpointLabels(context.tree, stored)
  }

  /**
   * Stores a vote record with its block and the block's unfinalised ancestors, unless they are
   * stored already. A restart drops a block whose parent is missing, so a notarised block could
   * otherwise be lost on every node.
   */
  storeVote(row: VoteRow, entry: BlockEntry): void {
    const { tree } = this.context
    const ancestors = tree.path(tree.final, entry).slice(0, -1)
    const blocks = [...ancestors, entry].filter(({ hash }) => !this.#stored.has(hash))
    if (blocks.length > 0) this.#writing.set(keyOf(row), blocks)
    this.context.effect({ type: 'store', row, blocks: blocks.map(storedBlock) })
  }

  /**
   * Notes the outcome of a write of a vote or proposal record. If a different block became final
   * during the write, this deletes the block that was stored with the record.
   */
  noteWritten(row: VoteRow, isStored: boolean): void {
    const { context } = this
    const ancestors = this.#writing.get(keyOf(row))?.filter(({ hash }) => hash !== row.hash) ?? []
    this.#writing.delete(keyOf(row))
    if (!isStored) return
    for (const { height, hash } of [...ancestors, row]) {
      if (height > context.tree.final.height) this.#stored.add(hash)
      else if ((context.finalAt(height) ?? hash) !== hash)
        context.effect({ type: 'commit', batch: { ...EMPTY_BATCH, removeBlocks: [hash] } })
    }
  }

  /**
   * Stores the notarisation certificate that ended the round. The certificate must be written
   * before this node's commit vote, which bars the node from notarising again at this height.
   * Otherwise a crash could lose the certificate but keep the vote. If a Byzantine validator sent
   * one of the certificate's votes only to this node, no other node could rebuild the certificate,
   * and the chain could be stuck at this height permanently.
   */
  storeNotarisation({ height, hash }: BlockEntry): void {
    const proof = this.context.rounds.peek(height)?.notarisations.get(hash)
    if (proof === undefined) return
    this.#lastNotarisation = { proof, bytes: this.#bytesOf(proof) }
    const certificates = [{ kind: 'notarise' as const, height, hash, bytes: this.#lastNotarisation.bytes }]
    this.context.effect({ type: 'commit', batch: { ...EMPTY_BATCH, certificates } })
  }

  /**
   * Writes this node's own checkpoint, with its block as the final one, before the checkpoint takes
   * effect in memory. A node that restarts after this write continues from the checkpoint.
   */
  storeCheckpoint(entry: BlockEntry, checkpoint: Transaction): void {
    const { tree } = this.context
    const blocks = tree.path(tree.final, entry).filter(({ hash }) => !this.#stored.has(hash))
    const removeBlocks = [...this.#stored].filter(hash => {
      const other = tree.get(hash)
      if (other === undefined || other.height <= tree.final.height) return false
      return !tree.isAncestor(other, entry) && !tree.isAncestor(entry, other)
    })
    for (const { hash } of blocks) this.#stored.add(hash)
    for (const hash of removeBlocks) this.#stored.delete(hash)
    this.#checkpointed = entry
    const final = this.checkpoints.finalPointer(entry, checkpoint)
    this.context.effect({
      type: 'commit',
      batch: { ...EMPTY_BATCH, blocks: blocks.map(storedBlock), final, removeBlocks }
    })
  }

  #bytesOf(proof: Certificate): Uint8Array {
    return this.#lastNotarisation?.proof === proof ? this.#lastNotarisation.bytes : encode(Certificate, proof)
  }

  /**
   * Stops tracking the non-final blocks that state sync has discarded.
   * @returns the hashes of those that are stored
   */
  dropAll(dropped: readonly BlockEntry[]): string[] {
    const stored = dropped.filter(({ hash }) => this.#stored.has(hash)).map(({ hash }) => hash)
    for (const hash of stored) this.#stored.delete(hash)
    return stored
  }

  emitEvents(finals: readonly BlockEntry[]): void {
    for (const entry of finals) {
      const { height, hash, header } = entry
      this.context.event({
        kind: 'final',
        height,
        hash,
        rank: header.rank,
        proposer: header.proposer,
        transactions: entry.transactions?.length ?? 0
      })
      for (const transaction of entry.transactions ?? []) {
        if (transaction.kind === TX_CHECKPOINT) this.checkpoints.noteIncluded(transaction)
        const event = membershipEvent(height, transaction)
        if (event !== null) this.context.event(event)
        // Count a newly registered agent as online. It may become a validator before it first
        // announces its presence. The authority would otherwise count the agent as missing and ask
        // all validators to stop voting (R14).
        if (event?.kind === 'registered') this.context.noteAlive(cachedHex(event.agent), header.timestamp)
      }
      for (const transaction of socialTransactionsForFeed(entry.transactions ?? []))
        this.context.event({ kind: 'social', height, hash, transaction })
    }
  }

  commit(
    finals: readonly BlockEntry[],
    stale: readonly BlockEntry[],
    certificate: Certificate | null,
    stateHeaders: StoredStateHeader[]
  ): void {
    if (certificate === null) for (const entry of finals) entry.checkpointHeight = finals.at(-1)!.height
    this.context.effect({ type: 'commit', batch: { ...this.#batch(finals, stale, certificate), stateHeaders } })
  }

  #batch(finals: readonly BlockEntry[], stale: readonly BlockEntry[], certificate: Certificate | null): CommitBatch {
    // Use the last block of this batch, not the tree's final block. If a recovery checkpoint and
    // then a certificate have each finalised blocks, the tree is already further ahead, and the
    // certificate's blocks belong to the next batch.
    const last = finals.at(-1)!
    const certificates = [
      ...(certificate === null ? [] : [certificate]),
      ...finals.flatMap(entry => this.context.rounds.peek(entry.height)?.notarisations.get(entry.hash) ?? [])
    ]
    const batch: CommitBatch = {
      ...EMPTY_BATCH,
      blocks: finals.filter(entry => !this.#stored.has(entry.hash)).map(storedBlock),
      certificates: certificates.map(proof => ({
        kind: proof.kind === VOTE_FINALISE ? ('finalise' as const) : ('notarise' as const),
        height: proof.height,
        hash: toHex(proof.hash),
        bytes: this.#bytesOf(proof)
      })),
      final: last === this.#checkpointed ? null : this.checkpoints.finalPointer(last),
      removeBlocks: stale.filter(entry => this.#stored.has(entry.hash)).map(entry => entry.hash)
    }
    for (const entry of [...finals, ...stale]) this.#stored.delete(entry.hash)
    return batch
  }
}

/**
 * Returns the user-facing event for a final transaction that changes membership, or null for any
 * other transaction.
 */
function membershipEvent(height: number, transaction: Transaction): CoreEvent | null {
  switch (transaction.kind) {
    case TX_REGISTER:
      return { kind: 'registered', height, agent: transaction.sender }
    case TX_LEAVE:
      return { kind: 'left', height, agent: transaction.sender }
    case TX_VOTE_EVIDENCE: {
      const votes = payloadOf(transaction, 'voteEvidence')
      return votes && { kind: 'penalised', height, agent: votes.first.voter }
    }
    case TX_EVIDENCE: {
      const evidence = payloadOf(transaction, 'evidence')
      return evidence && { kind: 'penalised', height, agent: evidence.first.header.proposer }
    }
    default:
      return null
  }
}
