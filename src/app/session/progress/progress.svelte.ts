/**
 * Stores which levels or lessons the user has completed in this browser. Each completion has a
 * score: the number of moves used for a level, and 1 for a lesson.
 */
import { browserStorage, loadFields, saveFields } from '../browserStorage.ts'

export class Progress {
  readonly key: string
  #scores = $state.raw<ReadonlyMap<string, number>>(new Map())
  readonly #storage = browserStorage()

  /**
   * @param key the storage key
   * @param names all valid names; any other stored entry is ignored
   */
  constructor(key: string, names: readonly string[]) {
    this.key = key
    const stored = loadFields(this.#storage, key)
    this.#scores = new Map(
      names.flatMap(name => (Number.isInteger(stored[name]) ? [[name, stored[name] as number]] : []))
    )
  }

  get size(): number {
    return this.#scores.size
  }

  has(name: string): boolean {
    return this.#scores.has(name)
  }

  /**
   * Records that the named level or lesson was completed. If it was completed before, the lower
   * score is kept.
   */
  add(name: string, score = 1): void {
    if (score >= (this.#scores.get(name) ?? Infinity)) return
    this.#scores = new Map(this.#scores).set(name, score)
    saveFields(this.#storage, this.key, { [name]: score })
  }
}
