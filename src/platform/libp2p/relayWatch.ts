import { RELAY_SILENCE_MS } from './limits.ts'

/** The longest wait, which stays below the five seconds for which gossipsub holds a message. */
const MAX_SILENCE_MS = 4 * RELAY_SILENCE_MS
/** How long a tab remembers that its server was merely slow. */
const SLOW_SERVER_MEMORY_MS = 60_000

/**
 * Notices that a server has stopped forwarding although its connection is open. A proposal or vote
 * that comes straight from a peer means that a round is under way, so the server must have gossip to
 * deliver too. If none comes, the tab forwards what it had left to the server.
 *
 * A busy server falls silent too, and would get a copy of each message from every tab that forwards.
 * The wait therefore doubles whenever a server is heard again after it was taken for silent.
 */
export class RelayWatch {
  #isSilent = false
  /** One callback for each message since a server was last heard. The timer limits their wait. */
  readonly #waiting: ((isSilent: boolean) => void)[] = []
  #waitingSince = 0
  #slow = { waitMs: RELAY_SILENCE_MS, at: -Infinity }
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Records that gossip has arrived from a server. */
  noteGossip(): void {
    if (this.#isSilent) this.#slow = { waitMs: Math.min(MAX_SILENCE_MS, 2 * this.#waitMs), at: Date.now() }
    // A server that stays slow must not be forgotten just because the longer wait suffices.
    else if (this.#waiting.length > 0 && Date.now() - this.#waitingSince > RELAY_SILENCE_MS)
      this.#slow = { waitMs: this.#waitMs, at: Date.now() }
    this.#settle(false)
  }

  get #waitMs(): number {
    return Math.abs(Date.now() - this.#slow.at) < SLOW_SERVER_MEMORY_MS ? this.#slow.waitMs : RELAY_SILENCE_MS
  }

  /** Resolves with false as soon as a server is heard, or with true if none is heard in time. */
  async staysSilent(): Promise<boolean> {
    if (this.#isSilent) return true
    if (this.#waiting.length === 0) {
      this.#waitingSince = Date.now()
      this.#timer = setTimeout(() => this.#settle(true), this.#waitMs)
    }
    return new Promise(resolve => this.#waiting.push(resolve))
  }

  #settle(isSilent: boolean): void {
    this.#isSilent = isSilent
    clearTimeout(this.#timer)
    for (const resolve of this.#waiting.splice(0)) resolve(isSilent)
  }
}
