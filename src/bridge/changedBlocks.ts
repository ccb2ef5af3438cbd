/**
 * Delta-encodes the chain slice between a worker and the page. The slice is sent several times per
 * block and holds hundreds of blocks, of which only two or three have changed. The worker sends
 * only those and the page rebuilds the full list, so listeners never see the encoding.
 */
import type { BlockView, Update } from './views'

type Listener = (update: Update) => void | Promise<void>

/**
 * For each block of the chain, `previousIndexes` holds its index in the previous update, or −1 to
 * take the next of the blocks sent in this update.
 */
interface ShortUpdate extends Update {
  kept?: number[]
}

/** Wraps a listener in the worker so that it is sent only the blocks that changed. */
export function sendingChanged(listener: Listener): Listener {
  let last = new Map<string, { block: BlockView; place: number }>()
  return update => {
    const { chain } = update.slices
    if (!chain) return listener(update)
    const kept = chain.blocks.map(block => {
      const before = last.get(block.hash)
      return before !== undefined && isSame(before.block, block) ? before.place : -1
    })
    last = new Map(chain.blocks.map((block, place) => [block.hash, { block, place }]))
    const blocks = chain.blocks.filter((_, place) => kept[place] === -1)
    const short: ShortUpdate = { ...update, kept, slices: { ...update.slices, chain: { ...chain, blocks } } }
    return listener(short)
  }
}

/** Wraps a listener in the page so that it receives the full chain again. */
export function hearingAll<Heard extends Update>(listener: (update: Heard) => void | Promise<void>): typeof listener {
  let blocks: BlockView[] = []
  return update => {
    const { kept, ...rest } = update as Heard & ShortUpdate
    const { chain } = update.slices
    if (kept && chain) {
      const changed = chain.blocks.values()
      chain.blocks = blocks = kept.map(place => blocks[place] ?? changed.next().value!)
    }
    return listener(rest as unknown as Heard)
  }
}

function isSame(a: BlockView, b: BlockView): boolean {
  for (const field in b) if (a[field as keyof BlockView] !== b[field as keyof BlockView]) return false
  // The loop above misses `voted` if `b` omits this optional field.
  return a.voted === b.voted
}
