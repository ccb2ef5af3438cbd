/** Group commit: all changes that are made during one write are stored together by the next. */
export class SharedWrites {
  private readonly write: () => Promise<boolean>
  #running: Promise<unknown> = Promise.resolve()
  #next: Promise<boolean> | null = null
  #started = 0
  #stored = 0

  /** @param write stores the state as it is when the call begins, and resolves to whether it has succeeded */
  constructor(write: () => Promise<boolean>) {
    this.write = write
  }

  /** The number of the first write that includes a change which is made now. */
  get upcoming(): number {
    return this.#started + 1
  }

  /** @param number a value of `upcoming` */
  isStored(number: number): boolean {
    return number <= this.#stored
  }

  /** Resolves to whether every change so far has been stored. */
  commit(): Promise<boolean> {
    if (this.#next === null) {
      this.#next = this.#running.then(() => this.#writeNext())
      this.#running = this.#next.catch(() => undefined)
    }
    return this.#next
  }

  async #writeNext(): Promise<boolean> {
    this.#next = null
    const number = ++this.#started
    const isStored = await this.write()
    if (isStored) this.#stored = number
    return isStored
  }
}
