/**
 * A binary heap that holds at most one value per key. Setting and deleting a key take logarithmic
 * time.
 */
export class IndexedHeap<K, V> {
  readonly compare: (a: V, b: V) => number
  readonly #nodes: { key: K; value: V }[] = []
  readonly #positions = new Map<K, number>()

  /** @param compare returns a negative number if `a` belongs closer to the top than `b` */
  constructor(compare: (a: V, b: V) => number) {
    this.compare = compare
  }

  get top(): V | undefined {
    return this.#nodes[0]?.value
  }

  set(key: K, value: V): void {
    this.#sift({ key, value }, this.#positions.get(key) ?? this.#nodes.length)
  }

  delete(key: K): void {
    const position = this.#positions.get(key)
    if (position === undefined) return
    this.#positions.delete(key)
    const last = this.#nodes.pop()!
    if (position < this.#nodes.length) this.#sift(last, position)
  }

  /** Stores a node, moving it up or down from the vacant position `start` until the order holds. */
  #sift(node: { key: K; value: V }, start: number): void {
    const nodes = this.#nodes
    const place = (moved: typeof node, position: number): void => {
      nodes[position] = moved
      this.#positions.set(moved.key, position)
    }
    let vacant = start
    while (vacant > 0) {
      const parent = (vacant - 1) >> 1
      if (this.compare(node.value, nodes[parent]!.value) >= 0) break
      place(nodes[parent]!, vacant)
      vacant = parent
    }
    for (let child = 2 * vacant + 1; child < nodes.length; child = 2 * vacant + 1) {
      if (child + 1 < nodes.length && this.compare(nodes[child + 1]!.value, nodes[child]!.value) < 0) child++
      if (this.compare(nodes[child]!.value, node.value) >= 0) break
      place(nodes[child]!, vacant)
      vacant = child
    }
    place(node, vacant)
  }
}
