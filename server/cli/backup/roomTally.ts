/** Counts the rooms that a command has handled, and reports its progress and each failure as it happens. */
import { plural } from '#core/text/quantities'
import { StoreError } from '#node/ports'
import { printError } from '#platform/server/output'
import { PROGRESS_INTERVAL_MS } from '../../backup/summary.ts'
import { StartError } from '../../startError.ts'

export class RoomTally implements Disposable {
  done = 0
  failed = 0
  readonly #total: number
  readonly #outcome: string
  readonly #timer: NodeJS.Timeout

  /** @param outcome what happens to a room, such as "backed up" */
  constructor(total: number, outcome: string) {
    this.#total = total
    this.#outcome = outcome
    this.#timer = setInterval(() => printError(`So far, ${this.summary}.`), PROGRESS_INTERVAL_MS).unref()
  }

  get summary(): string {
    return `${this.done} of ${plural(this.#total, 'room')} ${this.#total === 1 ? 'is' : 'are'} ${this.#outcome}`
  }

  /** @throws the error, if it is a bug */
  fail(name: string | null, error: unknown): void {
    const isOfFile = typeof (error as NodeJS.ErrnoException).code === 'string'
    if (!(error instanceof StartError || error instanceof StoreError || isOfFile)) throw error
    this.failed++
    const room = name === null ? 'The main room' : `The room ${name}`
    printError(`${room} cannot be ${this.#outcome}. ${(error as Error).message}`)
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer)
  }
}
