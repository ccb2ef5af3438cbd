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
  /** When each validator returned in the observed round, oldest first. */
  readonly #times = new Map<string, number>()

  /**
   * Returns until when more validators can be expected: `gapMs` after the latest return, but at most
   * `limitMs` after the first of a series. A longer gap than `gapMs` starts a new series.
   */
  healsUntil(gapMs: number, limitMs: number): number {
    const times = [...this.#times.values()]
    const first = times.findLast((time, i) => i === 0 || time - times[i - 1]! > gapMs)
    return first === undefined ? -Infinity : Math.min(times.at(-1)! + gapMs, first + limitMs)
  }

  /**
   * A validator that returns from a goodbye was away by itself, which promises no further returns. Its
   * goodbye may arrive after its return has been observed.
   */
  ignore(validator: string): void {
    this.#returned.add(validator)
    this.#times.delete(validator)
  }

  observe(round: number, validators: Iterable<string>, isHeard: (validator: string) => boolean, now: number): void {
    if (round !== this.#round) {
      this.#round = round
      this.#away.clear()
      this.#returned.clear()
      this.#times.clear()
    }
    // Room time may have stepped back since the last return.
    for (const [validator, time] of this.#times) this.#times.set(validator, Math.min(time, now))
    for (const validator of validators) {
      if (this.#returned.has(validator)) continue
      if (!isHeard(validator)) this.#away.add(validator)
      else if (this.#away.has(validator)) {
        this.#returned.add(validator)
        this.#times.set(validator, now)
      }
    }
  }
}
