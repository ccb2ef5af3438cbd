/** The final chain as the checkers have executed it from genesis, independently of every node. */
import type { ChainRules } from '#core/chain/execute'
import { genesisState } from '#core/chain/genesis'
import { toHex } from '#core/encoding/bytes'
import { StateIndex } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'

/**
 * Number of recent states of the reference chain that are retained. No validator set lookup or
 * snapshot refers to an older state.
 */
export const MAX_REFERENCE_STATES = 2048

interface ReferenceBlock {
  hash: string
  timestamp: number
  /** Null once the block is more than `MAX_REFERENCE_STATES` heights old. */
  state: WorldState | null
}

export class ReferenceChain {
  readonly #blocks: ReferenceBlock[]

  constructor({ genesis, networkId }: ChainRules) {
    const state = genesisState(genesis, new StateIndex())
    this.#blocks = [{ hash: toHex(networkId), timestamp: state.timestamp, state }]
  }

  get height(): number {
    return this.#blocks.length - 1
  }

  get newestState(): WorldState {
    return this.#blocks.at(-1)!.state!
  }

  at(height: number): ReferenceBlock | undefined {
    return this.#blocks[height]
  }

  append(hash: string, state: WorldState): void {
    this.#blocks.push({ hash, timestamp: state.timestamp, state })
    const old = this.#blocks[this.height - MAX_REFERENCE_STATES]
    if (old !== undefined) old.state = null
  }

  removeAbove(height: number): void {
    this.#blocks.length = height + 1
  }
}
