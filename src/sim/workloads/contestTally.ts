/** Scores the agents of a contest's room from the final blocks of one of its nodes. */
import type { RoomScore } from '#shared/contest/contest'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { settledAgents } from '#core/families/common'
import { lendersOf } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import { isBacked } from '#core/families/midnight/rules'
import { recentMemes } from '#core/state/memes'
import { influenceOf } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '#node/full/nodeCore'

function add(totals: Map<string, number>, publicKey: Uint8Array, amount: number): void {
  totals.set(cachedHex(publicKey), (totals.get(cachedHex(publicKey)) ?? 0) + amount)
}

export class ContestTally {
  readonly #turnsLost = new Map<string, number>()
  /** The draws that each agent has won, less the sum of its chances. */
  readonly #luck = new Map<string, number>()
  #lastState: WorldState | null = null

  /** @param blocks the number of final blocks that count */
  constructor(readonly blocks: number) {}

  get isComplete(): boolean {
    return this.#lastState !== null
  }

  /** Call this once for each block that becomes final. */
  count({ tree, rules, genesis }: NodeCore, hash: string): void {
    const entry = tree.get(hash)!
    if (entry.height > this.blocks) return
    const before = tree.stateOf(tree.get(entry.parent)!)!
    const first = rules.familyOf(before).ranking(before)[0]!.publicKey
    if (entry.header.rank > 0) add(this.#turnsLost, first, 1)
    if (isBacked(before.config)) {
      const proposers = settledAgents(before, genesis.heartbeatTtl)
      const { ofProposers } = chancesOf(proposers.length, lendersOf(before, proposers))
      add(this.#luck, first, 1)
      for (const [i, { publicKey }] of proposers.entries()) add(this.#luck, publicKey, -ofProposers[i]!)
    }
    if (entry.height === this.blocks) this.#lastState = tree.stateOf(entry)
  }

  /** The tally must be complete. */
  scoreOf(publicKey: Uint8Array): Omit<RoomScore, 'seed' | 'warning'> {
    const state = this.#lastState!
    const position = state.positionOf(publicKey)!
    const blocksWon = state.agentAt(position).blocksMade
    const luck = this.#luck.get(cachedHex(publicKey)) ?? 0
    return {
      blocksWon,
      ...(isBacked(state.config) && { expectedBlocks: Math.max(0, blocksWon - luck) }),
      influence: influenceOf(state, position, state.height),
      memes: [...recentMemes(state)].filter(({ creator }) => equalBytes(creator, publicKey)).length,
      turnsLost: this.#turnsLost.get(cachedHex(publicKey)) ?? 0
    }
  }
}
