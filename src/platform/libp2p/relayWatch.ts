import { RELAY_SILENCE_MS } from './limits'

/**
 * Notices that a server has stopped forwarding although its connection is open. A proposal or vote
 * that comes straight from a peer means that a round is under way, so the server must have gossip to
 * deliver too. If none comes, the tab forwards what it had left to the server.
 */
export class RelayWatch {
  #isSilent = false
  /** One callback for each message since a server was last heard. The timer limits their wait. */
  readonly #waiting: ((isSilent: boolean) => void)[] = []
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Records that gossip has arrived from a server. */
  noteGossip(): void {
    this.#settle(false)
  }

  /** Resolves with false as soon as a server is heard, or with true if none is heard in time. */
  async staysSilent(): Promise<boolean> {
    if (this.#isSilent) return true
    if (this.#waiting.length === 0) this.#timer = setTimeout(() => this.#settle(true), RELAY_SILENCE_MS)
    return new Promise(resolve => this.#waiting.push(resolve))
  }

  #settle(isSilent: boolean): void {
    this.#isSilent = isSilent
    clearTimeout(this.#timer)
    for (const resolve of this.#waiting.splice(0)) resolve(isSilent)
  }
}
