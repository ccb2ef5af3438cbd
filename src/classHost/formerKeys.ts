/** The keys that have held a place in earlier lessons, and can take it again without approval. */
import type { Hex } from '#shared/hex'

/** The most of them for one place. Beyond this, the one that was used longest ago is dropped. */
export const MAX_FORMER_KEYS = 32

/** Each place, named by the key that held it when this lesson began, with its former keys, oldest first. */
export type SavedFormerKeys = [Hex, Hex[]][]

export class FormerKeys {
  readonly #byPlace: Map<Hex, Hex[]>
  readonly #places: Map<Hex, Hex>

  constructor(saved: SavedFormerKeys = []) {
    this.#byPlace = new Map(saved)
    this.#places = new Map(saved.flatMap(([place, keys]) => keys.map((key): [Hex, Hex] => [key, place])))
  }

  get saved(): SavedFormerKeys {
    return [...this.#byPlace].filter(([, keys]) => keys.length > 0)
  }

  /** Returns the key that held this former key's place when the lesson began. */
  placeOf(key: Hex): Hex | undefined {
    return this.#places.get(key)
  }

  /** @param lessonKeys the keys that have held one place in this lesson */
  of(lessonKeys: readonly Hex[]): Hex[] {
    return lessonKeys.flatMap(place => this.#byPlace.get(place) ?? [])
  }

  delete(key: Hex): void {
    const place = this.#places.get(key)
    if (place === undefined) return
    this.#places.delete(key)
    this.#byPlace.set(
      place,
      this.of([place]).filter(each => each !== key)
    )
  }
}
