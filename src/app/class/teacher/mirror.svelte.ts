/** Binds a control to a setting of the class, so that it shows what the host holds and not what was clicked. */

/** How long a control shows a choice that the host has not confirmed. A usual reply comes sooner, so nothing flickers. */
export const UNCONFIRMED_MS = 1500

export class Mirror<T> {
  readonly #read: () => T
  readonly #write: (value: T) => Promise<unknown>
  /** Every poll brings a new board. This changes only when the setting does, so a poll does not discard a draft. */
  readonly #held = $derived.by(() => this.#read())
  /** What the control shows. Assigning to it makes a draft, which lasts until it is sent or the setting changes. */
  shown = $derived(this.#held)
  #choices = 0

  /**
   * @param read returns the setting as the host last reported it
   * @param write asks the host to change it, and settles once the reply has been applied or the request has failed
   */
  constructor(read: () => T, write: (value: T) => Promise<unknown>) {
    this.#read = read
    this.#write = write
  }

  readonly get = (): T => this.shown

  /** Sends a choice, and then shows the host's setting again. Bind a control with `{mirror.get, mirror.choose}`. */
  readonly choose = async (value: T): Promise<void> => {
    const choice = ++this.#choices
    const showHeld = (): void => {
      if (choice === this.#choices) this.shown = this.#held
    }
    this.shown = value
    const timer = setTimeout(showHeld, UNCONFIRMED_MS)
    await this.#write(value)
    clearTimeout(timer)
    showHeld()
  }
}
