/** Makes the frozen copy of a state that readers get. Whatever has not changed since the last one is the same object. */
import { cellOf } from './cell'
import type { Cell } from './cell'
import { GraphCopy } from './graphCopy'
import { kindOf, partsOf } from './plainData'

function childrenOf(cell: Cell): Cell[] {
  const children: Cell[] = []
  for (const part of partsOf(cell.contents())) {
    const child = cellOf(part)
    if (child !== undefined) children.push(child)
  }
  return children
}

/** Returns the cells that have changed or that hold such a cell at any depth, each with its children. */
function findOutdated(root: Cell): Map<Cell, readonly Cell[]> {
  const outdated = new Map<Cell, readonly Cell[]>()
  // Both loops also visit the entries that they add.
  const holders = new Map<Cell, Cell[]>([[root, []]])
  for (const cell of holders.keys()) {
    const children = cell.snapshot?.children ?? childrenOf(cell)
    if (cell.snapshot === null) outdated.set(cell, children)
    for (const child of children) {
      const isUnchangedLeaf = child.snapshot?.children.length === 0
      if (isUnchangedLeaf) continue
      const known = holders.get(child)
      if (known === undefined) holders.set(child, [cell])
      else known.push(cell)
    }
  }
  for (const cell of outdated.keys())
    for (const holder of holders.get(cell) ?? [])
      if (holder.snapshot !== null) outdated.set(holder, holder.snapshot.children)
  return outdated
}

export function snapshotOf<State>(state: State): State {
  const root = cellOf(state)
  if (root === undefined) return state
  const outdated = findOutdated(root)
  const graph = new GraphCopy({
    reuse(handle) {
      const cell = cellOf(handle)
      return cell === undefined || outdated.has(cell) ? undefined : cell.snapshot?.value
    }
  })
  const snapshot = graph.copy(state)
  for (const [cell, children] of outdated) {
    const value = graph.copies.get(cell.handle)
    if (value === undefined) continue
    const kind = kindOf(value)
    // Freezing has no effect on a map or a set, and a typed array refuses it.
    if (kind === 'object' || kind === 'array') Object.freeze(value)
    cell.setSnapshot({ value, children })
  }
  return snapshot
}
