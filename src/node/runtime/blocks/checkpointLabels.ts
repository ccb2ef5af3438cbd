/**
 * Finds the final blocks that a checkpoint finalised: those from the checkpointed block down to the
 * nearest finalisation certificate. The checkpoint itself is a transaction in a later block.
 */
import { fromHex } from '../../../core/encoding/bytes'
import type { BlockEntry, BlockTree } from '../../../core/chain/blockTree'
import { decode } from '../../../core/encoding/codec'
import { MAX_RANGE_BLOCKS, MAX_TENTATIVE_HEIGHTS } from '../../../core/limits'
import { Block, ReanchorPayload, Transaction } from '../../../core/schema'
import { TX_REANCHOR } from '../../../core/transactions/dispatcher'
import type { NodeStore, Stored } from '../../ports'

/**
 * How many blocks to search for a checkpoint: the longest tentative chain plus one catch-up range.
 */
const MAX_SEARCHED_BLOCKS = MAX_TENTATIVE_HEIGHTS + MAX_RANGE_BLOCKS

function checkpointHeightsIn(transactions: readonly Transaction[]): number[] {
  return transactions.flatMap(({ kind, payload }) => {
    const checkpoint = kind === TX_REANCHOR ? decode(ReanchorPayload, payload) : null
    return checkpoint?.ok === true ? [checkpoint.value.height] : []
  })
}

/** Sets `checkpointHeight` on the final blocks of a tree that was rebuilt from the store. */
export function restoreCheckpointLabels(tree: BlockTree, { certificates, final }: Stored): void {
  const certified = new Set(certificates.filter(({ kind }) => kind === 'finalise').map(({ hash }) => hash))
  const bytes = final.anchor === undefined ? null : fromHex(final.anchor)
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

/**
 * Returns the height of the checkpoint that finalised a block, if any. Use it for final blocks that
 * are in the store but no longer in the tree.
 */
export async function storedCheckpointHeight(
  store: Pick<NodeStore, 'range' | 'certificate'>,
  height: number
): Promise<number | undefined> {
  for (let at = height; at <= height + MAX_SEARCHED_BLOCKS; at++) {
    const [stored] = await store.range(at, 1)
    const block = stored?.height === at ? decode(Block, stored.bytes) : null
    if (block?.ok !== true) return undefined
    const checkpoint = checkpointHeightsIn(block.value.transactions).find(each => each >= height)
    if (checkpoint !== undefined || (await store.certificate('finalise', at)) !== null) return checkpoint
  }
  return undefined
}
