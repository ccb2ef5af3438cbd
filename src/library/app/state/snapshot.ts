/** Makes the frozen copies of a state that readers get. Whatever has not changed since the last one is the same object. */
import { cellOf, EVERY_POSITION } from './cell.ts'
import type { Cell, Link } from './cell.ts'
import { GraphCopy } from './graphCopy.ts'
import type { ArrayDraft } from './graphCopy.ts'
import { kindOf, objectsIn } from './plainData.ts'
import { copyArray, forEachElement, lengthen } from './sparseArrays.ts'

/** Returns the positions at which a cell differs from its snapshot, or null if that may be anywhere. */
const changedPositions = ({ snapshot, outdated }: Cell): ReadonlySet<number> | null =>
  snapshot === null || outdated?.has(EVERY_POSITION) === true ? null : outdated

/** Starts from the array's last snapshot, so that no unchanged element is examined. */
function draftFromSnapshot(elements: readonly unknown[], cell: Cell): ArrayDraft | undefined {
  const positions = changedPositions(cell)
  if (positions === null) return undefined
  const copy = copyArray(cell.snapshot as unknown[])
  for (const at of positions) {
    if (at in elements) copy[at] = elements[at]
    else Reflect.deleteProperty(copy, at)
  }
  lengthen(copy, elements.length)
  return { copy, unfilled: [...positions] }
}

/** Returns the state's snapshot, and the new copy of each outdated cell by its handle. */
function copyOutdated<State>(state: State): [snapshot: State, copies: ReadonlyMap<object, object>] {
  const graph = new GraphCopy({
    reuse(handle) {
      const cell = cellOf(handle) as Cell
      return cell.outdated === null ? (cell.snapshot ?? undefined) : undefined
    },
    draftArray: (elements, handle) => draftFromSnapshot(elements, cellOf(handle) as Cell)
  })
  const snapshot = graph.copy(state)
  for (const copy of graph.copies.values()) {
    const kind = kindOf(copy)
    // Freezing has no effect on a map or a set, and a typed array refuses it.
    if (kind === 'object' || kind === 'array') Object.freeze(copy)
  }
  return [snapshot, graph.copies]
}

/** Returns a snapshot of a state that is about to be undone. */
export const previewSnapshot = <State>(state: State): State => copyOutdated(state)[0]

export class SnapshotPublisher {
  #root: Cell | undefined
  /** The cells that have lost a holder, and may have left the state. */
  readonly #released: Cell[] = []

  /** Returns a snapshot, and notes which cell holds which, so that a later change can find what it outdates. */
  publish<State>(state: State): State {
    const [snapshot, copies] = copyOutdated(state)
    for (const [handle, copy] of copies) {
      const cell = cellOf(handle) as Cell
      this.#updateLinks(cell)
      cell.snapshot = copy
      cell.outdated = null
    }
    if (this.#root !== undefined) this.#released.push(this.#root)
    this.#root = cellOf(state)
    this.#forgetGarbage()
    return snapshot
  }

  #updateLinks(holder: Cell): void {
    const contents = holder.contents()
    const positions = changedPositions(holder)
    if (positions !== null && !Array.isArray(contents)) return
    const parts: readonly unknown[] = Array.isArray(contents) ? contents : objectsIn(contents)
    if (positions !== null) for (const at of positions) this.#link(holder, at, parts[at])
    else {
      forEachElement(holder.links, (_, at) => this.#link(holder, at, parts[at]))
      forEachElement(parts, (part, at) => this.#link(holder, at, part))
    }
  }

  #link(holder: Cell, at: number, part: unknown): void {
    const previous = holder.links[at]
    if (previous?.handle === part) return
    if (previous !== undefined) this.#unlink(previous)
    const child = cellOf(part)
    if (child === undefined) return
    const link: Link = { holder, at, child, handle: child.handle }
    holder.links[at] = link
    child.holders ??= new Set()
    child.holders.add(link)
  }

  #unlink(link: Link): void {
    link.holder.links[link.at] = undefined
    link.child.holders?.delete(link)
    this.#released.push(link.child)
  }

  /**
   * A cell that has left the state must give up its links, or its children would keep it in memory.
   * As with any reference count, a cycle of such cells stays.
   */
  #forgetGarbage(): void {
    for (let cell = this.#released.pop(); cell !== undefined; cell = this.#released.pop()) {
      if (cell === this.#root || (cell.holders?.size ?? 0) > 0) continue
      cell.snapshot = null
      for (const link of objectsIn(cell.links)) this.#unlink(link as Link)
    }
  }
}
