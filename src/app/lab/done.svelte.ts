/**
 * Persists the levels or lessons that the user has completed in this browser. Each name has a
 * score, which is the number of moves for a level and 1 for a lesson.
 */
import { browserStorage, recallFields, rememberFields } from '../state/remembered'

export class Done {
  #done = $state.raw<ReadonlyMap<string, number>>(new Map())
  readonly #storage = browserStorage()

  /**
   * @param key the storage key
   * @param names all valid names; any other stored entry is ignored
   */
  constructor(
    readonly key: string,
    names: readonly string[]
  ) {
    const stored = recallFields(this.#storage, key)
    this.#done = new Map(names.flatMap(name => (Number.isInteger(stored[name]) ? [[name, stored[name] as number]] : [])))
  }

  get size(): number {
    return this.#done.size
  }

  has(name: string): boolean {
    return this.#done.has(name)
  }

  /** Records a completion, keeping the lowest score for each name. */
  add(name: string, number = 1): void {
    if (number >= (this.#done.get(name) ?? Infinity)) return
    this.#done = new Map(this.#done).set(name, number)
    rememberFields(this.#storage, this.key, { [name]: number })
  }
}
