/**
 * Finds the blocks that were finalised by a recovery checkpoint instead of by votes. They are the
 * checkpointed block and its ancestors, down to the nearest block with a finalisation certificate.
 * The checkpoint itself is a transaction in a later block.
 */
import { fromHex } from '#core/encoding/bytes'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { decode } from '#core/encoding/codec'
import { Transaction } from '#core/schema'
import { payloadOf } from '#core/transactions/dispatcher'
import { pendingCheckpoint } from '../ports.ts'
import type { Stored } from '../ports.ts'

export function checkpointHeightsIn(transactions: readonly Transaction[]): number[] {
  return transactions.flatMap(transaction => payloadOf(transaction, 'reanchor')?.height ?? [])
}

/** Sets `checkpointHeight` on the final blocks of a tree that was rebuilt from the store. */
export function restoreCheckpointLabels(tree: BlockTree, { certificates, final }: Stored): void {
  const certified = new Set(certificates.filter(({ kind }) => kind === 'finalise').map(({ hash }) => hash))
  const hex = pendingCheckpoint(final)
  const bytes = hex === undefined ? null : fromHex(hex)
  const pending = bytes === null ? null : decode(Transaction, bytes)
  const checkpoints = new Set(checkpointHeightsIn(pending?.ok === true ? [pending.value] : []))
  let covering: number | null = null
  for (
    let entry: BlockEntry | undefined = tree.final;
    entry !== undefined && entry.height > 0;
    entry = tree.get(entry.parent)
  ) {
    if (certified.has(entry.hash)) covering = null
    else if (checkpoints.has(entry.height)) covering = entry.height
    if (covering !== null) entry.checkpointHeight = covering
    for (const height of checkpointHeightsIn(entry.transactions ?? [])) checkpoints.add(height)
  }
}
