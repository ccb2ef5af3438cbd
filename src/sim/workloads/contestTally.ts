/** Scores the entrant of a contest's room from the final blocks of its node. */
import type { RoomScore } from '#shared/contest/contest'
import { equalBytes } from '#core/encoding/bytes'
import { recentMemes } from '#core/state/memes'
import { influenceOf } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '#node/full/nodeCore'

export class ContestTally {
  readonly blocks: number
  #turnsLost = 0
  #lastState: WorldState | null = null

  /** @param blocks the number of final blocks that count */
  constructor(blocks: number) {
    this.blocks = blocks
  }

  get isComplete(): boolean {
    return this.#lastState !== null
  }

  /** Call this once for each block that becomes final. */
  count({ tree, rules, publicKey }: NodeCore, hash: string): void {
    const entry = tree.get(hash)!
    if (entry.height > this.blocks) return
    const before = tree.stateOf(tree.get(entry.parent)!)!
    const first = rules.familyOf(before).ranking(before)[0]!.publicKey
    if (entry.header.rank > 0 && equalBytes(first, publicKey)) this.#turnsLost++
    if (entry.height === this.blocks) this.#lastState = tree.stateOf(entry)
  }

  /** The tally must be complete. */
  scoreOf(publicKey: Uint8Array): Omit<RoomScore, 'seed' | 'warning'> {
    const state = this.#lastState!
    const position = state.positionOf(publicKey)!
    return {
      blocksWon: state.agentAt(position).blocksMade,
      influence: influenceOf(state, position, state.height),
      memes: [...recentMemes(state)].filter(({ creator }) => equalBytes(creator, publicKey)).length,
      turnsLost: this.#turnsLost
    }
  }
}
