/**
 * Checks that an honest node stores a record before it signs, and never contradicts an earlier
 * signature (S5, R6).
 */
import type { ChainRules } from '#core/chain/execute'
import { abstentionFromRows, abstainsAt } from '#core/consensus/abstention'
import type { AbstentionRange } from '#core/consensus/abstention'
import type { VoteRow } from '#core/consensus/voteGuard'
import { blockHash } from '#core/crypto/signing'
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { MessageOf } from '#core/encoding/wire'
import { VOTE_FINALISE } from '#core/schema'
import type { GossipName } from '#node/base/messages'
import type { SigningHistory } from './signingHistory.ts'
import { Violation } from './violation.ts'

export class SigningChecks {
  readonly #rules: ChainRules
  readonly #signingRecords: SigningHistory
  readonly #abstentions = new Map<number, AbstentionRange | null>()

  constructor(rules: ChainRules, signingRecords: SigningHistory) {
    this.#rules = rules
    this.#signingRecords = signingRecords
  }

  /**
   * Checks a vote or proposal that an honest node records before signing it. The record must be
   * consistent with everything that the node has ever signed, including before a crash (S5).
   */
  checkSigningRecord(node: number, row: VoteRow): void {
    const { height, hash } = row
    // Like a proposal, a step of the fallback (R18) allows one block for each value of `parent`.
    if (row.kind === 'propose' || row.kind === 'fallback')
      return this.#signingRecords.proposed(node, height, row.parent, hash)
    if (row.kind === 'rest') return void this.#abstentions.set(node, abstentionFromRows([row]).abstention)
    const abstention = this.#abstentions.get(node) ?? null
    // A validator that has committed to stop voting from some height (an abstention, R13) may still
    // notarise a block at that height, because that vote may already have been in flight.
    if (abstainsAt(abstention, height, this.#rules.genesis) && (row.kind === 'finalise' || height > abstention!.from))
      throw new Violation(
        'S5',
        `node ${node} voted at height ${height} although it abstains from height ${abstention!.from}`
      )
    this.#signingRecords.recordVote(node, row.kind, height, hash)
  }

  /**
   * Checks a message that an honest node publishes. The node must already have stored a record of
   * each vote or proposal that it signed (S5, R6).
   */
  checkPublished(node: number, publicKey: Uint8Array, message: MessageOf<GossipName>): void {
    if (message.kind === 'vote' && equalBytes(message.value.voter, publicKey)) {
      const { kind, height, hash } = message.value
      if (!this.#signingRecords.hasVoted(node, kind === VOTE_FINALISE ? 'finalise' : 'notarise', height, toHex(hash)))
        this.#failUnstoredSignature(node, height)
    }
    if (message.kind === 'announce' && equalBytes(message.value.header.proposer, publicKey)) {
      const { header } = message.value
      if (
        !this.#signingRecords.hasProposed(
          node,
          header.height,
          toHex(header.parent),
          toHex(blockHash(this.#rules.networkId, header))
        )
      )
        this.#failUnstoredSignature(node, header.height)
    }
  }

  #failUnstoredSignature(node: number, height: number): never {
    throw new Violation(
      'S5',
      `node ${node} published a signature for height ${height} before its vote record was on disk`
    )
  }

  /** Records the abstention, if any, that a restarted node has found in its store. */
  recordRestart(node: number, voteRecords: readonly VoteRow[]): void {
    this.#abstentions.set(node, abstentionFromRows(voteRecords).abstention)
  }
}
