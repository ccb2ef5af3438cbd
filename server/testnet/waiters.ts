/** The calls that are waiting for the testnet, each with a timeout. */
import { stoppedError, TestnetError } from './testnetError.ts'

/** The most calls that may wait at once, transactions included. */
const MAX_TESTNET_CALLS = 100_000

export class Waiters {
  /** Rejects a waiting call. */
  readonly #aborts = new Set<(error: Error) => void>()
  readonly #checks = new Set<() => void>()
  #isStopped = false

  /**
   * Runs `work` and settles as it does, unless the time runs out or the testnet stops first.
   * @param timeoutMs a function returns the time that remains, for a deadline that may move later
   * @param onTimeout abandons the work, and returns the message of the error
   */
  limit<T>(timeoutMs: number | (() => number), onTimeout: () => string, work: () => Promise<T>): Promise<T> {
    if (this.#isStopped) return Promise.reject(stoppedError())
    if (this.#aborts.size >= MAX_TESTNET_CALLS)
      return Promise.reject(
        new TestnetError('busy', `${MAX_TESTNET_CALLS} calls are already waiting. Await some before making more.`)
      )
    return new Promise((resolve, reject) => {
      const end = (): void => {
        clearTimeout(timer)
        this.#aborts.delete(abort)
      }
      const abort = (error: Error): void => {
        end()
        reject(error)
      }
      const expire = (): void => {
        const remainingMs = typeof timeoutMs === 'number' ? 0 : timeoutMs()
        if (remainingMs > 0) timer = setTimeout(expire, remainingMs)
        else abort(new TestnetError('timeout', onTimeout()))
      }
      let timer = setTimeout(expire, typeof timeoutMs === 'number' ? timeoutMs : timeoutMs())
      this.#aborts.add(abort)
      work().then(value => {
        end()
        resolve(value)
      }, abort)
    })
  }

  /**
   * Resolves with the first value other than null that `probe` returns, or rejects if it throws.
   * It is called now and on every `check`.
   */
  async until<T>(timeoutMs: number, onTimeout: () => string, probe: () => T | null): Promise<T> {
    let check = (): void => undefined
    const work = (): Promise<T> =>
      new Promise((resolve, reject: (error: Error) => void) => {
        check = () => {
          try {
            const value = probe()
            if (value !== null) resolve(value)
          } catch (error) {
            reject(error as Error)
          }
        }
        this.#checks.add(check)
        check()
      })
    try {
      return await this.limit(timeoutMs, onTimeout, work)
    } finally {
      this.#checks.delete(check)
    }
  }

  check(): void {
    for (const check of this.#checks) check()
  }

  stop(): void {
    this.#isStopped = true
    this.#checks.clear()
    for (const abort of this.#aborts) abort(stoppedError())
  }
}
