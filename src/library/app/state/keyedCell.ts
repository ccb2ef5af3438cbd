/** What the cells of objects, maps and sets share: entries whose order survives an undo. */
import { Cell } from './cell.ts'
import { isObject } from './plainData.ts'

export abstract class KeyedCell<Key> extends Cell {
  /**
   * The position of each key in the order of insertion, from the first deletion on. An undone deletion
   * puts its key at the end, and the next enumeration sorts the keys, because it visits them all anyway.
   */
  #ranks: Map<Key, number> | null = null
  #nextRank = 0
  #isOutOfOrder = false

  protected abstract hasEntry(key: Key): boolean
  protected abstract getEntry(key: Key): unknown
  protected abstract setEntry(key: Key, value: unknown): void
  protected abstract deleteEntry(key: Key): void
  protected abstract entryKeys(): Iterable<Key>

  write(key: Key, value: unknown): void {
    const keys = this.noteWrite()
    const isNew = !this.hasEntry(key)
    const previous = isNew ? undefined : this.getEntry(key)
    if (!isNew && Object.is(previous, value)) return
    if (isObject(value) || isObject(key)) keys.add(key)
    this.noteRemoved(previous)
    this.noteStored(key)
    this.noteStored(value)
    this.outdate()
    this.tracker.log.record(isNew ? () => this.#forget(key) : () => this.setEntry(key, previous))
    if (isNew) this.#ranks?.set(key, this.#nextRank++)
    this.setEntry(key, value)
  }

  /** @returns whether there was such an entry */
  remove(key: Key): boolean {
    this.noteWrite()
    if (!this.hasEntry(key)) return false
    const ranks = (this.#ranks ??= new Map(Array.from(this.entryKeys(), each => [each, this.#nextRank++])))
    const rank = ranks.get(key) ?? 0
    const previous = this.getEntry(key)
    this.noteRemoved(key)
    this.noteRemoved(previous)
    this.outdate()
    this.tracker.log.record(() => {
      this.setEntry(key, previous)
      ranks.set(key, rank)
      this.#isOutOfOrder = true
    })
    this.#forget(key)
    return true
  }

  /** Call it before each enumeration. */
  restoreOrder(): void {
    if (!this.#isOutOfOrder) return
    this.#isOutOfOrder = false
    const inOrder = [...(this.#ranks ?? [])].sort(([, a], [, b]) => a - b)
    for (const [key] of inOrder) this.#moveToEnd(key)
  }

  override valuesAt(keys: ReadonlySet<unknown>): unknown[] {
    return this.#present(keys).flatMap(key => [key, this.getEntry(key)])
  }

  override finishAction(keys: ReadonlySet<unknown>, handleOf: (value: unknown) => unknown): void {
    for (const key of this.#present(keys)) this.write(key, handleOf(this.getEntry(key)))
  }

  #present(keys: ReadonlySet<unknown>): Key[] {
    return [...(keys as ReadonlySet<Key>)].filter(key => this.hasEntry(key))
  }

  #forget(key: Key): void {
    this.deleteEntry(key)
    this.#ranks?.delete(key)
  }

  #moveToEnd(key: Key): void {
    const value = this.getEntry(key)
    this.deleteEntry(key)
    this.setEntry(key, value)
  }
}
