/**
 * A grinding proposer, which tries many variants of its block and publishes the most favourable
 * one.
 */
import { compareBytes, equalBytes, u32le } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { buildBlock } from '#core/chain/execute'
import type { ChainRules } from '#core/chain/execute'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import type { Signer } from '#core/crypto/ed25519'
import type { Turn } from '#core/families/family'
import type { Header } from '#core/schema'
import type { RoundsArguments } from './flawedRounds.ts'

/**
 * Returns the real rounds with one grinding node. Use it only in runs without transactions, because
 * the variants are scored as empty blocks.
 * @param score The grinder picks the variant with the lowest score, compared as bytes.
 */
export function grindingRounds(
  grinder: Signer,
  variants: number,
  score: (header: Header, rules: ChainRules) => Uint8Array
): typeof RankedRounds {
  return class extends RankedRounds {
    readonly #isGrinder: boolean

    constructor(...args: RoundsArguments) {
      super(...args)
      this.#isGrinder = equalBytes(args[1].self, grinder.publicKey)
    }

    override advance(now: number): { actions: ConsensusAction[]; wakeAt: number } {
      const { actions, wakeAt } = super.advance(now)
      if (!this.#isGrinder) return { actions, wakeAt }
      return {
        wakeAt,
        actions: actions.map(action =>
          action.do === 'propose' ? { ...action, turn: this.#grind(action.parent, action.turn, now) } : action
        )
      }
    }

    /**
     * Varies only the header's `claim` field, which changes the block hash without requiring
     * re-execution.
     */
    #grind(parent: BlockEntry, turn: Turn, now: number): Turn {
      const { rules } = this.tree
      const timestamp = rules.familyOf(parent.state!).timestamp(parent.state!, turn, now)
      const { header } = buildBlock(rules, parent.state!, parent.hashBytes, grinder, turn, timestamp, [])
      let best = { value: score(header, rules), claim: turn.claim }
      for (let i = 1; i < variants; i++) {
        const claim = u32le(i)
        const value = score({ ...header, claim }, rules)
        if (compareBytes(value, best.value) < 0) best = { value, claim }
      }
      return { ...turn, claim: best.claim }
    }
  }
}
