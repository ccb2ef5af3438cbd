/**
 * Lays out the tree of recent blocks. Each row is a height, newest first. Lane 0 holds the head's
 * chain, and every other branch keeps one lane for its whole length.
 */
import type { Hex } from '#shared/hex'
import type { BlockView, ChainView } from '#shared/views/chain'

export interface TreeCell {
  block: BlockView
  lane: number
  /** Whether the block is the head or one of its ancestors. */
  main: boolean
  /** The parent's lane, or null if the parent is not drawn. */
  parentLane: number | null
}

export interface TreeRow {
  height: number
  cells: TreeCell[]
  /** The number of blocks at this height that did not fit into a lane. */
  hidden: number
}

export interface Tree {
  rows: TreeRow[]
  /** The number of lanes in use, at least 1. */
  lanes: number
}

/**
 * The maximum number of columns (lanes) in the block tree. This many 44 px columns fit on a phone
 * beside the height label. Forks that do not fit appear as a count in the tree and are listed in
 * the table.
 */
export const MAX_TREE_LANES = 6

export function layoutTree(chain: ChainView, maxLanes = MAX_TREE_LANES): Tree {
  const byHash = new Map(chain.blocks.map(b => [b.hash, b]))
  const main = pathTo(byHash, chain.headHash)
  const lanes = assignLanes(chain.blocks, main)
  const heights = new Map<number, BlockView[]>()
  for (const block of chain.blocks) heights.set(block.height, [...(heights.get(block.height) ?? []), block])
  const rows = [...heights.keys()]
    .sort((a, b) => b - a)
    .map((height): TreeRow => {
      const all = heights.get(height)!.map((block): TreeCell => {
        const parent = byHash.has(block.parent) ? (lanes.get(block.parent) ?? null) : null
        return {
          block,
          lane: lanes.get(block.hash)!,
          main: main.has(block.hash),
          parentLane: parent !== null && parent < maxLanes ? parent : null
        }
      })
      const cells = all.filter(cell => cell.lane < maxLanes).sort((a, b) => a.lane - b.lane)
      return { height, cells, hidden: all.length - cells.length }
    })
  return { rows, lanes: Math.max(1, ...rows.flatMap(row => row.cells.map(cell => cell.lane + 1))) }
}

function pathTo(byHash: ReadonlyMap<Hex, BlockView>, head: Hex): Set<Hex> {
  const path = new Set<Hex>()
  for (let block = byHash.get(head); block && !path.has(block.hash); block = byHash.get(block.parent))
    path.add(block.hash)
  return path
}

/**
 * Assigns lanes greedily. Each branch takes the first lane that is free over all its heights, and
 * better-ranked branches choose first.
 */
function assignLanes(blocks: readonly BlockView[], main: ReadonlySet<Hex>): Map<Hex, number> {
  const lanes = new Map<Hex, number>([...main].map(hash => [hash, 0]))
  const busyUntil: number[] = []
  for (const branch of branches(blocks, main)) {
    const first = branch[0]!.height
    let lane = 1
    while ((busyUntil[lane] ?? -1) >= first) lane++
    busyUntil[lane] = branch.at(-1)!.height
    for (const block of branch) lanes.set(block.hash, lane)
  }
  return lanes
}

/**
 * Splits the blocks outside the main chain into linear branches, ordered by the height at which
 * each one forks off.
 */
function branches(blocks: readonly BlockView[], main: ReadonlySet<Hex>): BlockView[][] {
  const off = blocks
    .filter(b => !main.has(b.hash))
    .sort((a, b) => a.height - b.height || a.rank - b.rank || (a.hash < b.hash ? -1 : 1))
  const tipOf = new Map<Hex, BlockView[]>()
  const found: BlockView[][] = []
  for (const block of off) {
    const branch = tipOf.get(block.parent)
    tipOf.delete(block.parent)
    const grown = branch ?? []
    if (!branch) found.push(grown)
    grown.push(block)
    tipOf.set(block.hash, grown)
  }
  return found
}
