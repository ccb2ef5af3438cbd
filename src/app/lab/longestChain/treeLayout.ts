/** Arranges a block tree in rows. A block's column is its height. */
import { GENESIS } from '#shared/lab/longestChain'
import type { ChainBlock } from '#shared/lab/longestChain'
import type { BlockStatus } from './chainStats.ts'

/**
 * Which child continues its parent's row. Competing branches rank equally, so that they keep their
 * rows while the lead changes between them.
 */
const PRECEDENCE: Record<BlockStatus, number> = { main: 0, rival: 0, private: 1, stale: 2 }

/**
 * Returns the row of each block that has a status. The genesis block is in row 0, and each side
 * branch takes the nearest row that is free along its whole length.
 */
export function treeRows(blocks: readonly ChainBlock[], status: readonly BlockStatus[]): number[] {
  const children = status.map((): number[] => [])
  for (let id = 1; id < status.length; id++) children[blocks[id]!.parent]!.push(id)
  for (const ids of children) ids.sort((a, b) => PRECEDENCE[status[a]!] - PRECEDENCE[status[b]!] || a - b)

  const rows = status.map(() => 0)
  const taken = new Set<string>()
  const branches = [GENESIS]
  for (const first of branches) {
    const path = [first]
    for (let next = children[first]![0]; next !== undefined; next = children[next]![0]) path.push(next)
    // A branch also needs the column after its end, for the block that is being mined.
    const cells = (row: number): string[] =>
      Array.from({ length: path.length + 1 }, (_, i) => `${row}/${blocks[first]!.height + i}`)
    const parentRow = rows[blocks[first]!.parent] ?? 0
    let offset = 0
    while (cells(parentRow + offset).some(cell => taken.has(cell))) offset = offset > 0 ? -offset : 1 - offset
    for (const cell of cells(parentRow + offset)) taken.add(cell)
    for (const id of path) {
      rows[id] = parentRow + offset
      branches.push(...children[id]!.slice(1))
    }
  }
  return rows
}
