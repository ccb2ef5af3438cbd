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
  #waiting: string | null = null
  /** A one-time announcement that stays queued until it has been shown. */
  #milestone: string | null = null
  #timer: ReturnType<typeof setTimeout> | null = null

  /**
   * Announces the text now, or after the current message. A newer message replaces one that is
   * still waiting.
   */
  say(text: string): void {
    if (this.paused) return
    this.#waiting = text
    if (this.#timer === null) this.#next()
  }

  /** Announces a one-time event. Later ordinary messages can delay it but never replace it. */
  celebrate(text: string): void {
    if (this.paused) return
    this.#milestone = text
    if (this.#timer === null) this.#next()
  }

  /**
   * Announces the result of a user action (such as "Copied") immediately, ahead of any chain
   * events.
   */
  answer(text: string): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.#timer = null
    this.#waiting = text
    this.#next()
  }

  #next(): void {
    const next = this.#waiting ?? this.#milestone
    if (next === this.#waiting) this.#waiting = null
    else this.#milestone = null
    this.text = next ?? ''
    if (next === null) {
      this.#timer = null
      return
    }
    this.#timer = setTimeout(() => this.#next(), MESSAGE_GAP_MS)
  }
}
