/**
 * Shares a limited number of things, such as sockets, among rooms. What a room may hold depends on what is still free,
 * so one busy room gets most of the pool, but never the last of it.
 */

/** A room may take another while it holds less than this many times what is free. Alone, it gets three quarters. */
const ROOM_FACTOR = 3
/** The same for all visitors' rooms together, which get at most a third. */
const VISITORS_FACTOR = 0.5

/** One room's part of a pool. */
export interface Share {
  /** How many more the room may take. */
  readonly spare: number
  /** Whether the room holds all that it may have even on an idle server. */
  readonly isAtOwnLimit: boolean
  /** Counts what the room has taken, even beyond `spare`. A negative number gives some back. */
  add(count: number): void
}

/** Returns how many can be taken one by one, each while `held < factor * free`. */
const takeable = (held: number, free: number, factor: number): number =>
  Math.ceil((factor * free - held) / (factor + 1))

export class Pool {
  readonly #size: () => number
  readonly #isShared: () => boolean
  #held = 0
  #heldByVisitors = 0

  /** @param isShared whether the server has several rooms. If not, nothing is kept back. */
  constructor(size: () => number, isShared: () => boolean) {
    this.#size = size
    this.#isShared = isShared
  }

  /** @param max the room's own limit */
  shareOf(max: number, isVisitors: boolean): Share {
    let own = 0
    const spare = (): number => {
      const free = this.#size() - this.#held
      const ofRoom = this.#isShared() ? takeable(own, free, ROOM_FACTOR) : free
      const ofGroup = isVisitors ? takeable(this.#heldByVisitors, free, VISITORS_FACTOR) : free
      return Math.max(0, Math.min(max - own, ofRoom, ofGroup))
    }
    return {
      get spare() {
        return spare()
      },
      get isAtOwnLimit() {
        return own >= max
      },
      add: count => {
        own += count
        this.#held += count
        if (isVisitors) this.#heldByVisitors += count
      }
    }
  }
}
