/**
 * Notices validators that reconnect during an overdue round. The links of a healing network return
 * one by one, so the first validators back are often enough for a recovery but not for a quorum. A
 * checkpoint at that moment would replace validators that are seconds from voting.
 */
export class ReturnWatch {
  #round = 0
  readonly #away = new Set<string>()
  /** Each validator's return counts once per round, so a flapping link cannot prevent recovery. */
  readonly #returned = new Set<string>()
  #lastReturnAt = -Infinity

  /** When a validator last returned in the observed round, or -Infinity if none has. */
  get lastReturnAt(): number {
    return this.#lastReturnAt
  }

  observe(round: number, validators: Iterable<string>, isHeard: (validator: string) => boolean, now: number): void {
    if (round !== this.#round) {
      this.#round = round
      this.#away.clear()
      this.#returned.clear()
      this.#lastReturnAt = -Infinity
    }
    // Room time may have stepped back since the last return.
    this.#lastReturnAt = Math.min(this.#lastReturnAt, now)
    for (const validator of validators) {
      if (this.#returned.has(validator)) continue
      if (!isHeard(validator)) this.#away.add(validator)
      else if (this.#away.has(validator)) {
        this.#returned.add(validator)
        this.#lastReturnAt = now
      }
    }
  }
}
