/** What a node remembers about recovery checkpoints, and the invariants that every change keeps (R14, R15). */
import type { BlockEntry } from '#core/chain/blockTree'
import { assert } from '#core/result'
import type { CheckpointPayload, Transaction } from '#core/schema'

export interface AcceptedCheckpoint {
  /** The height of the block that the checkpoint finalises. The new set votes above it. */
  height: number
  validatorCount: number
}

/** A checkpoint whose block this node has executed, and which descends from its final block. */
export interface ApplicableCheckpoint {
  readonly transaction: Transaction
  readonly payload: CheckpointPayload
  readonly entry: BlockEntry
}

/** A checkpoint that has taken effect on this node. */
export interface AppliedCheckpoint {
  /** The hash of the block that the checkpoint finalises. */
  readonly hash: string
  readonly summary: AcceptedCheckpoint
  /** The checkpoint's transaction, until a final block includes it or state sync passes it. */
  readonly active: Transaction | null
}

/** The authority's own checkpoint. It passes through these stages in order, and is gone once it is published. */
export type OwnCheckpoint =
  /** It is being stored and has no effect yet. `requestId` is the operator's request that waits for it. */
  | { readonly stage: 'signed'; readonly checkpoint: ApplicableCheckpoint; readonly requestId: number | null }
  /** It has taken effect, but peers must not see it until the writes that accompany it are stored. */
  | { readonly stage: 'applied'; readonly transaction: Transaction }

export interface CheckpointState {
  /** The last checkpoint that has taken effect since the node started. */
  readonly applied: AppliedCheckpoint | null
  /** The checkpoint that this node has signed and not yet published. */
  readonly own: OwnCheckpoint | null
  /**
   * An upper bound on the heights of all checkpoints that have taken effect on this node. A node
   * whose final block has reached this height has applied all those checkpoints.
   */
  readonly newestHeight: number
}

/**
 * Throws unless `after` is a valid state that may follow `before`. States are immutable, so `before`
 * is still as valid as when it was checked.
 *
 * Only a bug may violate an invariant, because a peer could otherwise crash the node. These
 * conditions look like invariants but are not:
 * - A checkpoint's height is that of its block. The authority can sign any height.
 * - An own checkpoint at the stage `applied` is the active one. A renewal, a newer checkpoint, a
 *   final block or state sync can replace or clear the active one first.
 * - A signed checkpoint leaves the previous one's transaction alone. A peer can deliver a renewal
 *   during the write.
 */
export function assertInvariants(before: CheckpointState, after: CheckpointState, isAuthority: boolean): void {
  const { applied, own, newestHeight } = after
  assert(newestHeight >= before.newestHeight, 'the newest checkpoint height never falls')
  assert(newestHeight >= (applied?.summary.height ?? 0), 'the newest checkpoint height covers the applied checkpoint')
  assert(applied !== null || before.applied === null, 'a node remembers its last checkpoint')
  assert(own === null || isAuthority, 'only the authority has a checkpoint of its own')
  if (own?.stage === 'applied') assert(applied !== null, 'an own checkpoint that is applied has taken effect')
  if (own?.stage === 'signed') {
    assert(before.own === null || before.own === own, 'the authority signs one checkpoint at a time')
    assert(applied?.hash === before.applied?.hash, 'no checkpoint takes effect while a signed one is being stored')
    assert(applied?.hash !== own.checkpoint.entry.hash, 'a signed checkpoint has no effect until it is stored')
  } else if (before.own?.stage === 'signed') {
    const hasTakenEffect = applied?.hash === before.own.checkpoint.entry.hash
    assert(own !== null && hasTakenEffect, 'a signed checkpoint takes effect before it is published')
  }
}
