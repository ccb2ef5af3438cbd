/**
 * An LRU cache of recent states. It lets a node serve requests about older blocks without replaying
 * them from a snapshot. The key is the state root, because each fork has a different state at the
 * same height. States share unchanged data, so a cached state needs extra memory only for its
 * block's changes.
 */
import { toHex } from '../encoding/bytes.ts'
import type { WorldState } from '../state/worldState.ts'

/**
 * The maximum number of cached states. It covers a few minutes of history, including forks, which
 * is more than the block tree retains.
 */
export const HOT_STATES = 256

export class StateCache {
  hits = 0
  misses = 0
  /** Ordered from least to most recently used. */
  readonly #states = new Map<string, WorldState>()

  get size(): number {
    return this.#states.size
  }

  put(state: WorldState): void {
    const root = toHex(state.root)
    this.#states.delete(root)
    this.#states.set(root, state)
    if (this.#states.size > HOT_STATES) this.#states.delete(this.#states.keys().next().value!)
  }

  get(root: Uint8Array): WorldState | null {
    const key = toHex(root)
    const state = this.#states.get(key)
    if (state === undefined) {
      this.misses++
      return null
    }
    this.hits++
    this.#states.delete(key)
    this.#states.set(key, state)
    return state
  }
}
