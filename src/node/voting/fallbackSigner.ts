/** Stores this validator's steps in the fallback (R18), and then signs and publishes its status. */
import type { BlockEntry } from '#core/chain/blockTree'
import { signFallbackStatus, stepFromRow } from '#core/consensus/fallbackMessages'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import { cachedHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { FallbackCertificate } from '#core/schema'
import { EMPTY_BATCH } from '../ports.ts'
import type { Stored } from '../ports.ts'
import type { Finality } from '../chain/finality.ts'
import type { NodeContext } from '../base/nodeContext.ts'

export class FallbackSigner {
  readonly context: NodeContext
  readonly finality: Finality

  constructor(context: NodeContext, finality: Finality) {
    this.context = context
    this.finality = finality
  }

  /** Restores the steps before the certificates, because a certificate can end a lock. */
  restore({ votes, certificates, final }: Stored): void {
    const { rounds } = this.context
    for (const row of votes) if (row.kind === 'fallback') rounds.fallbackAt(row.height).noteStored(stepFromRow(row))
    for (const { kind, height, bytes } of certificates) {
      const certificate = kind === 'fallback' && height > final.height ? decode(FallbackCertificate, bytes) : null
      if (certificate?.ok === true) rounds.fallbackAt(height).addCertificate(certificate.value)
    }
  }

  /**
   * Stores a step with what it relies on: the block, its parent's certificate and the newest quorum
   * of prepares. Validators that all crashed could otherwise hold locks that none of them can
   * justify, on a block that none of them has.
   */
  store(row: VoteRow, entry: BlockEntry): void {
    const { context, finality } = this
    const { height } = row
    const parent = context.tree.get(entry.parent)!
    if (parent.height > context.tree.final.height) finality.storeNotarisation(parent)
    const { certificate } = context.rounds.fallbackAt(height)
    if (certificate !== null) {
      const bytes = encode(FallbackCertificate, certificate)
      const certificates = [{ kind: 'fallback' as const, height, hash: cachedHex(certificate.hash), bytes }]
      context.effect({ type: 'commit', batch: { ...EMPTY_BATCH, certificates } })
    }
    finality.storeVote(row, entry)
  }

  /** @param outcome null if the store failed */
  takeStored(row: VoteRow, outcome: VoteOutcome | null): void {
    const { context, finality } = this
    finality.noteWritten(row, outcome?.ok === true)
    if (outcome?.ok !== true) return context.noteRefusedVote(row, outcome)
    if (row.height <= context.tree.final.height) return
    context.rounds.fallbackAt(row.height).noteStored(stepFromRow(row))
    this.publish(row.height)
  }

  publish(height: number): void {
    const { context } = this
    const { networkId, rounds, signer, now } = context
    const status = signFallbackStatus(networkId, rounds.fallbackAt(height), Math.floor(now) % 2 ** 32, signer)
    rounds.addFallbackStatus(status)
    context.publish('fallback', 'fallback', status)
  }
}
