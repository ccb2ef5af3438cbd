/**
 * Decides when the anchor gives up its seat (a *handover*) or takes it back (R23). The coordinator
 * does either with a checkpoint. Unlike a recovery, that interrupts a working room, whose rounds may
 * move on while the checkpoint is on its way.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex } from '#core/encoding/bytes'
import type { NodeContext } from '../base/nodeContext'
import type { AbstentionLedger } from './abstentionLedger'
import { weightOf } from './weightOf'

/** A checkpoint that is sent this many slots before a round starts reaches the proposers first. */
const QUIET_SLOTS = 2

export class AnchorSeat {
  /** Whether the anchor should be without a seat. A restart resets this, so that it takes its seat back. */
  isHandingOver = false

  constructor(
    readonly context: NodeContext,
    readonly ledger: AbstentionLedger
  ) {}

  get isChangeWanted(): boolean {
    const { anchorLock, isAnchorSeated } = this.context.rounds
    return anchorLock !== null && isAnchorSeated === this.isHandingOver
  }

  /** An anchor that has handed over sends no heartbeats, so that the room waits for none of its proposals. */
  updatePresence(): void {
    this.context.isAside = this.isHandingOver && !this.isChangeWanted
  }

  /** Whether the validators that are present, other than the anchor, are enough for a set of their own. */
  hasSuccessors(isPresent: (validator: string) => boolean): boolean {
    const { genesis, publicKey, rounds, tree } = this.context
    const validators = [...rounds.setAt(tree.final.height + 1)!.weights.keys()]
    const others = validators.filter(validator => validator !== cachedHex(publicKey) && isPresent(validator))
    return rounds.anchorLock !== null && others.length >= genesis.minCommittee
  }

  /** Whether a round starts so late that a checkpoint or a call would arrive well before it. */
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
