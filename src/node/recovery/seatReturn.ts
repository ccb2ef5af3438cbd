/**
 * Decides when the anchor takes its seat back in a stored room that release 0.10.0 handed over (R23).
 * The coordinator does that with a checkpoint. Unlike a recovery, it interrupts a working room, whose
 * rounds may move on while the checkpoint is on its way.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import type { NodeContext } from '../base/nodeContext.ts'
import type { AbstentionLedger } from './abstentionLedger.ts'
import { weightOf } from './weightOf.ts'

/** The call for a return goes out at most this many slots before a round starts. */
const QUIET_SLOTS = 2

export class SeatReturn {
  readonly context: NodeContext
  readonly ledger: AbstentionLedger

  constructor(context: NodeContext, ledger: AbstentionLedger) {
    this.context = context
    this.ledger = ledger
  }

  get isWanted(): boolean {
    const { anchorLock, isAnchorSeated } = this.context.rounds
    return anchorLock !== null && !isAnchorSeated
  }

  /** Whether a round starts so late that a call would arrive well before it, and keep the validators waiting. */
  isQuietUntil(roundStart: number, now: number): boolean {
    return roundStart > now + QUIET_SLOTS * this.context.tree.final.state!.config.slotMs
  }

  /**
   * Whether nobody will build on `target` before a checkpoint on it arrives. A proposer gets one block
   * per parent (R6), so the checkpoint could otherwise find no block to carry it. This holds if the
   * next round is not due for a slot, or if too many abstain for the present one to end.
   */
  isUnextended(target: BlockEntry, now: number): boolean {
    const { rounds, tree } = this.context
    if (rounds.dueAt(target) > now + tree.final.state!.config.slotMs) return true
    const set = rounds.setAt(rounds.round)
    const cannotNotarise = (validator: string): boolean =>
      (this.ledger.get(validator, rounds.round)?.from ?? Infinity) < rounds.round
    return set === null || 3 * weightOf(set, cannotNotarise) >= set.total
  }
}
