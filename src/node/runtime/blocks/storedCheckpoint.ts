/** Searches the store for the recovery checkpoint that finalised an old block. */
import { decode } from '#core/encoding/codec'
import { MAX_RANGE_BLOCKS, MAX_TENTATIVE_HEIGHTS } from '#core/limits'
import { Block } from '#core/schema'
import { checkpointHeightsIn } from '../../chain/checkpointLabels.ts'
import type { NodeStore } from '../../ports.ts'

/**
 * How many blocks above a given block to search for the checkpoint that finalised it. This covers
 * the longest chain that can be built without a quorum, plus a margin for the checkpoint to be
 * included in a block.
 */
const MAX_SEARCHED_BLOCKS = MAX_TENTATIVE_HEIGHTS + MAX_RANGE_BLOCKS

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
