/**
 * Adjusts round timing while rounds end without finality. Timing affects only liveness, never
 * safety.
 */

/**
 * The maximum number of times that the slot length grows by 50%. At this maximum, a 1.2 s slot has
 * grown to 69 s. No longer network delay is worth waiting for.
 */
const MAX_SLOT_GROWTH_STEPS = 10

/**
 * Returns the slot length for the current lag. A slot is twice the assumed bound Δ on message
 * delay. Rounds that end without finality suggest that Δ is too short, so the slot grows, as in the
 * adaptive variant of Internet Computer Consensus. Geometric growth lets the slot exceed the real
 * delay long before the chain runs out of decided validator sets (R9).
 * @param slotMs The configured slot length.
 * @param lag The number of ended rounds above the final block. A lag of one is normal.
 */
export function grownSlot(slotMs: number, lag: number): number {
  let grown = slotMs
  for (let i = Math.min(MAX_SLOT_GROWTH_STEPS, lag - 2); i > 0; i--) grown = Math.floor((grown * 3) / 2)
  return grown
}

/**
 * Reduces a validator's vote delay for a disliked block (its taste). The delay halves for each
 * additional round without finality (R8). Otherwise, validators with different preferences could
 * notarise two blocks at every height indefinitely. The code uses division, because a bit shift by
 * 32 would wrap around to the full delay.
 * @param slots The full delay in slots.
 * @returns The reduced delay in slots.
 */
export function fadedTaste(slots: number, lag: number): number {
  return Math.floor(slots / 2 ** Math.max(0, lag - 1))
}

/** The longest delay of a repeated message, as a multiple of its usual delay. */
const MAX_REPEAT_FACTOR = 4

/**
 * Returns the delay before a message is repeated. Loss explains a short wait, but a long one
 * suggests overload or a partition, in which repeats do not help. The delay is half of the wait so
 * far, so backing off lengthens an outage by at most that share.
 * @param waitedMs How long the sender has been waiting for the message to take effect.
 */
export function repeatDelay(usualMs: number, waitedMs: number): number {
  return Math.min(MAX_REPEAT_FACTOR * usualMs, Math.max(usualMs, Math.floor(waitedMs / 2)))
}
