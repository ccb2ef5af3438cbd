/**
 * Shows announcements as a toast that is also a polite ARIA live region, at most one every five
 * seconds.
 */

/**
 * Minimum time between announcements, so that a screen reader is not flooded (as WCAG requires).
 */
const MESSAGE_GAP_MS = 5000

export class Announcer {
  /** The current announcement, or ''. */
  text = $state('')
  paused = $state(false)
  #pending: string | null = null
  /** A one-time announcement that stays queued until it has been shown. */
  #milestone: string | null = null
  #timer: ReturnType<typeof setTimeout> | null = null

  /**
   * Announces the text now, or after the current message. A newer message replaces one that is
   * still waiting.
   */
  announce(text: string): void {
    if (this.paused) return
    this.#pending = text
    if (this.#timer === null) this.#showNext()
  }

  /** Announces a one-time event. Later ordinary messages can delay it but never replace it. */
  announceMilestone(text: string): void {
    if (this.paused) return
    this.#milestone = text
    if (this.#timer === null) this.#showNext()
  }

  /**
   * Announces the result of a user action (such as "Copied") immediately, ahead of any chain
   * events.
   */
  announceNow(text: string): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.#timer = null
    this.#pending = text
    this.#showNext()
  }

  #showNext(): void {
    const next = this.#pending ?? this.#milestone
    if (next === this.#pending) this.#pending = null
    else this.#milestone = null
    this.text = next ?? ''
    if (next === null) {
      this.#timer = null
      return
    }
    this.#timer = setTimeout(() => this.#showNext(), MESSAGE_GAP_MS)
  }
}
