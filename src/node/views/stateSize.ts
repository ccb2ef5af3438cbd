/** Measures the state, so that a server can tell a visitor what a full node would download. */
import type { BlockEntry } from '#core/chain/blockTree'
import { State } from '#core/schema'
import { SNAPSHOT_EVERY } from '../storage/snapshotManager.ts'

export class StateSize {
  #last = { height: -Infinity, bytes: 0 }

  /**
   * Returns the size of the encoded state. Measuring walks the whole registry, so a result serves for as
   * many blocks as a snapshot does.
   */
  at({ height, state }: BlockEntry): number {
    if (height >= this.#last.height + SNAPSHOT_EVERY)
      this.#last = { height, bytes: State.tree_serializedSize(state!.view.node) }
    return this.#last.bytes
  }
}
