/** Reads a run of a full node's final blocks from memory, from its store or from a peer. */
import { MAX_RANGE_BLOCKS } from '#core/limits'
import type { Block } from '#core/schema'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { NodeStore } from '../../ports.ts'
import { findInTree } from '../../queries/findBlock.ts'
import { serveRange } from '../network/serveRange.ts'
import { fetchOldRun } from './fetchOldBlock.ts'
import type { AskPeers } from './fetchOldBlock.ts'

/** @returns consecutive final blocks from the height on, or none if that block is unavailable */
export async function finalRun(
  core: NodeCore,
  store: Pick<NodeStore, 'range' | 'certificate'>,
  askPeers: AskPeers,
  from: number
): Promise<readonly Block[]> {
  const inMemory: Block[] = []
  for (let height = from; height <= core.tree.final.height && inMemory.length < MAX_RANGE_BLOCKS; height++) {
    const found = findInTree(core, height)
    if (found === null) break
    inMemory.push(found.block)
  }
  if (inMemory.length > 0) return inMemory
  const stored = await serveRange(store, from, MAX_RANGE_BLOCKS).catch(() => null)
  return stored !== null && stored.value.blocks.length > 0 ? stored.value.blocks : fetchOldRun(core, from, askPeers)
}
