/** A clock that tracks a node's timers so that they can all be cancelled when the node stops. */
import type { Clock } from '../../clock.ts'

export class Timers implements Clock {
  readonly clock: Clock
  readonly #cancels = new Set<() => void>()
  #ended = false

  constructor(clock: Clock) {
    this.clock = clock
  }

  now(): number {
    return this.clock.now()
  }

  after(ms: number, callback: () => void): () => void {
    if (this.#ended) return () => undefined
    const stop = this.clock.after(ms, () => {
      this.#cancels.delete(cancel)
      callback()
    })
    const cancel = (): void => {
      this.#cancels.delete(cancel)
      stop()
    }
    this.#cancels.add(cancel)
    return cancel
  }

  /** Cancels all timers and ignores any that are set later. */
  end(): void {
    this.#ended = true
    for (const cancel of this.#cancels) cancel()
  }
}
