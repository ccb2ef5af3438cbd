/**
 * A bounded cache that evicts entries that were not used recently, at about the cost of a plain
 * Map. It has a young and an old generation. A hit in the old generation moves the entry to the
 * young one. When the young generation is full, it replaces the old one, which is dropped. Unlike
 * an LRU list, this needs no bookkeeping per hit, which matters at 10⁵ lookups per second.
 *
 * The map holds at most `limit` entries and always retains the `limit / 2` most recently used.
 * Eviction depends only on the sequence of calls, so simulations replay exactly.
 */
export class GenerationMap<K, V extends NonNullable<unknown>> {
  private young = new Map<K, V>()
  private old = new Map<K, V>()
  private readonly generationLimit: number

  /** @param limit the maximum number of entries, at least 2 */
  constructor(limit: number) {
    if (!Number.isInteger(limit) || limit < 2)
      throw new RangeError(`The limit of a GenerationMap must be an integer of at least 2 (got ${limit}).`)
    this.generationLimit = Math.floor(limit / 2)
  }

  get size(): number {
    return this.young.size + this.old.size
  }

  get(key: K): V | undefined {
    const fresh = this.young.get(key)
    if (fresh !== undefined) return fresh
    const stale = this.old.get(key)
    if (stale !== undefined) this.set(key, stale)
    return stale
  }

  set(key: K, value: V): void {
    if (this.young.size >= this.generationLimit && !this.young.has(key)) {
      this.old = this.young
      this.young = new Map()
    }
    this.old.delete(key)
    this.young.set(key, value)
  }
}
