/** How far the chain has come on each side of a testnet. */
import type { Side } from './testnetPlan.ts'
import type { NodeRow } from './testnetRows.ts'

export interface SideChain {
  side: Side
  nodes: NodeRow[]
  finalHeight: number
  /** The number of blocks above the last final one. */
  tentative: number
}

/** Describes each side that has nodes by its most advanced node. A testnet that is not split has one side. */
export function sideChainsOf(rows: readonly NodeRow[]): SideChain[] {
  return (['a', 'b'] as const).flatMap(side => {
    const nodes = rows.filter(row => row.side === side)
    if (nodes.length === 0) return []
    const statuses = nodes.flatMap(({ status }) => status ?? [])
    const [newest] = statuses.toSorted((a, b) => b.finalHeight - a.finalHeight || b.height - a.height)
    const { height, finalHeight } = newest ?? { height: 0, finalHeight: 0 }
    return { side, nodes, finalHeight, tentative: height - finalHeight }
  })
}
