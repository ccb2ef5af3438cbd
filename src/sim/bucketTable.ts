/** The token buckets of all nodes of a run in one table, those for one sender side by side: its message comes to all of them at about the same time. */
import type { Buckets } from '../node/peers/ingress'

export class BucketTable {
  readonly #fullAt: Float64Array

  constructor(readonly nodes: number) {
    this.#fullAt = new Float64Array((nodes + 1) * nodes)
  }

  /** For a node that starts: all its buckets are full. */
  open(node: number): Buckets {
    for (let peer = 0; peer <= this.nodes; peer++) this.#fullAt[peer * this.nodes + node] = 0
    return new Column(this.#fullAt, this.nodes, node)
  }
}

/** The id of a simulated peer is its number; the last row is for whoever is no node of the run. */
class Column implements Buckets {
  constructor(
    readonly fullAt: Float64Array,
    readonly nodes: number,
    readonly node: number
  ) {}

  get(peer: string): number | undefined {
    return this.fullAt[this.#placeOf(peer)]
  }

  set(peer: string, fullAt: number): void {
    this.fullAt[this.#placeOf(peer)] = fullAt
  }

  #placeOf(peer: string): number {
    const row = +peer
    return (row < this.nodes ? row : this.nodes) * this.nodes + this.node
  }
}
