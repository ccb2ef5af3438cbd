/** Decides what a node should do with a recovery checkpoint (R15), and leaves the doing to the caller. */
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { BlockTree } from '#core/chain/blockTree'
import { decode } from '#core/encoding/codec'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import { CheckpointPayload } from '#core/schema'
import type { Genesis, Transaction } from '#core/schema'
import { isAuthority } from '#core/transactions/rule'
import type { ApplicableCheckpoint, AppliedCheckpoint, CheckpointState } from './checkpointState.ts'

/** The queries that a verdict depends on. `stateOf` may execute a block, whose result the tree caches. */
interface ChainView {
  readonly genesis: Genesis
  readonly tree: Pick<BlockTree, 'final' | 'get' | 'stateOf' | 'isAncestor'>
  finalAt(height: number): string | null
}

export type CheckpointVerdict =
  /** It can take effect now. */
  | { kind: 'applicable'; checkpoint: ApplicableCheckpoint }
  /** It is the active checkpoint, signed again with a higher nonce. */
  | { kind: 'renewal'; transaction: Transaction }
  /** Its block cannot be executed yet, or this node is storing a checkpoint of its own. */
  | { kind: 'early'; height: number; hash: string; transaction: Transaction }
  /** Applying it would revert a final block. */
  | { kind: 'conflicting'; height: number; hash: string }
  /** It is malformed, not the authority's, already known or out of date. */
  | { kind: 'refused'; failure: Failure }

export const DUPLICATE_CHECKPOINT = fail('duplicate', 'that block already has a checkpoint')

/** The caller must have verified the transaction's signature. */
export function classifyCheckpoint(
  transaction: Transaction,
  { applied, own }: CheckpointState,
  chain: ChainView
): CheckpointVerdict {
  const payload = decode(CheckpointPayload, transaction.payload)
  if (!payload.ok) return { kind: 'refused', failure: payload }
  if (!isAuthority(chain.genesis, transaction.sender)) return { kind: 'refused', failure: fail('not-authority') }

  const { height } = payload.value
  const hash = toHex(payload.value.hash)
  if (applied?.hash === hash) {
    if (isRenewal(transaction, applied)) return { kind: 'renewal', transaction }
    return { kind: 'refused', failure: DUPLICATE_CHECKPOINT }
  }

  const { tree } = chain
  const finalHash = chain.finalAt(height)
  if (finalHash !== null && finalHash !== hash) return { kind: 'conflicting', height, hash }
  if (height < tree.final.height) return { kind: 'refused', failure: fail('below-final') }

  const entry = tree.get(hash)
  const isExecuted = entry !== undefined && tree.stateOf(entry) !== null
  if (!isExecuted || own?.stage === 'signed') return { kind: 'early', height, hash, transaction }
  if (!tree.isAncestor(tree.final, entry)) return { kind: 'conflicting', height, hash }
  return { kind: 'applicable', checkpoint: { transaction, payload: payload.value, entry } }
}

function isRenewal({ payload, nonce }: Transaction, { active }: AppliedCheckpoint): boolean {
  return active !== null && equalBytes(payload, active.payload) && nonce > active.nonce
}
