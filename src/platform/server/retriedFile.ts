/** Keeps a small file up to date, even if its disk is full for a while. */
import { describeWriteFailure } from './atomicFile.ts'
import { printError } from './output.ts'

/** The pause before a failed write is repeated. */
const RETRY_INTERVAL_MS = 2000

/** Writes one version at a time, skips superseded ones, and reports a failure once. */
export class RetriedFile<Value extends string | null> {
  private readonly path: string
  private readonly write: (value: Value) => Promise<void>
  private readonly consequence: string
  #wanted: Value | undefined
  #stored: Value | undefined
  #failure: { error: unknown; message: string } | null = null
  #writing = Promise.resolve()
  #timer: NodeJS.Timeout | undefined
  #isClosed = false

  /** @param consequence a sentence that says what is at risk until the file is written */
  constructor(path: string, write: (value: Value) => Promise<void>, consequence: string) {
    this.path = path
    this.write = write
    this.consequence = consequence
  }

  /** The error of the latest attempt, or null if it succeeded. */
  get error(): unknown {
    return this.#failure?.error ?? null
  }

  /** Resolves after the first attempt, and never rejects. */
  set(value: Value): Promise<void> {
    this.#wanted = value
    return this.#writeInTurn()
  }

  /** Makes a last attempt if a value is still unwritten. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.#writeInTurn()
  }

  #writeInTurn(): Promise<void> {
    return (this.#writing = this.#writing.then(() => this.#writeNewest()))
  }

  async #writeNewest(): Promise<void> {
    clearTimeout(this.#timer)
    const value = this.#wanted
    if (value === undefined || (value === this.#stored && this.#failure === null)) return
    try {
      await this.write(value)
      this.#stored = value
      if (this.#failure !== null) printError(`${this.path} has now been written.`)
      this.#failure = null
    } catch (error) {
      const message = describeWriteFailure(this.path, error, 'Check its folder and its permissions.')
      if (message !== this.#failure?.message) printError(`${message} ${this.consequence}`)
      this.#failure = { error, message }
      if (!this.#isClosed) this.#timer = setTimeout(() => void this.#writeInTurn(), RETRY_INTERVAL_MS).unref()
    }
  }
}
