/**
 * Shows announcements as a toast that is also a polite ARIA live region, at most one every five
 * seconds.
 */

/**
 * Minimum time between announcements, so that a screen reader is not flooded (as WCAG requires).
 */
const MESSAGE_GAP_MS = 5000
/** How long the outcome of a transaction is shown. A failure takes two or three lines to explain. */
const OUTCOME_MS = 10_000
/** The most outcomes that wait to be shown. Any more would be shown too late to be of use. */
const MAX_WAITING_OUTCOMES = 8

interface Message {
  text: string
  /** The screen shows the same news, so only a screen reader needs the message. */
  isOnScreen?: boolean
}

export class Announcer {
  /** The current announcement, or ''. */
  text = $state('')
  isOnScreen = $state(false)
  paused = $state(false)
  #pending: Message | null = null
  #outcomes: string[] = []
  #isShowingOutcome = false
  #timer: ReturnType<typeof setTimeout> | null = null

  /**
   * Announces the text now, or after the current message. A newer message replaces one that is
   * still waiting.
   */
  announce(text: string, options?: Omit<Message, 'text'>): void {
    if (this.paused) return
    this.#pending = { text, ...options }
    if (this.#timer === null) this.#showNext()
  }

  /**
   * Announces the result of a user action (such as "Copied") immediately, ahead of any chain
   * events.
   */
  announceNow(text: string, options?: Omit<Message, 'text'>): void {
    this.#pending = null
    this.#show({ text, ...options })
  }

  /**
   * Announces the outcome of one of the user's transactions, ahead of any chain events and even while
   * those are paused. Outcomes are shown in turn.
   */
  announceOutcome(text: string): void {
    this.#outcomes = [...this.#outcomes, text].slice(-MAX_WAITING_OUTCOMES)
    if (!this.#isShowingOutcome) this.#showNext()
  }

  /** Drops the current and the waiting message. Outcomes stay, because the user may have missed them. */
  dismiss(): void {
    this.#pending = null
    if (!this.#isShowingOutcome) this.#showNext()
  }

  #showNext(): void {
    const outcome = this.#outcomes.shift()
    if (outcome !== undefined) return this.#show({ text: outcome }, true)
    const next = this.#pending
    this.#pending = null
    this.#show(next)
  }

  #show(message: Message | null, isOutcome = false): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.text = message?.text ?? ''
    this.isOnScreen = message?.isOnScreen ?? false
    this.#isShowingOutcome = isOutcome
    this.#timer = message === null ? null : setTimeout(() => this.#showNext(), isOutcome ? OUTCOME_MS : MESSAGE_GAP_MS)
  }
}
