/** What follows from a final block: people are told, stale transactions come back, and the disk gets one batch. */
import { hexOf, toHex } from '../../core/bytes'
import type { BlockEntry } from '../../core/chain/blockTree'
import { decode, encode } from '../../core/codec'
import type { VoteRow } from '../../core/consensus/voteGuard'
import { Certificate, EvidencePayload, VOTE_FINALISE, VoteEvidencePayload } from '../../core/schema'
import type { Transaction } from '../../core/schema'
import { TX_EVIDENCE, TX_LEAVE, TX_REANCHOR, TX_REGISTER, TX_VOTE_EVIDENCE } from '../../core/state/transactions'
import { storedBlock } from '../peers/answers'
import type { Anchors } from './anchors'
import { restoreCheckpointLabels } from './checkpointLabels'
import type { Desk } from '../desk'
import type { CoreEvent } from '../messages'
import { EMPTY_BATCH } from '../ports'
import type { CommitBatch, Stored, StoredBlock, StoredStateHeader } from '../ports'
import { toldSocial } from '../social/sentences'

export class Finality {
  /** Hashes of unfinalised blocks that the disk has. */
  readonly #stored = new Set<string>()
  /** The notarisation that went to the disk last: it goes there again with its final block. */
  #kept: { proof: Certificate; bytes: Uint8Array } | null = null

  constructor(
    readonly desk: Desk,
    readonly anchors: Anchors,
    stored: Stored | null
  ) {
    for (const block of stored?.blocks ?? []) this.#stored.add(block.hash)
    if (stored !== null) restoreCheckpointLabels(desk.tree, stored)
  }

  /** A promise has taken this block to the disk. */
  noteStored(hash: string): void {
    this.#stored.add(hash)
  }

  /** What has to go to the disk with a promise for this block. */
  unstored(entry: BlockEntry): StoredBlock[] {
    return this.#stored.has(entry.hash) ? [] : [storedBlock(entry)]
  }

  /**
   * The certificate that ended the round goes to the disk before the promise to finalise. A crash in between would leave a validator that may not notarise at that height
   * any more and cannot show why; with a liar's vote in the certificate, nobody else could complete it, and the height would be lost for ever.
   */
  keepProof({ height, hash }: BlockEntry): void {
    const proof = this.desk.rounds.peek(height)?.notarisations.get(hash)
    if (proof === undefined) return
    this.#kept = { proof, bytes: this.#bytesOf(proof) }
    const certificates = [{ kind: 'notarise' as const, height, hash, bytes: this.#kept.bytes }]
    this.desk.effect({ type: 'commit', batch: { ...EMPTY_BATCH, certificates } })
  }

  #bytesOf(proof: Certificate): Uint8Array {
    return this.#kept?.proof === proof ? this.#kept.bytes : encode(Certificate, proof)
  }

  /** Nothing of what was unfinalised has a future any more. @returns hashes of those blocks that the disk has */
  dropAll(dropped: readonly BlockEntry[]): string[] {
    const stored = dropped.filter(({ hash }) => this.#stored.has(hash)).map(({ hash }) => hash)
    for (const hash of stored) this.#stored.delete(hash)
    return stored
  }

  /** A promise took this block to the disk when its height had become final meanwhile: it goes if another one is known to be final there. */
  dropLate({ height, hash }: VoteRow): void {
    const final = this.desk.finalAt(height)
    if (final !== null && final !== hash) this.desk.effect({ type: 'commit', batch: { ...EMPTY_BATCH, removeBlocks: [hash] } })
  }

  tell(finals: readonly BlockEntry[]): void {
    for (const entry of finals) {
      const { height, hash, header } = entry
      this.desk.event({ kind: 'final', height, hash, rank: header.rank, proposer: header.proposer, transactions: entry.transactions?.length ?? 0 })
      for (const transaction of entry.transactions ?? []) {
        if (transaction.kind === TX_REANCHOR) this.anchors.carried(transaction)
        const event = membershipEvent(height, transaction)
        if (event !== null) this.desk.event(event)
        // Its seat may begin before its first presence comes: the authority would miss it, and call everybody to rest (R14).
        if (event?.kind === 'registered') this.desk.noteAlive(hexOf(event.agent), header.timestamp)
      }
      for (const transaction of toldSocial(entry.transactions ?? [])) this.desk.event({ kind: 'social', height, hash, transaction })
    }
  }

  commit(finals: readonly BlockEntry[], stale: readonly BlockEntry[], certificate: Certificate | null, stateHeaders: StoredStateHeader[]): void {
    if (certificate === null) for (const entry of finals) entry.checkpointHeight = finals.at(-1)!.height
    this.desk.effect({ type: 'commit', batch: { ...this.#batch(finals, stale, certificate), stateHeaders } })
  }

  #batch(finals: readonly BlockEntry[], stale: readonly BlockEntry[], certificate: Certificate | null): CommitBatch {
    // Not the tree's final block: a step further may be final by now, whose blocks come with the next batch. An anchor and a certificate above it do that.
    const { height, hash } = finals.at(-1)!
    const certificates = [
      ...(certificate === null ? [] : [certificate]),
      ...finals.flatMap(entry => this.desk.rounds.peek(entry.height)?.notarisations.get(entry.hash) ?? [])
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
      final: { height, hash, ...this.anchors.kept() },
      removeBlocks: stale.filter(entry => this.#stored.has(entry.hash)).map(entry => entry.hash)
    }
    for (const entry of [...finals, ...stale]) this.#stored.delete(entry.hash)
    return batch
  }
}

/** What a final transaction means for who is a member, for people. */
function membershipEvent(height: number, transaction: Transaction): CoreEvent | null {
  switch (transaction.kind) {
    case TX_REGISTER:
      return { kind: 'registered', height, agent: transaction.sender }
    case TX_LEAVE:
      return { kind: 'left', height, agent: transaction.sender }
    case TX_VOTE_EVIDENCE: {
      const votes = decode(VoteEvidencePayload, transaction.payload)
      return votes.ok ? { kind: 'penalised', height, agent: votes.value.first.voter } : null
    }
    case TX_EVIDENCE: {
      const evidence = decode(EvidencePayload, transaction.payload)
      return evidence.ok ? { kind: 'penalised', height, agent: evidence.value.first.header.proposer } : null
    }
    default:
      return null
  }
}
