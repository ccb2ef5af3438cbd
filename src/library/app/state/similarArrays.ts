/** Finds the new objects in an array such as `[...list, item]` or `list.filter(…)`, without a lookup for each element. */
import type { ActionRecord } from './cell.ts'
import { isObject } from './plainData.ts'
import { isSparse } from './sparseArrays.ts'

/** Returns the elements of the longest array that the action has read, if they are all handles that need no attention. */
export function unchangedElements({ longestRead, writes }: ActionRecord): readonly unknown[] {
  if (longestRead === null) return []
  const { cell, elements } = longestRead
  return writes.has(cell) || cell.holdsTypedArrays ? [] : elements
}

/**
 * Returns the indices of an array's objects, except those that it has in the same order as `similar`.
 * @returns null if the array is sparse
 */
export function unmatchedIndices(elements: readonly unknown[], similar: readonly unknown[]): number[] | null {
  if (isSparse(elements)) return null
  const indices: number[] = []
  let expectedAt = 0
  for (let at = 0; at < elements.length; at++) {
    const element = elements[at]
    if (element === similar[expectedAt]) expectedAt += 1
    else if (element === similar[expectedAt + 1]) expectedAt += 2
    else if (isObject(element)) indices.push(at)
  }
  return indices
}
