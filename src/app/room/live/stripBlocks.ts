/** Selects the blocks for the block strip on the Live screen. */
import type { BlockView, ChainView } from '#shared/views/chain'
import { commonText } from '../../i18n/index.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import { nameInClass } from '../../session/openClass.svelte.ts'

/** Names a block's proposer. A light node knows its server some seconds before it learns any names. */
export const proposerLabel = (view: Pick<NodeState, 'names' | 'servers'>, block: BlockView): string =>
  view.servers.has(block.proposer) && !view.names.has(block.proposer)
    ? commonText.now.unnamedServer
    : nameInClass(block.proposer, block.proposerName)

/**
 * Returns one block for each of the latest heights, newest first, by following the head's
 * ancestors. Where the ancestor is unknown, as on a light node, it picks the best-ranked block that
 * is not stale.
 * @param below the height currently being decided, which is excluded
 */
export function newestBlocks({ blocks, headHash }: ChainView, below: number, count: number): BlockView[] {
  const found: BlockView[] = []
  let nextHash = headHash
  for (const height of [...new Set(blocks.map(block => block.height))].sort((a, b) => b - a)) {
    if (height === 0 || found.length === count) break
    const competing = blocks.filter(block => block.height === height).sort((a, b) => a.rank - b.rank)
    const main = competing.find(({ hash }) => hash === nextHash)
    if (main) nextHash = main.parent
    if (height < below) found.push(main ?? competing.find(({ status }) => status !== 'stale') ?? competing[0]!)
  }
  return found
}
