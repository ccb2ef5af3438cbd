/** Reads a node's final blocks in order, and waits for those that are not final yet. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { ApiResult } from '#shared/apiResult'
import type { BlockDetail } from '#shared/views/chain'
import type { ServerNode } from './serverNode.ts'

/** How long to wait before asking again when the node has too many calls pending. */
const BUSY_RETRY_MS = 100

/**
 * Yields each block only when it is asked for, so a slow reader costs no memory. It ends when the
 * node stops or the signal aborts, or after yielding the failure for a block that is unavailable.
 */
export async function* finalBlocks(
  node: Pick<ServerNode, 'block' | 'finalAbove'>,
  from: number,
  signal?: AbortSignal
): AsyncGenerator<ApiResult<BlockDetail>, void> {
  let height = from
  while (await node.finalAbove(height - 1, signal)) {
    const found = await node.block(height)
    if (found.ok) {
      yield found
      height++
      // Let the node vote between the blocks of a long replay.
      await nextTurn()
    } else if (found.code === 'busy') await sleep(BUSY_RETRY_MS)
    else {
      if (found.code !== 'stopped') yield found
      return
    }
  }
}
