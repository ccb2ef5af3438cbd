/**
 * Stores the rate-limiting token buckets of all simulated nodes in one array. The buckets for one
 * sender are adjacent in memory, because its messages reach all nodes at about the same time.
 */
import type { Buckets } from '#node/network/ingress'

export class BucketTable {
  readonly nodes: number
  readonly #fullAt: Float64Array

  constructor(nodes: number) {
    this.nodes = nodes
    this.#fullAt = new Float64Array((nodes + 1) * nodes)
  }

  /** Returns the buckets of a node that is starting, all reset to full. */
  open(node: number): Buckets {
    for (let peer = 0; peer <= this.nodes; peer++) this.#fullAt[peer * this.nodes + node] = 0
    return new NodeBuckets(this.#fullAt, this.nodes, node)
  }
}

/**
 * One node's column of the table. A simulated peer's id is its row number, and all peers from
 * outside the run share the last row.
 */
class NodeBuckets implements Buckets {
  readonly fullAt: Float64Array
  readonly nodes: number
  readonly node: number

  constructor(fullAt: Float64Array, nodes: number, node: number) {
    this.fullAt = fullAt
    this.nodes = nodes
    this.node = node
  }

  get(peer: string): number | undefined {
    return this.fullAt[this.#indexOf(peer)]
  }

  set(peer: string, fullAt: number): void {
    this.fullAt[this.#indexOf(peer)] = fullAt
  }

  #indexOf(peer: string): number {
    const row = +peer
    return (row < this.nodes ? row : this.nodes) * this.nodes + this.node
  }
}
