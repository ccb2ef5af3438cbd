/** The part of an `AbortSignal` that a wait uses. This layer has no DOM or Node.js types. */
export interface Abortable {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** Lets callers wait for the final height to pass a given height. */
export class FinalWaiters {
  private height: number
  readonly #waiting = new Set<{ above: number; settle: (isFinal: boolean) => void }>()
  #hasEnded = false

  constructor(height: number) {
    this.height = height
  }

  /** Resolves with true once a block above the height is final, or false on `end` or an abort. */
  wait(above: number, signal?: Abortable): Promise<boolean> {
    if (this.#hasEnded || signal?.aborted) return Promise.resolve(false)
    if (this.height > above) return Promise.resolve(true)
    return new Promise(resolve => {
      const onAbort = (): void => waiter.settle(false)
      const waiter = {
        above,
        settle: (isFinal: boolean): void => {
          this.#waiting.delete(waiter)
          signal?.removeEventListener('abort', onAbort)
          resolve(isFinal)
        }
      }
      this.#waiting.add(waiter)
      signal?.addEventListener('abort', onAbort)
    })
  }

  advance(height: number): void {
    if (height === this.height) return
    this.height = height
    for (const waiter of this.#waiting) if (height > waiter.above) waiter.settle(true)
  }

  end(): void {
    this.#hasEnded = true
    for (const waiter of this.#waiting) waiter.settle(false)
  }
}
