/** Which blocks the picture of a room shows as its chain. */
import type { BlockView, ChainView } from '../../bridge/views'

/**
 * One block for each of the newest heights, newest first: the one that the head stands on. Where that way is not known, as at a light node, the best that has not lost.
 * @param below the height that is being decided
 */
export function newestBlocks({ blocks, headHash }: ChainView, below: number, count: number): BlockView[] {
  const found: BlockView[] = []
  let wanted = headHash
  for (const height of [...new Set(blocks.map(block => block.height))].sort((a, b) => b - a)) {
    if (height === 0 || found.length === count) break
    const rivals = blocks.filter(block => block.height === height).sort((a, b) => a.rank - b.rank)
    const main = rivals.find(({ hash }) => hash === wanted)
    if (main) wanted = main.parent
    if (height < below) found.push(main ?? rivals.find(({ status }) => status !== 'stale') ?? rivals[0]!)
  }
  return found
}
