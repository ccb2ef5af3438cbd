/**
 * Chooses the block that a node builds on and shows as its head (see "Fork choice" in
 * docs/internals/protocol.md). This file orders the blocks of one height. While there is no quorum, it also
 * finds the tip of the provisional (tentative) chain. The consensus rounds, not this file,
 * determine which blocks are notarised.
 */
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import type { Family } from '../families/family.ts'

/** Returns whether this node's clock has reached the given time. */
export type IsTimeReached = (time: number) => boolean

/**
 * Returns the consensus family (the rule for ranking proposers) that was in force when this block
 * was proposed.
 */
export function familyAt(tree: BlockTree, entry: BlockEntry): Family {
  return tree.rules.familyOf((tree.get(entry.parent) ?? tree.final).state!)
}

/**
 * Returns the local time from which the node takes a block into account. The node ignores a block
 * while its timestamp is more than one slot ahead of the node's clock (R10).
 */
export function countsFrom(entry: BlockEntry, parent: BlockEntry): number {
  return entry.header.timestamp - parent.state!.config.slotMs
}

export function childrenOf(tree: BlockTree, parent: BlockEntry): BlockEntry[] {
  return parent.children.map(hash => tree.get(hash)).filter(entry => entry !== undefined)
}

export class ForkChoice {
  readonly tree: BlockTree

  constructor(tree: BlockTree) {
    this.tree = tree
  }

  /**
   * Compares two blocks of one height by the proposer ranking rule in force (R1). If they tie, the
   * smaller hash wins.
   */
  readonly bestFirst = (a: BlockEntry, b: BlockEntry): number =>
    familyAt(this.tree, a).compare(a.header, b.header) || (a.hash < b.hash ? -1 : 1)

  /**
   * Returns the tip of the deepest valid branch on this block. Between equally deep branches, the
   * one with the better block at the fork wins.
   */
  deepestOn(from: BlockEntry, isTimeReached: IsTimeReached): BlockEntry {
    const depths = this.#depthsOn(from, isTimeReached)
    let head = from
    for (;;) {
      const next = this.validChildren(head, isTimeReached).sort(
        (a, b) => depths.get(b.hash)! - depths.get(a.hash)! || this.bestFirst(a, b)
      )[0]
      if (next === undefined) return head
      head = next
    }
  }

  /** Maps each block's hash to the length of the longest valid branch built on it. */
  #depthsOn(from: BlockEntry, isTimeReached: IsTimeReached): ReadonlyMap<string, number> {
    const newestFirst: BlockEntry[] = []
    for (const queue = [from]; queue.length > 0;) {
      const entry = queue.pop()!
      newestFirst.push(entry)
      queue.push(...this.validChildren(entry, isTimeReached))
    }
    newestFirst.sort((a, b) => b.height - a.height)
    const depths = new Map<string, number>()
    for (const entry of newestFirst)
      depths.set(entry.hash, Math.max(0, ...entry.children.map(hash => (depths.get(hash) ?? -1) + 1)))
    return depths
  }

  /**
   * Returns a block's valid children, best first. Children with a timestamp too far in the future
   * are left out. A chain that was built in advance therefore takes effect only one block at a time
   * (R10).
   */
  validChildren(parent: BlockEntry, isTimeReached: IsTimeReached): BlockEntry[] {
    return childrenOf(this.tree, parent)
      .filter(entry => isTimeReached(countsFrom(entry, parent)) && this.tree.stateOf(entry) !== null)
      .sort(this.bestFirst)
  }
}
