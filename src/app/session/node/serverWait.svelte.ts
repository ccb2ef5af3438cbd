/**
 * Decides how long a starting tab waits for its server. Without the server's answer the tab would
 * found a second network, so only the user can end the wait, unless a link has named the room.
 */
import type { KeepWaiting, ServerProblem } from '../bootstrap.ts'

/**
 * How long a tab with a room link waits for the page's own server. The link is enough to join, and
 * may name other servers that are still running.
 */
const LINKED_ROOM_WAIT_MS = 15_000

export class ServerWait {
  /** Why the last request failed, or null if none has failed since the start began. */
  problem = $state.raw<ServerProblem | null>(null)
  #isSkipped = false

  /** @param isCurrent whether this start has been neither cancelled nor replaced */
  begin(hasRoomLink: boolean, isCurrent: () => boolean): KeepWaiting {
    const deadline = Date.now() + LINKED_ROOM_WAIT_MS
    this.problem = null
    this.#isSkipped = false
    return problem => {
      if (!isCurrent() || this.#isSkipped) return false
      if (hasRoomLink && (problem.kind === 'default-room' || Date.now() >= deadline)) return false
      this.problem = problem
      return true
    }
  }

  /** Lets the start continue without a server once the current request has failed. */
  skip(): void {
    this.#isSkipped = true
    this.problem = null
  }
}
