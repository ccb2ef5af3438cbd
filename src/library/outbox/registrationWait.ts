/** Tells an outbox when to stop waiting for its agent's registration. The node's refusal then says why. */
import type { Status } from '#shared/views/status'

/** How long a call on behalf of a new node waits for its registration, which takes a block or two. */
export const REGISTRATION_TIMEOUT_MS = 15_000
/**
 * How long an action waits. It needs both the time and the final blocks, because a paused room registers nobody.
 * An open room takes everyone, however long a whole class's arrival delays that.
 */
const ACTION_WAITS = {
  invited: { ms: REGISTRATION_TIMEOUT_MS, blocks: 3 },
  open: { ms: 180_000, blocks: 30 }
}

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
    const { ms, blocks } = ACTION_WAITS[status.room.membership === 'invited' ? 'invited' : 'open']
    return Date.now() - at >= ms && status.finalHeight >= height + blocks
  }
}
