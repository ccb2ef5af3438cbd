/** Tells an outbox when to stop waiting for its agent's registration. The node's refusal then says why. */
import type { Status } from '#bridge/views/status'

/** How long a call on behalf of a new node waits for its registration, which takes a block or two. */
export const REGISTRATION_TIMEOUT_MS = 15_000
/** An action also waits for this many final blocks, because a paused room registers nobody. */
const REGISTRATION_BLOCKS = 3

export const isRegistered = ({ registration: { registeredAt }, finalHeight }: Status): boolean =>
  registeredAt !== null && registeredAt <= finalHeight

/** A testnet's validator has no server, and is a founder of its room. */
export const needsRegistration = (status: Status): boolean => status.connection !== null && !isRegistered(status)

export class RegistrationWait {
  #start: { at: number; height: number } | null = null

  /** Whether queued actions may go to the node. Time counts only while the node is current. */
  isOver(status: Status): boolean {
    const isNeeded = needsRegistration(status)
    if (!isNeeded || !status.isCurrent) {
      this.#start = null
      return !isNeeded
    }
    const { at, height } = (this.#start ??= { at: Date.now(), height: status.finalHeight })
    return Date.now() - at >= REGISTRATION_TIMEOUT_MS && status.finalHeight >= height + REGISTRATION_BLOCKS
  }
}
