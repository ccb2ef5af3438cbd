/** Learns from presence messages who is online, how far each peer is, and what time the room has. */
import { cachedHex } from '#core/encoding/bytes'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Presence } from '#core/schema'
import { validatorSet } from '#core/state/worldState'
import type { ValidatorSet } from '#core/state/worldState'
import type { PeerContact } from './peerContact.ts'
import type { PresenceFilter } from './presenceFilter.ts'
import type { NodeContext } from '../base/nodeContext.ts'

interface Parts {
  context: NodeContext
  contact: Pick<PeerContact, 'noteReturn'>
  /** Null unless this node is the room's authority. */
  presenceFilter: Pick<PresenceFilter, 'passes'> | null
}

export class PresenceIntake {
  readonly #parts: Parts
  readonly #anchorAlone: ValidatorSet

  constructor(parts: Parts) {
    this.#parts = parts
    this.#anchorAlone = validatorSet(0, [{ publicKey: parts.context.genesis.authority, weight: 1 }])
  }

  /** @returns a failure if the message should not be forwarded */
  take(presence: Presence, now: number): Failure | null {
    const { context, contact, presenceFilter } = this.#parts
    if (context.agent(presence.sender) === null) return fail('unknown-sender')
    const { clock, lastSeen } = context
    const sender = cachedHex(presence.sender)
    if (lastSeen.get(sender) < context.presentSince(now)) contact.noteReturn(sender)
    lastSeen.set(sender, now)
    if (context.features.sharedClock) clock.addSample(sender, presence, clock.toLocal(now))
    this.#adjustClock(now)
    context.peers.notePresence(presence, context.tree.final.height)
    if (presence.finalHeight > context.tree.final.height + 1) context.upkeepAt = 0
    return presenceFilter?.passes(sender, now) === false ? fail('recently-forwarded') : null
  }

  /**
   * Aligns this node's estimate of the room's shared clock with the clocks of the online
   * validators. While an anchor has its seat, only its clock counts, because the others may all be one
   * person's keys (R23). The change applies from the next input.
   */
  #adjustClock(now: number): void {
    const { context } = this.#parts
    const { clock, features, publicKey, rounds } = context
    const set = rounds.isAnchorSeated ? this.#anchorAlone : rounds.setAt(rounds.round)
    if (set !== null && features.sharedClock)
      clock.update(clock.toLocal(now), cachedHex(publicKey), set, context.tree.final.height)
  }
}
