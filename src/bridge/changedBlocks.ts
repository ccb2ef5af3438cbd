/**
 * Delta-encodes the list of recent blocks that a worker sends to the page. The list is sent several
 * times per block and holds hundreds of blocks, of which only two or three have changed. The worker
 * sends only the changed ones and the page rebuilds the full list, so listeners never see the
 * encoding.
 */
import type { BlockView } from './views/chain'
import type { Update } from './views/update'

type Listener = (update: Update) => void | Promise<void>

/**
 * An update that carries only the changed blocks. `previousIndexes` has one entry for each block of
 * the full list. The entry is the block's index in the previous update, or −1 if the block is sent
 * in this update.
 */
interface DeltaUpdate extends Update {
  previousIndexes?: number[]
}

/** Wraps a listener in the worker so that it is sent only the blocks that changed. */
export function encodeChainDeltas(listener: Listener): Listener {
  let last = new Map<string, { block: BlockView; index: number }>()
  return update => {
    const { chain } = update.slices
    if (!chain) return listener(update)
    const previousIndexes = chain.blocks.map(block => {
      const before = last.get(block.hash)
      return before !== undefined && isSameBlock(before.block, block) ? before.index : -1
    })
    last = new Map(chain.blocks.map((block, index) => [block.hash, { block, index }]))
    const blocks = chain.blocks.filter((_, index) => previousIndexes[index] === -1)
    const delta: DeltaUpdate = { ...update, previousIndexes, slices: { ...update.slices, chain: { ...chain, blocks } } }
    return listener(delta)
  }
}

/** Wraps a listener in the page so that it receives the full chain again. */
export function decodeChainDeltas<TUpdate extends Update>(
  listener: (update: TUpdate) => void | Promise<void>
): typeof listener {
  let blocks: BlockView[] = []
  return update => {
    const { previousIndexes, ...rest } = update as TUpdate & DeltaUpdate
    const { chain } = update.slices
    if (previousIndexes && chain) {
      const changed = chain.blocks.values()
      chain.blocks = blocks = previousIndexes.map(index => blocks[index] ?? changed.next().value!)
    }
    return listener(rest as unknown as TUpdate)
  }
}

function isSameBlock(a: BlockView, b: BlockView): boolean {
  for (const field in b) if (a[field as keyof BlockView] !== b[field as keyof BlockView]) return false
  // The loop above misses `voted` if `b` omits this optional field.
  return a.voted === b.voted
}
